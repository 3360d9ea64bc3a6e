package forms

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/structure"
)

// Where a file states the cells of a table, or ruling lines divide them, they are not inferred from positions again.

// knownCells holds the cells of the stated and ruled tables below one header. Its methods accept a nil receiver.
type knownCells struct {
	text    *layout.Text
	columns []int // for each column of the structure, the index of the header's column, or -1
	width   int   // the number of the header's columns
	rows    map[*layout.Row]knownRow
	pages   map[int]bool // the indexes of the pages whose tables are in rows
	header  *layout.Row
}

type knownRow struct {
	structure.PrintedRow
	table *structure.LocatedTable
}

// findKnownCells returns the known cells below the header of t. It returns nil unless each heading is in a column of its own.
func findKnownCells(text *layout.Text, t table) *knownCells {
	k := &knownCells{text: text, width: len(t.columns), rows: map[*layout.Row]knownRow{}, pages: map[int]bool{}, header: text.Rows[t.Last]}
	head, ok := k.find(k.header)
	if !ok {
		return nil
	}
	k.columns = slices.Repeat([]int{-1}, len(head.Cells))
	for c, col := range t.columns {
		at := head.table.ColumnOf(col.Box)
		if at < 0 || k.columns[at] >= 0 {
			return nil
		}
		k.columns[at] = c
	}
	return k
}

// find returns row as a line of a stated or ruled table.
func (k *knownCells) find(row *layout.Row) (knownRow, bool) {
	if !k.pages[row.Page] {
		k.pages[row.Page] = true
		for _, t := range structure.LocateTables(k.text, row.Page) {
			for _, p := range t.Printed {
				k.rows[p.Row] = knownRow{p, &t}
			}
		}
	}
	found, ok := k.rows[row]
	return found, ok
}

// split returns the text of row by the header's columns. ok is false if the cells of row are not known.
func (k *knownCells) split(row *layout.Row) (parts [][]line, ok bool) {
	if k == nil {
		return nil, false
	}
	found, ok := k.find(row)
	if !ok || len(found.Cells) != len(k.columns) || row.Page == k.header.Page && found.table != k.rows[k.header].table {
		return nil, false
	}
	parts = make([][]line, k.width)
	for i, span := range found.Cells {
		if c := k.columns[i]; c >= 0 && span.To > 0 {
			parts[c] = []line{{row, span}}
		}
	}
	return parts, true
}

// compareEntries reports whether the printed rows a and b are lines of the same entry, or of different entries. Both are
// false if that is not known. a may be nil.
func (k *knownCells) compareEntries(a, b *layout.Row) (same, different bool) {
	if k == nil || a == nil {
		return false, false
	}
	x, okA := k.find(a)
	y, okB := k.find(b)
	if !okA || !okB || x.table != y.table || !x.table.Stated && !x.table.RuledRows {
		return false, false
	}
	return x.Entry == y.Entry, x.Entry != y.Entry
}
