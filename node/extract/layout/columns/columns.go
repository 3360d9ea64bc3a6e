// Package columns aligns the cells of rows by their positions alone, without knowing a table's headings.
//
// It finds the empty cells of tables, without which a reader cannot tell a debit from a credit.
package columns

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// MinCells is the number of cells from which a row is taken for a row of a table.
const MinCells = 3

// nearLines is the distance, in line heights, up to which text belongs to a column or a table.
const nearLines = 3

// column is the horizontal extent of the cells in a column.
type column struct {
	box   doc.Box
	cells int
}

// grid holds the columns of a table, from left to right.
type grid []column

// Align returns the cells of the rows that fit a table, with an empty span for each column that a row skips.
// It also reports, by page index, whether a table has empty or merged cells. A false empty cell misleads more than a
// missing one, so a row that does not clearly fit the columns is left out.
func Align(rows []*layout.Row) (cells map[*layout.Row][]layout.Span, isIrregular map[int]bool) {
	cells, isIrregular = map[*layout.Row][]layout.Span{}, map[int]bool{}
	var previous grid
	for len(rows) > 0 {
		table := rows[:TableLength(rows)]
		rows = rows[len(table):]
		g := findColumns(table, previous)
		if len(g) >= len(previous) || len(g) >= MinCells && !value.HasDigit(table[0].Text) {
			previous = g
		}
		for _, rw := range table {
			spans := g.align(rw)
			if spans != nil {
				cells[rw] = spans
			}
			if len(table) > 2 && len(rw.Cells) >= MinCells && !slices.Equal(spans, rw.Cells) {
				isIrregular[rw.Page] = true
			}
		}
	}
	return cells, isIrregular
}

// TableLength returns how many of the first rows belong together. A table ends with its page, or before a single cell
// that stands apart or extends below several cells.
func TableLength(rows []*layout.Row) int {
	last := rows[0] // the last row with several cells
	for i := 1; i < len(rows); i++ {
		rw, gap := rows[i], rows[i].Box[1]-rows[i-1].Box[3]
		covered := filter(last.Cells, func(c layout.Span) bool { return distance(last.BoxOf(c), rw.Box) < 0 })
		if len(last.Cells) < 2 || rw.Page != last.Page || len(rw.Cells) < 2 && (len(covered) > 1 || max(gap, -gap) > nearLines*last.Box.H()) {
			return i
		}
		if len(rw.Cells) > 1 {
			last = rw
		}
	}
	return len(rows)
}

// distance returns the horizontal gap between two boxes, which is negative if they overlap.
func distance(a, b doc.Box) int { return max(a[0], b[0]) - min(a[2], b[2]) }

// findColumns returns the columns of a table, or nil. The rows with the most cells decide first. A table without headings
// that fits the previous columns continues that table.
func findColumns(table []*layout.Row, previous grid) (g grid) {
	rows := filter(table, func(rw *layout.Row) bool { return len(rw.Cells) > 1 })
	slices.SortStableFunc(rows, func(a, b *layout.Row) int { return len(b.Cells) - len(a.Cells) })
	if len(rows) == 0 {
		return nil
	}
	wide := filter(rows, func(rw *layout.Row) bool { return len(rw.Cells) >= MinCells })
	if n := len(rows[0].Cells); n >= max(MinCells, len(previous)/2) && n < len(previous) && value.HasDigit(rows[0].Text) &&
		!slices.ContainsFunc(wide, previous.misfits) {
		return previous
	}
	if g = mergeCells(rows); 3*len(filter(wide, g.misfits)) > len(wide) { // a form, or several tables
		return nil
	}
	return g
}

// mergeCells returns the columns that the cells of rows form. The first row has the most cells.
func mergeCells(rows []*layout.Row) (g grid) {
	for _, rw := range rows {
		spans, columns := g.place(rw)
		for i, k := range columns {
			if box := rw.BoxOf(spans[i]); k < 0 {
				g = append(g, column{box, 1})
			} else {
				g[k] = column{g[k].box.Union(box), g[k].cells + 1}
			}
		}
		slices.SortFunc(g, func(a, b column) int { return a.box[0] - b.box[0] })
	}
	return filter(g, func(c column) bool { // a stray cell, such as a heading above two columns, makes no column
		return c.cells > 1 || slices.ContainsFunc(rows[0].Cells, func(s layout.Span) bool { return rows[0].BoxOf(s) == c.box })
	})
}

// Fit divides each of rows into the same columns, and returns one span for each column. No token is left out: a cell that
// spans several columns is placed in the first, or divided if it is in the first row.
// misfits counts the rows with such a cell, or with a cell between the columns.
func Fit(rows []*layout.Row) (cells [][]layout.Span, misfits int) {
	g := mergeCells(slices.SortedStableFunc(slices.Values(rows), func(a, b *layout.Row) int { return len(b.Cells) - len(a.Cells) }))
	for n, rw := range rows {
		spans, columns := g.place(rw)
		if columns == nil || slices.Contains(columns, -1) || !slices.IsSorted(columns) {
			spans, columns, misfits = rw.Cells, nil, misfits+1
			if n == 0 {
				spans = g.splitHeadings(rw)
			}
			for _, s := range spans {
				before := filter(g, func(c column) bool { return c.box[2] <= rw.BoxOf(s)[0] })
				columns = append(columns, max(0, min(len(before), len(g)-1)))
			}
			slices.Sort(columns)
		}
		row := make([]layout.Span, max(1, len(g)))
		for i, k := range columns {
			if row[k].To == 0 {
				row[k] = spans[i]
			}
			row[k].To = spans[i].To
		}
		cells = append(cells, row)
	}
	return cells, misfits
}

// splitHeadings divides the cells of rw before each word that lies in a later column than the words before it.
func (g grid) splitHeadings(rw *layout.Row) (spans []layout.Span) {
	for _, cell := range rw.Cells {
		for i := cell.From + 1; i < cell.To; i++ {
			before := layout.Span{From: cell.From, To: i}
			_, last := g.overlapped(rw.BoxOf(before))
			if next, _ := g.overlapped(rw.Tokens[i].Box); last >= 0 && next > last {
				spans, cell.From = append(spans, before), i
			}
		}
		spans = append(spans, cell)
	}
	return spans
}

func filter[T any](items []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return !keep(item) })
}

func (g grid) misfits(rw *layout.Row) bool { return g.align(rw) == nil }

// align returns one span of rw for each column, or nil if rw does not fit, or is only a text in the first column.
func (g grid) align(rw *layout.Row) []layout.Span {
	spans, columns := g.place(rw)
	if columns == nil || slices.Contains(columns, -1) || slices.Equal(columns, []int{0}) {
		return nil
	}
	out := make([]layout.Span, len(g))
	for i, k := range columns {
		out[k] = spans[i]
	}
	return out
}

// place returns the cells of rw and the column of each, or -1 for a cell outside all columns. It returns nil if a cell
// spans several columns, or two cells share one.
func (g grid) place(rw *layout.Row) (spans []layout.Span, columns []int) {
	for _, cell := range rw.Cells {
		spans = append(spans, g.splitMerged(rw, cell)...)
	}
	for _, s := range spans {
		first, last := g.overlapped(rw.BoxOf(s))
		if first != last || first >= 0 && slices.Contains(columns, first) {
			return nil, nil
		}
		columns = append(columns, first)
	}
	for i, s := range spans {
		if columns[i] < 0 {
			columns[i] = g.neighbour(rw, s, columns)
		}
	}
	return spans, columns
}

// overlapped returns the first and the last column that box overlaps, or -1.
func (g grid) overlapped(box doc.Box) (first, last int) {
	first = slices.IndexFunc(g, func(c column) bool { return distance(c.box, box) < 0 })
	for last = first; first >= 0 && last+1 < len(g) && distance(g[last+1].box, box) < 0; {
		last++
	}
	return first, last
}

// splitMerged divides a cell of rw before each figure that starts another column, after a gap wider than a space.
func (g grid) splitMerged(rw *layout.Row, cell layout.Span) (spans []layout.Span) {
	for i := cell.From + 1; i < cell.To; i++ {
		t := rw.Tokens[i]
		if !value.HasDigit(t.Text) || t.Box[0]-rw.Tokens[i-1].Box[2] <= t.Box.H()/2 {
			continue
		}
		before := layout.Span{From: cell.From, To: i}
		_, last := g.overlapped(rw.BoxOf(before))
		if next, _ := g.overlapped(t.Box); last >= 0 && next > last {
			spans, cell.From = append(spans, before), i
		}
	}
	return append(spans, cell)
}

// neighbour returns the column, other than the taken ones, of a cell that overlaps none, or -1. Figures are aligned to
// the right, so a figure belongs to the column on its left, and to a mere heading at any distance.
func (g grid) neighbour(rw *layout.Row, cell layout.Span, taken []int) int {
	box, isFigure := rw.BoxOf(cell), !value.HasLetters(rw.TextOf(cell), 2)
	right := len(filter(g, func(c column) bool { return c.box[0] < box[0] }))
	candidates := []int{right, right - 1}
	if isFigure {
		slices.Reverse(candidates)
	}
	for _, k := range candidates {
		if k >= 0 && k < len(g) && !slices.Contains(taken, k) &&
			(distance(g[k].box, box) < nearLines*rw.Box.H() || isFigure && k < right && g[k].cells == 1) {
			return k
		}
	}
	return -1
}
