// Package tablelayout reads a table by example, from rows that a reviewer entered or confirmed.
//
// Locate finds those rows on the pages, and with them the position of each column (locate.go, columns.go). The result
// gives the other printed columns, and the rows that look alike (similar.go). Learn compares the confirmed rows with the
// extracted ones, and Apply repeats the corrections on another document in the same layout (lesson.go, apply.go).
//
// The package is pure. It expects deskewed pages, and all boxes refer to those.
package tablelayout

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/memo"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// method is the extraction method of the tables and cells that this package reads.
const method = "table"

// Reader reads one table of one document. It is not safe for concurrent use.
type Reader struct {
	page   *page.Page
	spec   doc.FieldSpec
	lines  []*layout.Row
	onPage [][]*layout.Row // by page index
	slopes []float64       // of the lines, by page index
	values memo.Table[typedText, string]
}

type typedText struct {
	kind doc.FieldType
	text string
}

// NewReader returns a Reader for the table that spec defines.
func NewReader(p *page.Page, spec doc.FieldSpec) *Reader {
	r := &Reader{page: p, spec: spec, lines: p.Layout.Rows, onPage: make([][]*layout.Row, len(p.Layout.Pages))}
	for _, line := range r.lines {
		r.onPage[line.Page] = append(r.onPage[line.Page], line)
	}
	for i, lines := range r.onPage {
		slope := 0.0
		if layout.SourceOf(p.Layout.Pages[i]) != doc.FromText {
			slope = medianSlope(lines)
		}
		r.slopes = append(r.slopes, slope)
	}
	return r
}

// medianSlope returns the slope of the long lines. Deskewing leaves up to 2°, which moves a column by its own width from
// the top of a page to the bottom.
func medianSlope(lines []*layout.Row) float64 {
	const minLength, minLines = 15, 3 // in text heights; lines
	var slopes []float64
	for _, line := range lines {
		first, last := line.Tokens[0].Box, line.Tokens[len(line.Tokens)-1].Box
		if run := last[0] + last[2] - first[0] - first[2]; run > 2*minLength*max(first.H(), 1) {
			slopes = append(slopes, float64(last[1]+last[3]-first[1]-first[3])/float64(run))
		}
	}
	if len(slopes) < minLines {
		return 0
	}
	slices.Sort(slopes)
	return slopes[len(slopes)/2]
}

// extent is a horizontal range, in ten-thousandths of the page width.
type extent struct {
	Left  int `json:"left"`
	Right int `json:"right"`
}

func (e extent) overlap(o extent) int  { return min(e.Right, o.Right) - max(e.Left, o.Left) }
func (e extent) union(o extent) extent { return extent{min(e.Left, o.Left), max(e.Right, o.Right)} }

// scale converts pixels of a page to the unit of an extent.
func (r *Reader) scale(pageIndex, pixels int) int {
	const pageWidth, defaultPixels = 10000, 1240
	if width := r.page.Layout.Pages[pageIndex].Width; width > 0 {
		return pixels * pageWidth / width
	}
	return pixels * pageWidth / defaultPixels
}

func (r *Reader) extentOf(line *layout.Row, at layout.Span) extent {
	box := line.BoxOf(at)
	shift := int(r.slopes[line.Page] * float64(box[1]))
	return extent{r.scale(line.Page, box[0]+shift), r.scale(line.Page, box[2]+shift)}
}

// height returns the text height on the page of a line, in pixels.
func (r *Reader) height(line *layout.Row) int { return r.page.Layout.Heights[line.Page] }

// gapAbove returns the space between line i and the line before it on the same page, in pixels.
func (r *Reader) gapAbove(i int) int {
	above, below := r.lines[i-1].Tokens[0].Box, r.lines[i].Tokens[0].Box
	return below[1] - above[3] - int(r.slopes[r.lines[i].Page]*float64(below[0]-above[0]))
}

// lineAt returns the line at an offset from line i, or nil if the page has no such line.
func (r *Reader) lineAt(i, offset int) *layout.Row {
	if k := i + offset; k >= 0 && k < len(r.lines) && r.lines[k].Page == r.lines[i].Page {
		return r.lines[k]
	}
	return nil
}

// specOf returns the definition of the named column. A printed column without a name holds text.
func (r *Reader) specOf(name string) doc.FieldSpec {
	if k := validate.Column(r.spec, name); k >= 0 {
		return r.spec.Columns[k]
	}
	return doc.FieldSpec{Name: name, Type: doc.Text}
}

func isFigure(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }
func isText(t doc.FieldType) bool   { return t == doc.Text || t == doc.Name || t == doc.Address }

// isUnit reports whether a column holds units of measure, whose values are codes.
func isUnit(column doc.FieldSpec) bool { return column.Name == "unit" && column.Type == doc.Text }

// parse returns the canonical value of a printed text in a column, or "" if the text is no such value.
func (r *Reader) parse(column doc.FieldSpec, text string) string {
	if isUnit(column) && value.HasLetters(text, 1) {
		return value.UnitCode(text)
	}
	if isUnit(column) || isFigure(column.Type) && !value.HasDigit(text) {
		return ""
	}
	return r.values.Get(typedText{column.Type, text}, func(typedText) string {
		if column.Type == doc.Number { // may have a unit or a currency
			if n, ok := value.Parse(doc.Number, text, r.page.Hints); ok && n.Doubts&value.Unexplained == 0 && !strings.Contains(n.Unit, "%") {
				return n.Value
			}
			return ""
		}
		if v, ok := value.Canonical(column.Type, text, r.page.Hints); ok {
			return v
		}
		return ""
	})
}

// isSame reports whether two canonical values of a type are equal.
func isSame(t doc.FieldType, a, b string) bool {
	if isFigure(t) {
		return a != "" && b != "" && value.TrimZeros(a) == value.TrimZeros(b)
	}
	return a == b || value.CompareForm(t, a) == value.CompareForm(t, b)
}

// isSimilar is like isSame, but allows for misread characters in a text.
func isSimilar(t doc.FieldType, a, b string) bool {
	const bytesPerError = 10
	if !isText(t) {
		return isSame(t, a, b)
	}
	a, b = value.Squash(a), value.Squash(b)
	limit := len(b) / bytesPerError
	return value.Distance(a, b, limit) <= limit
}

// newCell returns the cell that pieces of one page form. Its value is empty unless they are a value of the column.
func (r *Reader) newCell(column doc.FieldSpec, pieces []layout.Piece) doc.Field {
	if len(pieces) == 0 {
		return doc.Field{}
	}
	var box doc.Box
	texts := make([]string, len(pieces))
	for i, p := range pieces {
		box, texts[i] = box.Union(p.Row.BoxOf(p.At)), p.Text
	}
	raw := strings.Join(texts, " ")
	return r.page.NewCell(column, page.Candidate{Raw: raw, Value: r.parse(column, raw), Page: pieces[0].Row.Page, Box: box}, validate.CellSure, method)
}

// isTotals reports whether a line states a total, a tax total or an amount that is carried over.
func (r *Reader) isTotals(line *layout.Row) bool {
	if r.page.AmountsOn(line) == 0 {
		return false
	}
	return locale.Has("carried over", line.Text) || slices.ContainsFunc(r.page.LabelsOnRow(line), func(m page.LabelMatch) bool {
		first := line.Cells[0]
		return r.page.Fields[m.Field].Type == doc.Money && m.Sim == 1 && m.At.From == first.From &&
			!value.HasLetters(line.TextOf(layout.Span{From: m.At.To, To: first.To}), 1)
	})
}

// isPrinted reports whether a cell has a value that was not derived from others.
func isPrinted(cell doc.Field) bool {
	return cell.Value != "" && (cell.Method != page.Derived || cell.Source == doc.FromPerson)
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
