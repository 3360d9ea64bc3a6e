package grid

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// MaxSampleRows limits the number of rows from which the edges of columns are found.
const MaxSampleRows = 400

// entryWeight is the weight of an entry relative to other rows, which therefore only break ties.
const entryWeight = 50

// Fit sets the edges of the columns from rows, the body of the table. The rows for which isEntry returns true determine
// the edges. Call Fit before Split, and again after changing the columns.
func (h *Header) Fit(rows []*layout.Row, isEntry func(*layout.Row) bool) {
	rows = rows[:min(len(rows), MaxSampleRows)]
	h.fitKnown()
	h.spaced = h.IsSpaced(rows, isEntry)
	isLeftAligned := h.IsLeftAligned(rows, isEntry)
	h.Columns[0].left, h.Columns[len(h.Columns)-1].right = math.MinInt, math.MaxInt
	for k := 1; k < len(h.Columns); k++ {
		x := h.Columns[k].Box[0]
		if !isLeftAligned {
			x = h.findColumnEdge(k, rows, isEntry)
		}
		h.Columns[k-1].right, h.Columns[k].left = x, x
	}
}

// IsLeftAligned reports whether a table's headings are printed at the left edge of their columns. In such a
// table, a right-aligned figure may be closer to the next heading than to its own.
//
// Only rows for which isEntry returns true are examined. In at least half of them, every cell must lie between the
// start of its own heading and the start of the next.
func (h *Header) IsLeftAligned(rows []*layout.Row, isEntry func(*layout.Row) bool) bool {
	slack := h.height() / 2
	full := count(rows, func(row *layout.Row) bool {
		between := isEntry(row) && len(row.Cells) == len(h.Columns)
		for k := 0; between && k < len(h.Columns); k++ {
			b := row.BoxOf(row.Cells[k])
			between = b[0] >= h.Columns[k].Box[0]-slack && (k+1 == len(h.Columns) || b[2] <= h.Columns[k+1].Box[0]+slack)
		}
		return between
	})
	return full > 0 && 2*full >= count(rows, isEntry)
}

// findColumnEdge returns the x position of the boundary between table columns k-1 and k. It searches between the
// centres of the two headings. The best boundary cuts through the fewest words in rows, and keeps text on the same
// side as the heading above it. Rows for which isEntry returns true count more than others.
func (h *Header) findColumnEdge(k int, rows []*layout.Row, isEntry func(*layout.Row) bool) int {
	a, b := h.Columns[k-1], h.Columns[k]
	from := (a.Box[0] + a.Box[2]) / 2
	to := max((b.Box[0]+b.Box[2])/2, from+1)
	cost := make([]int, to-from+1) // how the cost of an edge changes at each x
	for _, row := range rows {
		weight := 1
		if isEntry(row) {
			weight = entryWeight
		}
		addCost := func(x0, x1 int) {
			if x0, x1 = max(x0, from), min(x1, to); x0 < x1 {
				cost[x0-from] += weight
				cost[x1-from] -= weight
			}
		}
		side := func(box doc.Box) {
			if h.isOnlyUnderColumn(box, k) {
				addCost(box[0]+1, to)
			} else if h.isOnlyUnderColumn(box, k-1) {
				addCost(from, box[2])
			}
		}
		for _, t := range row.Tokens {
			if addCost(t.Box[0], t.Box[2]); t.Box[2] > a.Box[0] && t.Box[0] < b.Box[2] && IsFigure(t.Text) {
				side(t.Box)
			}
		}
		for _, c := range row.Cells {
			side(row.BoxOf(c))
		}
		if box, ok := h.findFigureBetween(row, k); ok {
			addCost(from, box[2])
		}
		if box, ok := h.findTextBefore(row, k); ok {
			addCost(box[0]+1, to)
		}
	}
	for x := 1; x < len(cost); x++ {
		cost[x] += cost[x-1]
	}
	return from + cheapestCut(cost[:to-from], a.Box[2]-from, b.Box[0]-from)
}

// findFigureBetween returns a figure of row that stands between the headings of the columns k-1 and k, if both hold
// figures and row has nothing else in the former. Figures are right-aligned, so it belongs to the left column.
func (h *Header) findFigureBetween(row *layout.Row, k int) (doc.Box, bool) {
	a, b := h.Columns[k-1].Box, h.Columns[k].Box
	i := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return row.BoxOf(c)[2] > a[0] })
	if i < 0 || !h.holdsFigures(k-1) || !h.holdsFigures(k) {
		return doc.Box{}, false
	}
	box := row.BoxOf(row.Cells[i])
	return box, box[0] >= a[2] && box[2] <= b[0] && IsFigure(row.TextOf(row.Cells[i]))
}

// findTextBefore returns a text of row that stands between the headings of the columns k-1 and k, if only column k holds
// text and row has nothing below its heading. That heading is then centred over a wide column.
func (h *Header) findTextBefore(row *layout.Row, k int) (doc.Box, bool) {
	const minLetters = 2
	a, b := h.Columns[k-1].Box, h.Columns[k].Box
	i := count(row.Cells, func(c layout.Span) bool { return row.BoxOf(c)[0] < b[2] }) - 1
	if i < 0 || h.holdsText(k-1) || !h.holdsText(k) || h.Columns[k].Names["unit"] > 0 {
		return doc.Box{}, false
	}
	box := row.BoxOf(row.Cells[i])
	return box, box[0] >= a[2] && box[2] <= b[0] && value.HasLetters(row.TextOf(row.Cells[i]), minLetters)
}

// isOnlyUnderColumn reports whether b overlaps the heading of column k horizontally, and no other heading.
func (h *Header) isOnlyUnderColumn(b doc.Box, k int) bool {
	under := func(c Column) bool { return b[0] < c.Box[2] && b[2] > c.Box[0] }
	return under(h.Columns[k]) && count(h.Columns, under) == 1
}

// cheapestCut chooses where to place a column boundary. cost holds the penalty for each possible x position, and
// the result is an index into cost. It is the middle of the widest run of positions with the lowest penalty.
// gapStart and gapEnd delimit the gap between the two headings; a run that overlaps this gap counts as three times
// as wide.
func cheapestCut(cost []int, gapStart, gapEnd int) (index int) {
	minCost, bestWidth := slices.Min(cost), 0
	for i := 0; i < len(cost); i++ {
		from := i
		for i < len(cost) && cost[i] == minCost {
			i++
		}
		n := i - from
		if i > gapStart && from < gapEnd {
			n *= 3
		}
		if n > bestWidth {
			index, bestWidth = (from+i)/2, n
		}
	}
	return index
}
