package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// Table is a table of a document, whole across pages. Its pages are indexes into those of the layout.Text.
type Table struct {
	// Title is the heading, caption or sheet name above the table, or "".
	Title   string
	Columns []Column
	// Rows holds the rows of all kinds in reading order, including the header.
	Rows []Row
	// Stated reports whether the file states the cells, and Ruled whether ruling lines divide the columns.
	Stated, Ruled bool
	// MayContinue is the preceding table if all of Rows, including the header, could also be data of that table.
	MayContinue *Table
}

// DataRows returns the rows of kind RowData.
func (t *Table) DataRows() []Row { return filter(t.Rows, Row.isData) }

// HasHeadings reports whether any column has a heading.
func (t *Table) HasHeadings() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return len(c.Headings) > 0 })
}

// Column is a column of a Table.
type Column struct {
	// Headings holds the stacked headings from top to bottom. A heading above several columns is in each of them.
	Headings []string
}

// Heading returns the headings of c, joined by spaces.
func (c Column) Heading() string { return strings.Join(c.Headings, " ") }

// RowKind is the role of a Row.
type RowKind int

// The kinds of rows.
const (
	RowData   RowKind = iota
	RowHeader         // column headings, also where they are repeated
	RowGroup          // the heading of the rows below it, in one cell
	RowTotal          // a total, a subtotal or an amount that is carried forward
	RowNote           // a remark
)

// String returns the name of k in lower case.
func (k RowKind) String() string { return [...]string{"data", "header", "group", "total", "note"}[k] }

// Row is a row of a Table, with all lines of its wrapped cells.
type Row struct {
	Kind RowKind
	// Page is the page on which the row begins, and Box encloses its words on that page.
	Page int
	Box  doc.Box
	// Groups holds the group headings in force, outermost first. Those of a RowGroup end with its own heading.
	Groups []TableCell
	// Cells holds one cell for each column. A cell that is merged over several rows is in each of them.
	Cells []TableCell

	lines        []line // nil if the file states the row
	isRuled      bool   // rulings separate all rows of its piece
	isAfterBlank bool   // an empty row is above it
	isOutside    bool   // it is text between the pieces of the table
	level        int    // of a heading that the file states
}

func (r Row) isData() bool { return r.Kind == RowData }

// SharesFigure reports whether the file or rulings show that r is a row of its own beside a merged cell with a figure.
func (r Row) SharesFigure() bool {
	return (r.isRuled || r.lines == nil) && slices.ContainsFunc(r.Cells, func(c TableCell) bool { return c.Rows > 1 && c.isNumeric() })
}

// Text returns the text of the cells, joined by spaces.
func (r Row) Text() string {
	var texts []string
	for _, c := range r.Cells {
		if c.isFilled() {
			texts = append(texts, c.Value())
		}
	}
	return strings.Join(texts, " ")
}

// Printed returns the rows of text that hold words of r, in order.
func (r Row) Printed(text *layout.Text) (rows []*layout.Row) {
	for _, c := range r.Cells {
		if c.isRepeated {
			continue
		}
		for _, p := range c.Pieces(text) {
			rows = append(rows, p.Row)
		}
	}
	slices.SortFunc(rows, func(a, b *layout.Row) int { return a.Index - b.Index })
	return slices.Compact(rows)
}

// TableCell is a cell of a Table. If a page break divides it, Text is whole, and the other members describe the first
// part.
type TableCell struct {
	Cell
	Page int
	// Number is the number that the file stores for the cell, or "". See [doc.Word].
	Number string

	content    content
	rest       []TableCell // the parts on later pages
	isRepeated bool        // it is a merged cell that is printed in another row
}

// Pieces returns the tokens of c, with one piece for each printed line.
func (c TableCell) Pieces(text *layout.Text) (pieces []layout.Piece) {
	for _, row := range PageRows(text, c.Page) {
		if !row.Box.Overlaps(c.Box) {
			continue
		}
		at := layout.Span{From: len(row.Tokens)}
		for i := range row.Tokens {
			if box := row.Tokens[i].Box; holdsCentre(c.Box, box) && c.hasWordAt(box) {
				at = layout.Span{From: min(at.From, i), To: i + 1}
			}
		}
		if at.To > 0 {
			pieces = append(pieces, layout.Piece{Row: row, At: at, Text: row.TextOf(at)})
		}
	}
	for _, part := range c.rest {
		pieces = append(pieces, part.Pieces(text)...)
	}
	return pieces
}

// hasWordAt reports whether a word of c is at box. The boxes of cells alone may overlap.
func (c Cell) hasWordAt(box doc.Box) bool {
	isAt := func(w doc.Word) bool { return holdsCentre(w.Box, box) || holdsCentre(box, w.Box) }
	return slices.ContainsFunc(c.Lines, func(words []doc.Word) bool { return slices.ContainsFunc(words, isAt) })
}

// Position identifies a cell by its indexes in Table.Rows and Table.Columns.
type Position struct {
	Table       *Table
	Row, Column int
}

// TableSet holds the tables of a document.
type TableSet struct {
	Tables []*Table // in reading order

	pages []*arrangedPage
	cells map[strip][]placedCell
}

// strip is a horizontal band of a page, by which cells are indexed.
type strip struct{ page, number int }

const stripHeight = 64 // in pixels

type placedCell struct {
	*Cell
	position Position
}

type tableSetsKey struct{}

// FindTables returns the tables of text. If the pages have a layout.Analysis, the result is computed once. It must not
// be modified.
func FindTables(text *layout.Text) *TableSet {
	if len(text.Rows) == 0 {
		return &TableSet{}
	}
	pages := arrangePages(text)
	// A file and the first document that is split from it begin with the same row.
	known := layout.Cached(text.Rows[0], tableSetsKey{}, func() *[]*TableSet { return new([]*TableSet) })
	if i := slices.IndexFunc(*known, func(s *TableSet) bool { return slices.Equal(s.pages, pages) }); i >= 0 {
		return (*known)[i]
	}
	s := newTableSet(assembleTables(pages), pages)
	*known = append(*known, s)
	return s
}

func arrangePages(text *layout.Text) []*arrangedPage {
	pages := make([]*arrangedPage, len(text.Pages))
	for i := range pages {
		pages[i] = arrangeCached(text, i)
	}
	return pages
}

func newTableSet(tables []*Table, pages []*arrangedPage) *TableSet {
	s := &TableSet{Tables: tables, pages: pages, cells: map[strip][]placedCell{}}
	for _, t := range s.Tables {
		for i, r := range t.Rows {
			for k := range r.Cells {
				s.indexCell(&r.Cells[k], Position{t, i, k})
			}
		}
	}
	return s
}

func (s *TableSet) indexCell(c *TableCell, p Position) {
	if c.isRepeated || c.Box.Empty() {
		return
	}
	for at := (strip{c.Page, c.Box[1] / stripHeight}); at.number <= c.Box[3]/stripHeight; at.number++ {
		s.cells[at] = append(s.cells[at], placedCell{&c.Cell, p})
	}
	for i := range c.rest {
		s.indexCell(&c.rest[i], p)
	}
}

// At returns the cell that holds the centre of box, on the page with the given index. A merged cell is found in only
// one of its rows.
func (s *TableSet) At(page int, box doc.Box) (p Position, ok bool) {
	for _, c := range s.cells[strip{page, centreY(box) / stripHeight}] {
		if holdsCentre(c.Box, box) && (!ok || c.hasWordAt(box)) {
			p, ok = c.position, true
		}
	}
	return p, ok
}
