package blocks

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Running text in columns is read column by column, unlike a table. Its lines need not be level across the gutter.

const (
	minProseLines = 3 // on each side of a gutter
	minProseWidth = 9 // of a line, in word heights
	maxSplits     = 4 // of nested columns
)

// arrangeColumns returns the blocks of rows, which may be set in several columns.
func (a *arranger) arrangeColumns(rows []*layout.Row, depth int) (out []Block) {
	for i := 0; i < len(rows) && depth < maxSplits; i++ {
		x, ok := a.findGutter(rows[i:min(i+2, len(rows))])
		if !ok {
			continue
		}
		from, to := a.extendGutter(rows, i, x)
		left, right, ok := a.splitAt(rows[from:to], x)
		if !ok {
			continue
		}
		out = slices.Concat(out, a.arrangeRows(rows[:from]), a.arrangeColumns(left, depth+1), a.arrangeColumns(right, depth+1))
		rows, i = rows[to:], -1
	}
	return append(out, a.arrangeRows(rows)...)
}

// isProse reports whether a cell is long enough for a line of running text, and mostly words.
func (a *arranger) isProse(row *layout.Row, cell layout.Span) bool {
	figures := slices.DeleteFunc(slices.Clone(row.Tokens[cell.From:cell.To]), func(t layout.Token) bool { return value.HasLetters(t.Text, 1) })
	return row.BoxOf(cell).W() >= minProseWidth*a.height && 2*len(figures) <= cell.To-cell.From
}

// findGutter returns the position just before the second of two lines of running text that stand side by side.
func (a *arranger) findGutter(rows []*layout.Row) (x int, ok bool) {
	var lines []doc.Box
	for _, row := range rows {
		for _, cell := range row.Cells {
			if a.isProse(row, cell) {
				lines = append(lines, row.BoxOf(cell))
			}
		}
	}
	slices.SortFunc(lines, func(a, b doc.Box) int { return a[0] - b[0] })
	for _, line := range lines {
		if gap := line[0] - lines[0][2]; gap > 0 {
			x = line[0] - min(gap/2, 2*a.height)
			return x, !a.endsGutter(rows[0], x)
		}
	}
	return 0, false
}

// endsGutter reports whether row has text at x, or belongs to a known table.
func (a *arranger) endsGutter(row *layout.Row, x int) bool {
	crosses := func(cell layout.Span) bool { b := row.BoxOf(cell); return b[0] < x && x < b[2] }
	return isVertical(row) || a.tableOf(row) >= 0 || slices.ContainsFunc(row.Cells, crosses)
}

// extendGutter returns the range of rows around row i in which the gutter at x is free.
func (a *arranger) extendGutter(rows []*layout.Row, i, x int) (from, to int) {
	for from = i; from > 0 && !a.endsGutter(rows[from-1], x) && a.gapAbove(rows, from) < 2*a.height; {
		from--
	}
	for to = i + 1; to < len(rows) && !a.endsGutter(rows[to], x) && a.gapAbove(rows, to) < 3*a.height; {
		to++
	}
	return from, to
}

// splitAt returns the rows on each side of the gutter at x. ok is false unless both sides are mostly running text.
func (a *arranger) splitAt(rows []*layout.Row, x int) (left, right []*layout.Row, ok bool) {
	var sides [2]doc.Page
	var cells, prose [2]int
	for _, row := range rows {
		for _, cell := range row.Cells {
			side := 0
			if row.BoxOf(cell)[0] >= x {
				side = 1
			}
			if cells[side]++; a.isProse(row, cell) {
				prose[side]++
			}
			indexes, complete := a.wordIndexes(row.Tokens[cell.From:cell.To])
			if !complete {
				return nil, nil, false
			}
			for _, i := range indexes {
				sides[side].Words = append(sides[side].Words, a.straight.Words[i])
			}
		}
	}
	var split [2][]*layout.Row
	for i, side := range sides {
		if prose[i] < minProseLines || 5*prose[i] < 3*cells[i] {
			return nil, nil, false
		}
		side.Source, side.Mirrored = a.straight.Source, a.straight.Mirrored
		split[i] = layout.Arrange(doc.Reading{Pages: []doc.Page{side}}).Rows
	}
	return split[0], split[1], true
}
