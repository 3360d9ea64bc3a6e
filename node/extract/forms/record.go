package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Some tables have two rows for each entry, under a head of two rows.

// pairApart is how far the two rows of a head are apart at most, in word heights.
const pairApart = 1.2

// pairAt gives the columns of the two rows of such a head, of which row i is the first, and how many of them the type names: one
// caption stands under another, and both are columns of their own.
func (r Reader) pairAt(x *page.LabelIndex, i int) (pair [2][]column, both int) {
	rows := r.Page.Layout.Rows
	if i+1 >= len(rows) || !r.near(rows[i], rows[i].Box, rows[i+1], pairApart) {
		return pair, 0
	}
	under := false
	for k := range pair {
		row := rows[i+k]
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
			under = under || layout.InColumn(a.box, b.box)
		}
	}
	if !under {
		return pair, 0
	}
	return pair, both
}

// pairsUnder reads the entries under a head of two rows, of which the second is row i.
func (r Reader) pairsUnder(spec doc.FieldSpec, pair [2][]column, i int) (out [][]doc.Field, next int) {
	rows := r.Page.Layout.Rows
	for next = i + 1; next+1 < len(rows); next += 2 {
		last, first, second := rows[next-1], rows[next], rows[next+1]
		above, below := r.cellsOf(spec, pair[0], split(first, pair[0])), r.cellsOf(spec, pair[1], split(second, pair[1]))
		if second.Page != last.Page || !r.near(last, last.Box, first, rowApart) || r.ends(spec, pair[0], first, 0) || len(above) == 0 || len(below) == 0 {
			break
		}
		out = append(out, check.InOrder(spec, append(above, below...)))
	}
	return out, next
}

// begins says whether the lines above row i are words of a cell that goes on beside or below the figures of that row, as these
// stand in the middle of it. A title over a row has no line below.
func (r Reader) begins(spec doc.FieldSpec, columns []column, above, parts [][]line, i int) bool {
	return filledCells(above) == 1 && filled(parts, func(c int) bool { return columns[c].ofFigures(spec) }) && filled(above, func(c int) bool {
		return columns[c].spec >= 0 && !columns[c].ofFigures(spec) && (len(parts[c]) == 0 || r.wordsBelow(i, columns[c]))
	})
}

// wordsBelow says whether nothing but words of a column stands right below row i.
func (r Reader) wordsBelow(i int, c column) bool {
	row := r.Page.Layout.Rows[i]
	return slices.ContainsFunc(r.Page.Layout.Below(row, 1), func(b *layout.Row) bool {
		return r.near(row, row.Box, b, lineGap) && len(b.Cells) == 1 && layout.InColumn(b.Box, c.box) && !value.HasDigit(b.Text)
	})
}

// nameRest names columns whose captions say something else than the type does: the texts at the left, as of "Materials | Hours |
// Rate", and the last one that is left where one of the type's is left as well.
func nameRest(spec doc.FieldSpec, columns []column) {
	var open []int // of the type
	for k := range spec.Columns {
		if !hasColumn(columns, k) {
			open = append(open, k)
		}
	}
	if i := textLike(spec, open, strings.Join(columns[0].lines, " ")); i >= 0 && columns[0].spec < 0 {
		columns[0].spec = open[i]
		open = slices.Delete(open, i, i+1)
	}
	if len(open) == 1 && named(columns) == len(columns)-1 {
		columns[slices.IndexFunc(columns, func(c column) bool { return c.spec < 0 })].spec = open[0]
	}
}

// textLike gives which of some columns of a type is one of texts whose name says most of a caption: the first one where none does.
func textLike(spec doc.FieldSpec, open []int, caption string) int {
	best, most := -1, -1
	for i, k := range open {
		col := spec.Columns[k]
		if n := among(wordsIn(caption), wordsIn(col.Title+" "+col.Description), sameStem); n > most && ofWords(col.Type) {
			best, most = i, n
		}
	}
	return best
}

// fullRow is how many cells most rows have of a table in which one of a single cell is none: a title, or a sum.
const fullRow = 3

func withoutTitles(rows [][]doc.Field) [][]doc.Field {
	if 2*count(rows, func(row []doc.Field) bool { return len(row) >= fullRow }) <= len(rows) {
		return rows
	}
	return slices.DeleteFunc(rows, func(row []doc.Field) bool { return len(row) == 1 })
}
