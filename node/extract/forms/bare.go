package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// fewestBare is how many rows of one form are a table without captions: two may be so by chance.
const fewestBare = 3

// bare reads a table without captions: the most rows below each other whose cells are, in their order, what the columns
// of the type hold.
func (r Reader) bare(spec doc.FieldSpec) (doc.Field, bool) {
	f := doc.Field{Name: spec.Name, Type: doc.Table, Method: "table", Confidence: bareSure}
	var best, run []*layout.Row
	for _, row := range r.Page.Layout.Rows {
		if len(run) > 0 && sumOnly.MatchString(row.TextOf(row.Cells[0])) {
			continue
		}
		if _, ok := r.inOrder(spec, row); !ok || len(r.Page.OnLabels(row)) > 0 {
			run = nil
			continue
		}
		if len(run) > 0 && (run[len(run)-1].Page != row.Page || float64(row.Box[1]-run[len(run)-1].Box[3]) > rowApart*float64(r.Page.Layout.Heights[row.Page])) {
			run = nil
		}
		if run = append(run, row); len(run) > len(best) {
			best = slices.Clone(run)
		}
	}
	if len(best) < fewestBare {
		return doc.Field{}, false
	}
	var box doc.Box
	for _, row := range best {
		columns, _ := r.inOrder(spec, row)
		var cells []doc.Field
		for c, k := range columns {
			parts := []layout.Span{row.Cells[c]}
			if count, rest, ok := r.counted(spec, row, k, row.Cells[c], columns); ok {
				parts, k = []layout.Span{count, rest}, k-1
			}
			for i, at := range parts {
				if cell, ok := r.cell(spec.Columns[k+i], []line{{row, at}}, ""); ok {
					cells = append(cells, cell)
				}
			}
		}
		cells = append(cells, r.captioned(spec, row, cells)...)
		for i := range cells {
			cells[i].Confidence = bareSure
		}
		f.Rows, box = append(f.Rows, cells), box.Union(row.Box)
	}
	f.Page, f.Box, f.Source = r.Page.PageNumber(best[0].Page), &box, layout.SourceOf(r.Page.Layout.Pages[best[0].Page])
	return f, true
}

// captioned gives the cells whose captions stand in the row itself: "Bill No. 3 Concrete works". What follows the value is
// the text of the row then.
func (r Reader) captioned(spec doc.FieldSpec, row *layout.Row, cells []doc.Field) (out []doc.Field) {
	x := page.IndexLabels(page.LabelsOf(spec.Columns))
	for _, m := range x.InCells(row) {
		col, cell := spec.Columns[m.Field], row.Cells[row.Tokens[m.At.From].Cell]
		if m.At.From > cell.From || m.At.To >= cell.To || slices.ContainsFunc(cells, func(f doc.Field) bool { return f.Name == col.Name }) {
			continue
		}
		f, ok := r.cell(col, []line{{row, layout.Span{From: m.At.To, To: m.At.To + 1}}}, "")
		if !ok {
			continue
		}
		out = append(out, f)
		for i := range cells {
			k := columnIndex(spec, cells[i].Name)
			if rest := (layout.Span{From: m.At.To + 1, To: cell.To}); rest.From < rest.To && ofWords(spec.Columns[k].Type) && cells[i].Box != nil && *cells[i].Box == row.BoxOf(cell) {
				if text, ok := r.cell(spec.Columns[k], []line{{row, rest}}, ""); ok {
					cells[i] = text
				}
			}
		}
	}
	return out
}

// counted cuts the number off the text of a row whose column of numbers stands before that: "2 Large Fry".
func (r Reader) counted(spec doc.FieldSpec, row *layout.Row, k int, cell layout.Span, filled []int) (count, rest layout.Span, ok bool) {
	if k == 0 || !ofWords(spec.Columns[k].Type) || spec.Columns[k-1].Type != doc.Number || slices.Contains(filled, k-1) || cell.To-cell.From < 2 {
		return count, rest, false
	}
	d, l := value.Counts(row.Tokens[cell.From].Text)
	return layout.Span{From: cell.From, To: cell.From + 1}, layout.Span{From: cell.From + 1, To: cell.To}, l == 0 && d > 0 && d <= mostCounted
}

const mostCounted = 3 // digits of how many there are of a thing

// mostUnit is how many letters the unit of a number has at most: "12 Stück".
const mostUnit = 5

// bareSure is the confidence in cells whose columns nobody named.
const bareSure = 0.4

// inOrder gives the column of each cell of a row, where all cells fit, in the order of the columns: the last cell the last
// one that holds such a thing, as amounts stand at the end.
func (r Reader) inOrder(spec doc.FieldSpec, row *layout.Row) ([]int, bool) {
	if len(row.Cells) < 2 || len(row.Cells) > len(spec.Columns) {
		return nil, false
	}
	out := make([]int, len(row.Cells))
	next, figures, words := len(spec.Columns)-1, false, false
	for c := len(row.Cells) - 1; c >= 0; c-- {
		text := row.TextOf(row.Cells[c])
		for next >= 0 && !r.holds(spec.Columns[next].Type, text) {
			next--
		}
		if next < 0 {
			return nil, false
		}
		isWords := ofWords(spec.Columns[next].Type)
		figures, words = figures || !isWords, words || isWords
		out[c] = next
		next--
	}
	return out, figures && words
}

// holds says whether a text is what a column of a type has: words where words are, and figures alone elsewhere.
func (r Reader) holds(t doc.FieldType, text string) bool {
	if ofWords(t) {
		return value.HasLetters(text, 2)
	}
	if t == doc.Number && value.HasLetters(text, mostUnit+1) {
		return false // "1 Cheeseburger" is no quantity
	}
	v, ok := value.Canonical(t, text, r.Page.Hints)
	if !ok && t == doc.Number {
		_, ok = value.ParseMoney(text, r.Page.Hints)
		return ok
	}
	return ok && v != "" && value.HasDigit(text)
}
