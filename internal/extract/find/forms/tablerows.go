package forms

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/grid"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
)

// Some tables have a two-row header and two rows per entry.

// maxHeaderRowGap is the maximum gap between the rows of a two-row header, in word heights.
const maxHeaderRowGap = 1.2

// twoRowHeaderAt tries to read rows i and i+1 as the header of a table in which each entry takes two rows. In such
// a table, two headings above each other name different values. pair holds the
// columns of each row. total is the number of columns in both, or 0 if the rows are not such a header.
func (r Reader) twoRowHeaderAt(finder *grid.Finder, i int) (pair [2]table, total int) {
	rows := r.Page.Layout.Rows
	if i+1 >= len(rows) || !r.isCloseBelow(rows[i], rows[i].Box, rows[i+1], maxHeaderRowGap) {
		return pair, 0
	}
	under := false
	for k := range pair {
		row := rows[i+k]
		if value.HasDigit(row.Text) {
			return pair, 0
		}
		pair[k] = newTable(finder.HeaderOf(row))
		if n := countMapped(pair[k].columns); n == 0 || n < len(pair[k].columns) {
			return pair, 0
		}
		total += len(pair[k].columns)
	}
	for _, a := range pair[0].columns {
		for _, b := range pair[1].columns {
			if a.spec == b.spec {
				return pair, 0
			}
			under = under || layout.InColumn(a.Box, b.Box)
		}
	}
	if !under {
		return pair, 0
	}
	return pair, total
}

// readTwoRowEntries reads the body of a table in which each entry takes two rows, and returns the cells of each
// entry. pair holds the columns of the upper and the lower row. i is the index of the header's last row. next is
// the index of the first row after the table.
func (r Reader) readTwoRowEntries(spec doc.FieldSpec, pair [2]table, i int) (out [][]doc.Field, next int) {
	rows := r.Page.Layout.Rows
	body := r.Page.Layout.Below(rows[i], grid.MaxSampleRows)
	for k, t := range pair {
		t.Fit(body, func(row *layout.Row) bool { return (row.Index-i-1)%2 == k && len(row.Cells) == len(t.columns) })
	}
	for next = i + 1; next+1 < len(rows); next += 2 {
		last, first, second := rows[next-1], rows[next], rows[next+1]
		above, below := r.parseRowCells(spec, pair[0].columns, pair[0].split(first)), r.parseRowCells(spec, pair[1].columns, pair[1].split(second))
		if second.Page != last.Page || !r.isCloseBelow(last, last.Box, first, maxRowGap) || r.endsTable(spec, pair[0], first, 0) || len(above) == 0 || len(below) == 0 {
			break
		}
		out = append(out, validate.SortCells(spec, append(above, below...)))
	}
	return out, next
}

// cellStartsAbove reports whether a text-only line of a table belongs to the entry below it, instead of being a
// section title. This happens when a text cell wraps and the entry's figures are centred vertically. above holds
// the text-only line and parts holds the entry's row, both split by column. i is the index of the entry's row.
func (r Reader) cellStartsAbove(spec doc.FieldSpec, columns []column, above, parts [][]line, i int) bool {
	return countFilledCells(above) == 1 && anyFilledColumn(parts, func(c int) bool { return columns[c].isFigureColumn(spec) }) && anyFilledColumn(above, func(c int) bool {
		return columns[c].spec >= 0 && !columns[c].isFigureColumn(spec) && (len(parts[c]) == 0 || r.hasOnlyWordsBelow(i, columns[c]))
	})
}

// hasOnlyWordsBelow reports whether the row directly below row i contains only words, in column c.
func (r Reader) hasOnlyWordsBelow(i int, c column) bool {
	row := r.Page.Layout.Rows[i]
	return slices.ContainsFunc(r.Page.Layout.Below(row, 1), func(b *layout.Row) bool {
		return r.isCloseBelow(row, row.Box, b, lineGap) && len(b.Cells) == 1 && layout.InColumn(b.Box, c.Box) && !value.HasDigit(b.Text)
	})
}

// mapRemainingColumns guesses the meaning of printed table columns whose headings matched no label in the table's
// definition, spec. The leftmost column is taken to be a text column, like "Materials" in "Materials | Hours |
// Rate". If exactly one printed column and one defined column are then left, they are paired. It updates columns
// in place.
func mapRemainingColumns(spec doc.FieldSpec, columns []column) {
	isFree := func(c column) bool { return c.spec < 0 && !c.Excluded }
	var unmapped []int // unmapped columns of spec
	for k := range spec.Columns {
		if !hasColumn(columns, k) {
			unmapped = append(unmapped, k)
		}
	}
	if i := bestTextColumn(spec, unmapped, columns[0].Heading()); i >= 0 && isFree(columns[0]) {
		columns[0].spec, columns[0].isGuessed = unmapped[i], true
		unmapped = slices.Delete(unmapped, i, i+1)
	}
	if len(unmapped) == 1 && !isUnitOfQuantity(spec, unmapped[0]) && countMapped(columns) == len(columns)-1 && slices.ContainsFunc(columns, isFree) {
		last := &columns[slices.IndexFunc(columns, isFree)]
		last.spec, last.isGuessed = unmapped[0], true
	}
	if !slices.ContainsFunc(columns, isFree) {
		mapOnlyQuantity(spec, columns)
	}
}

// bestTextColumn picks the text column of a table's definition that best fits a printed heading. unmapped lists
// the candidates, as indexes into spec.Columns. The winner is the column whose title and description share the
// most words with heading, or the first on a tie. The result is an index into unmapped, or -1 if no candidate is a
// text column.
func bestTextColumn(spec doc.FieldSpec, unmapped []int, heading string) int {
	best, maxShared := -1, -1
	for i, k := range unmapped {
		col := spec.Columns[k]
		if n := countMatching(significantWords(heading), significantWords(col.Title+" "+col.Description), sameStem); n > maxShared && isTextType(col.Type) && !isUnitOfQuantity(spec, k) {
			best, maxShared = i, n
		}
	}
	return best
}

// minFullRowCells is the number of cells that half the rows of a table must have for single-cell rows to count as
// titles or totals.
const minFullRowCells = 3

// dropTitleRows removes section titles from the extracted rows of a table. A row with a single cell counts as a
// title, provided that half of the rows have at least minFullRowCells cells.
func (t table) dropTitleRows(rows [][]doc.Field) [][]doc.Field {
	if 2*count(rows, func(row []doc.Field) bool { return len(row) >= minFullRowCells }) < len(rows) {
		return rows
	}
	return slices.DeleteFunc(rows, func(row []doc.Field) bool {
		if len(row) == 1 {
			t.left.skipped.Add(row[0].Page, row[0].Raw)
		}
		return len(row) == 1
	})
}
