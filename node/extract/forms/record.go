package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Some tables have two rows for each entry, under a head of two rows.

// pairApart is how far the two rows of a head are apart at most, in word heights.
const pairApart = 1.2

// pairAt gives the columns of the two rows of such a head, of which row i is the first, and how many of them the type names: one
// caption stands under another, and both are columns of their own.
func (r Reader) pairAt(x *page.LabelIndex, i int) (pair [2][]column, both int) {
	if i+1 >= len(r.Page.Layout.Rows) || r.Page.Layout.Rows[i+1].Page != r.Page.Layout.Rows[i].Page ||
		float64(r.Page.Layout.Rows[i+1].Box[1]-r.Page.Layout.Rows[i].Box[3]) > pairApart*float64(r.Page.Layout.Heights[r.Page.Layout.Rows[i].Page]) {
		return pair, 0
	}
	under := false
	for k := range pair {
		row := r.Page.Layout.Rows[i+k]
		if len(row.Text) > mostHeight || value.HasDigit(row.Text) {
			return pair, 0
		}
		pair[k] = columnsOn(row, x.InCells(row))
		if n := named(pair[k]); n == 0 || n < len(pair[k]) {
			return pair, 0
		}
		both += len(pair[k])
	}
	for _, a := range pair[0] {
		for _, b := range pair[1] {
			if a.spec == b.spec {
				return pair, 0
			}
			under = under || across(a.box, b.box)
		}
	}
	if !under {
		return pair, 0
	}
	return pair, both
}

// pairsUnder reads the entries under a head of two rows, of which the second is row i.
func (r Reader) pairsUnder(spec doc.FieldSpec, pair [2][]column, i int) (out [][]doc.Field, next int, box doc.Box) {
	head := r.Page.Layout.Rows[i]
	last, h := head.Box, float64(r.Page.Layout.Heights[head.Page])
	for next = i + 1; next+1 < len(r.Page.Layout.Rows); next += 2 {
		first, second := r.Page.Layout.Rows[next], r.Page.Layout.Rows[next+1]
		if second.Page != head.Page || float64(first.Box[1]-last[3]) > rowApart*h || r.ends(spec, pair[0], first, 0) {
			break
		}
		above, below := r.cellsOf(spec, pair[0], split(first, pair[0])), r.cellsOf(spec, pair[1], split(second, pair[1]))
		if len(above) == 0 || len(below) == 0 {
			break
		}
		row := slices.Concat(above, below)
		slices.SortStableFunc(row, func(a, b doc.Field) int { return columnIndex(spec, a.Name) - columnIndex(spec, b.Name) })
		out, last, box = append(out, row), second.Box, box.Union(first.Box).Union(second.Box)
	}
	return out, next, box.Union(head.Box)
}

// begins says whether the lines above row i are words of a cell that goes on beside or below the figures of that row, as these
// stand in the middle of it. A title over a row has no line below.
func (r Reader) begins(spec doc.FieldSpec, columns []column, above, parts [][]line, i int) bool {
	figures := false
	for c := range parts {
		k := columns[c].spec
		isWords := k >= 0 && ofWords(spec.Columns[k].Type)
		if len(above[c]) > 0 && (!isWords || len(parts[c]) > 0 && !r.wordsBelow(i, columns[c])) {
			return false
		}
		figures = figures || len(parts[c]) > 0 && k >= 0 && !isWords
	}
	return figures && filledCells(above) == 1
}

// wordsBelow says whether nothing but words of a column stands right below row i.
func (r Reader) wordsBelow(i int, c column) bool {
	row := r.Page.Layout.Rows[i]
	for _, b := range r.Page.Layout.Below(row, 1) {
		if float64(b.Box[1]-row.Box[3]) < wrapApart*float64(r.Page.Layout.Heights[row.Page]) {
			return len(b.Cells) == 1 && across(b.Box, c.box) && !value.HasDigit(b.Text)
		}
	}
	return false
}

// nameRest names columns whose captions say something else than the type does: the texts at the left, as of "Materials | Hours |
// Rate", and the last one that is left where one of the type's is left as well.
func (r Reader) nameRest(spec doc.FieldSpec, columns []column) {
	var open []int // of the type
	for k := range spec.Columns {
		if !slices.ContainsFunc(columns, func(c column) bool { return c.spec == k }) {
			open = append(open, k)
		}
	}
	if i := textLike(spec, open, strings.Join(columns[0].lines, " ")); i >= 0 && columns[0].spec < 0 {
		columns[0].spec = open[i]
		open = slices.Delete(open, i, i+1)
	}
	rest := slices.IndexFunc(columns, func(c column) bool { return c.spec < 0 })
	if len(open) == 1 && rest >= 0 && !slices.ContainsFunc(columns[rest+1:], func(c column) bool { return c.spec < 0 }) {
		columns[rest].spec = open[0]
	}
}

// textLike gives which of some columns of a type is one of texts whose name says most of a caption: the first one where none does.
func textLike(spec doc.FieldSpec, open []int, caption string) int {
	best, most := -1, -1
	for i, k := range open {
		if !ofWords(spec.Columns[k].Type) {
			continue
		}
		n := 0
		said := wordsIn(spec.Columns[k].Title + " " + spec.Columns[k].Description)
		for _, w := range wordsIn(caption) {
			if slices.ContainsFunc(said, func(o string) bool { return sameStem(w, o) }) {
				n++
			}
		}
		if n > most {
			best, most = i, n
		}
	}
	return best
}

// fullRow is how many cells most rows have of a table in which one of a single cell is none: a title, or a sum.
const fullRow = 3

func withoutTitles(rows [][]doc.Field) [][]doc.Field {
	full := 0
	for _, row := range rows {
		if len(row) >= fullRow {
			full++
		}
	}
	if 2*full <= len(rows) {
		return rows
	}
	return slices.DeleteFunc(rows, func(row []doc.Field) bool { return len(row) == 1 })
}
