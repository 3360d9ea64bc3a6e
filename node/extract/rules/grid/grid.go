// Package grid finds the columns of printed tables. Line items and bank statements use it.
//
// A Finder recognises a header by the labels of a table's columns, and joins headings that take several lines
// (header.go). Header.Fit places the edges between the columns where they cut the fewest words (edges.go), and
// Header.Split divides a row into its cells (split.go). Rows whose cells are separated only by spaces are divided by
// the order of their values (spaced.go). Cells that the file states or that ruling lines divide take precedence over
// both (cells.go). The caller decides which rows belong to the table and what the cells mean.
package grid

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Column is a printed column.
type Column struct {
	// Box encloses the heading, and Lines holds its text from top to bottom.
	Box   doc.Box
	Lines []string
	// Names holds how well the heading matches each column of the table's definition, up to 1.
	Names map[string]float64
	// Excluded means that the heading has a negative label, and therefore names none of the defined columns.
	Excluded bool

	left, right int // a word belongs to the column by its centre
}

// Heading returns the text of the heading.
func (c Column) Heading() string { return strings.Join(c.Lines, " ") }

// Header is the header of a printed table.
type Header struct {
	Columns []Column // from left to right
	Page    int      // index of the page
	Last    int      // index of the header's last row

	finder *Finder
	gaps   []int // between the headings in the first row
	spaced bool  // see IsSpaced

	table  *knownTable // that the header is part of, or nil
	owners []int       // for each column of table, the index of its only heading, or -1
}

// Line is a row of a table, divided into columns.
type Line struct {
	Row   *layout.Row
	Cells [][]layout.Piece // by column
}

// ColumnOf returns the index of the column that holds the token with index i.
func (l Line) ColumnOf(i int) int {
	return slices.IndexFunc(l.Cells, func(pieces []layout.Piece) bool {
		return slices.ContainsFunc(pieces, func(p layout.Piece) bool { return p.At.From <= i && i < p.At.To })
	})
}

// Finder finds the headers of one kind of table in a document. It is not safe for concurrent use.
type Finder struct {
	text    *layout.Text
	hints   value.Hints
	specs   []doc.FieldSpec
	labels  *page.LabelIndex
	matches map[*layout.Row][]page.LabelMatch
	known   map[int]map[int]*knownRow // by page; see locateRows
}

// NewFinder returns a Finder for the tables in text whose columns are defined by specs.
func NewFinder(text *layout.Text, hints value.Hints, specs []doc.FieldSpec) *Finder {
	return &Finder{text: text, hints: hints, specs: specs, labels: page.IndexFields(specs), matches: map[*layout.Row][]page.LabelMatch{},
		known: map[int]map[int]*knownRow{}}
}

// NewHeader returns a header without columns that ends with the row at index last. It serves tables without headings.
func (f *Finder) NewHeader(pageIndex, last int) *Header {
	return &Header{Page: pageIndex, Last: last, finder: f}
}

// Sort orders the columns from left to right.
func (h *Header) Sort() {
	slices.SortStableFunc(h.Columns, func(a, b Column) int { return a.Box[0] + a.Box[2] - b.Box[0] - b.Box[2] })
}

// HasHeading reports whether a heading matches the named column of the table's definition.
func (h *Header) HasHeading(name string) bool {
	return slices.ContainsFunc(h.Columns, func(c Column) bool { return c.Names[name] > 0 })
}

// Assign returns, for each printed column, the index of its definition or -1. No definition is used twice: the best
// match wins, and of equal matches the leftmost.
func (h *Header) Assign() []int {
	out := slices.Repeat([]int{-1}, len(h.Columns))
	for {
		column, spec, best := -1, -1, 0.0
		for c, col := range h.Columns {
			for k, s := range h.finder.specs {
				if w := col.Names[s.Name]; w > best && out[c] < 0 && !slices.Contains(out, k) {
					column, spec, best = c, k, w
				}
			}
		}
		if column < 0 {
			return out
		}
		out[column] = spec
	}
}

// typeOf returns the type of the definition that the heading of column k matches best, or "".
func (h *Header) typeOf(k int) (t doc.FieldType) {
	best := 0.0
	for _, s := range h.finder.specs {
		if w := h.Columns[k].Names[s.Name]; w > best {
			t, best = s.Type, w
		}
	}
	return t
}

func (h *Header) holdsFigures(k int) bool {
	t := h.typeOf(k)
	return t == doc.Money || t == doc.Number || t == doc.Percent
}

func (h *Header) holdsText(k int) bool {
	t := h.typeOf(k)
	return t == doc.Text || t == doc.Name || t == doc.Address
}

// height returns the text height on the header's page.
func (h *Header) height() int { return h.finder.text.Heights[h.Page] }

var (
	figureForm = pattern.New(`^[\p{Sc}(<+=±–−-]*\.?\d[\d.,'’]*[)>%\p{Sc}–−-]*$`)
	amountForm = pattern.New(`(?:^|[^\d.,])\d+(?:[.,]\d{3})*[.,]\d\d(?:[^\d.,]|$)`)
	// positionForm matches the number of an entry, such as "3", "3." or "2.1".
	positionForm = pattern.New(`^#?\d{1,4}([.)]|([.\-]\d{1,3}){1,3})?$`)
)

// IsFigure reports whether s is a number, optionally with a sign, brackets, a currency symbol or a percent sign.
func IsFigure(s string) bool { return figureForm.MatchString(s) }

// IsPosition reports whether s is the number of an entry, such as "3", "3." or "2.1".
func IsPosition(s string) bool { return positionForm.MatchString(strings.TrimSpace(s)) }

// CountFigures returns the number of tokens in row that are figures.
func CountFigures(row *layout.Row) int {
	return count(row.Tokens, func(t layout.Token) bool { return IsFigure(t.Text) })
}

// Piece returns the tokens [from, to) of row, with their joined text.
func Piece(row *layout.Row, from, to int) layout.Piece {
	at := layout.Span{From: from, To: to}
	return layout.Piece{Row: row, At: at, Text: row.TextOf(at)}
}

// count returns the number of elements of list for which match returns true.
func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}
