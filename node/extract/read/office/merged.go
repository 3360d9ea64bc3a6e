package office

import (
	"maps"
	"slices"
)

// Merges answers questions about the merged ranges of a sheet. A range displays only its first cell, but a file may
// still store the content of the cells that the range covers.
type Merges struct {
	last    map[cellPosition]cellPosition // of each range, by its first cell
	pending []cellPosition                // the first cells of the ranges below the rows seen so far, by row
	// coveredUntil is a segment tree over the columns. A column is covered down to the largest row on the path from its
	// leaf to the root, so a range takes logarithmic time however wide it is.
	coveredUntil []int
}

func newMerges(last map[cellPosition]cellPosition) *Merges {
	m := &Merges{last: last}
	if len(last) > 0 {
		m.pending = slices.SortedFunc(maps.Keys(last), func(a, b cellPosition) int { return a.row - b.row })
		m.coveredUntil = make([]int, 2*lastColumn)
	}
	return m
}

// Covers reports whether a range hides the cell in the 1-based row and the 0-based column. Rows must not decrease from
// one call to the next.
func (m *Merges) Covers(row, column int) bool {
	if len(m.last) == 0 || column >= lastColumn {
		return false
	}
	for ; len(m.pending) > 0 && m.pending[0].row <= row; m.pending = m.pending[1:] {
		m.add(m.pending[0])
	}
	if _, isFirst := m.last[cellPosition{row, column}]; isFirst {
		return false
	}
	for node := column + lastColumn; node > 0; node /= 2 {
		if m.coveredUntil[node] >= row {
			return true
		}
	}
	return false
}

// add enters the range that begins at first in the segment tree.
func (m *Merges) add(first cellPosition) {
	last := m.last[first]
	if first.row < 1 { // an invalid reference
		return
	}
	for from, to := first.column+lastColumn, min(last.column+1, lastColumn)+lastColumn; from < to; from, to = (from+1)/2, to/2 {
		if from%2 == 1 {
			m.coveredUntil[from] = max(m.coveredUntil[from], last.row)
		}
		if to%2 == 1 {
			m.coveredUntil[to-1] = max(m.coveredUntil[to-1], last.row)
		}
	}
}

// RowsBelow returns the number of further rows that the cell in the 1-based row and the 0-based column spans.
func (m *Merges) RowsBelow(row, column int) int {
	return max(0, m.last[cellPosition{row, column}].row-row)
}

// dropCovered removes the covered cells from lines, which must be sorted by number.
func (m *Merges) dropCovered(lines []Line) {
	for i, l := range lines {
		lines[i].Values = slices.DeleteFunc(l.Values, func(v Value) bool { return m.Covers(l.Number, v.Column) })
	}
}
