package structure

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// mergeRuledCells finds the labels of a ruled table whose cell extends over several rows, and moves each to the first
// of these rows.
func (s *sheet) mergeRuledCells(g *grid) {
	if !g.isRuled || !g.hasRuledRows {
		return
	}
	box := line(slices.Concat(g.lines...)).box()
	edges := slices.Concat(cuts{box[0]}, g.cuts, cuts{box[2]})
	levels := []int{box[1] - s.ems(2)} // row i is at levels[i+1]
	for _, r := range g.rows {
		levels = append(levels, centreY(r.words().box()))
	}
	levels = append(levels, box[3]+s.ems(2))
	for k := range len(g.cuts) + 1 {
		inset := (edges[k+1] - edges[k]) / 4
		var borders []int // the rows that have a ruling above them in this column
		for i := range len(g.rows) + 1 {
			if slices.ContainsFunc(s.across, doc.Box{edges[k] + inset, levels[i], edges[k+1] - inset, levels[i+1]}.Overlaps) {
				borders = append(borders, i)
			}
		}
		for n := 1; n < len(borders); n++ {
			g.mergeCell(k, borders[n-1], borders[n])
		}
	}
}

// mergeCell merges the rows [from, to) of column k if they hold a single label, and all have other cells.
func (g *grid) mergeCell(k, from, to int) {
	rows := g.rows[from:to]
	filled := filter(rows, func(r row) bool { return len(r[k]) > 0 })
	if len(rows) < 2 || len(filled) != 1 || filled[0].countFilled() < 2 {
		return
	}
	label := filled[0][k]
	if k > 0 && label[0].isFigure() || !value.HasAlnum(label[0].text()) {
		return
	}
	if g.mergedRows == nil {
		g.mergedRows = map[*word]int{}
	}
	filled[0][k] = nil
	rows[0][k], g.mergedRows[label[0][0]] = label, len(rows)
}

// readCell returns the cell of g in column k of r, with its extent.
func (s *sheet) readCell(g *grid, r row, k int) Cell {
	c := s.newCell(r[k], cellFormat{})
	if n := g.countSpanned(r, k); n > 0 {
		c.Columns = n + 1
	}
	if len(r[k]) > 0 {
		c.Rows = g.mergedRows[r[k][0][0]]
	}
	return c
}
