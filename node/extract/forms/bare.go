package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// fewestBare is how many rows of one form are a table without captions: two may be so by chance.
const fewestBare = 3

// bare reads a table without captions: the most rows below each other whose cells are, in their order, what the columns
// of the type hold.
func (r Reader) bare(spec doc.FieldSpec) (rows [][]doc.Field) {
	var best, run []*layout.Row
	for _, row := range r.Page.Layout.Rows {
		if len(run) > 0 && sumOnly(row) {
			continue
		}
		if _, ok := r.inOrder(spec, row); !ok || len(r.Page.OnLabels(row)) > 0 {
			run = nil
			continue
		}
		if n := len(run) - 1; n >= 0 && !r.near(run[n], run[n].Box, row, rowApart) {
			run = nil
		}
		if run = append(run, row); len(run) > len(best) && len(run) >= fewestBare {
			best = run
		}
	}
	x := page.IndexLabels(page.LabelsOf(spec.Columns))
	for _, row := range best {
		columns, _ := r.inOrder(spec, row)
		var cells []doc.Field
		for c, k := range columns {
			at := row.Cells[c]
			if n, word := leading(spec, x, line{row, at}, k); n >= 0 && !slices.Contains(columns, n) {
				if own := r.cell(spec.Columns[n], "", lineOf(row, word, word+1)); own != nil {
					if cells = append(cells, own...); word+1 < at.To {
						at.From = word + 1
					}
				}
			}
			cells = append(cells, r.cell(spec.Columns[k], "", line{row, at})...)
		}
		for i := range cells {
			cells[i].Confidence = check.CellDerived
		}
		rows = append(rows, check.InOrder(spec, cells))
	}
	return rows
}

// leading gives the column, or -1, and the word of a value that begins the text of column k: behind its own caption, as in
// "Bill No. 3 Concrete works", or a count whose column stands before that of the text, as in "2 Large Fry".
func leading(spec doc.FieldSpec, x *page.LabelIndex, l line, k int) (column, word int) {
	if !ofWords(spec.Columns[k].Type) || l.at.To-l.at.From < 2 {
		return -1, 0
	}
	for _, m := range x.InCells(l.row) {
		if m.At.From == l.at.From && m.At.To < l.at.To && m.Field != k {
			return m.Field, m.At.To
		}
	}
	if d, letters := value.Counts(l.row.Tokens[l.at.From].Text); k > 0 && spec.Columns[k-1].Type == doc.Number && letters == 0 && d > 0 && d <= mostCounted {
		return k - 1, l.at.From
	}
	return -1, 0
}

const mostCounted = 3 // digits of how many there are of a thing

// mostUnit is how many letters the unit of a number has at most: "12 Stück".
const mostUnit = 5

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
