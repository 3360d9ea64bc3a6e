package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// stackLines is the maximum number of table header lines above and below the row being examined.
const stackLines = 3

// countMapped returns how many of columns are mapped to a column of the document type.
func countMapped(columns []column) int {
	return count(columns, func(c column) bool { return c.spec >= 0 })
}

// headerAt tries to read the row at index i as a table header. labels holds the expected column headings. It
// returns the columns from left to right, or nil if the row is not a header. The int is the index of the header's
// last row, since headings may span several lines.
func (r Reader) headerAt(labels *page.LabelIndex, i int) ([]column, int) {
	row := r.Page.Layout.Rows[i]
	if len(row.Text) > maxRowChars {
		return nil, i
	}
	columns := headerColumns(row, labels.InCells(row))
	if len(columns) < 2 && countMapped(columns) == 0 {
		return nil, i
	}
	columns, last := r.extendHeader(columns, i)
	mapByHeading := func(c *column, text string) {
		for _, l := range labels.Exact[value.Squash(text)] {
			if !hasColumn(columns, l.Field) {
				c.spec = l.Field
			}
		}
	}
	for k := range columns { // a heading may be broken across lines
		mapByHeading(&columns[k], strings.Join(columns[k].lines, " "))
	}
	for k := range columns { // or be below a shared heading, or above its unit
		lines := columns[k].lines
		for n := len(lines) - 1; n > 0; n-- {
			for from := 0; from+n <= len(lines) && columns[k].spec < 0; from++ {
				mapByHeading(&columns[k], strings.Join(lines[from:from+n], " "))
			}
		}
	}
	return columns, last
}

// extendHeader adds the header lines directly above and below row i to columns. It returns the new columns and the
// index of the header's last row.
func (r Reader) extendHeader(columns []column, i int) ([]column, int) {
	last := i
	for _, step := range []int{1, -1} {
		for k := i + step; value.Abs(k-i) <= stackLines; k += step {
			more, ok := r.mergeHeaderRow(columns, k, k-step)
			if !ok {
				break
			}
			columns, last = more, max(last, k)
		}
	}
	return columns, last
}

// mergeHeaderRow tries to extend a multi-line table header with the row at rowIndex. neighbour is the index of the
// adjacent row that is already in the header. It returns the updated columns, or false if the row is not part of
// the header.
//
// A row that overlaps its neighbour vertically may add new columns, because one-line headings are often centred
// between the lines of two-line headings.
func (r Reader) mergeHeaderRow(columns []column, rowIndex, neighbour int) ([]column, bool) {
	if rowIndex < 0 || rowIndex >= len(r.Page.Layout.Rows) || r.Page.Layout.Rows[rowIndex].Page != r.Page.Layout.Rows[neighbour].Page {
		return nil, false
	}
	o, edge := r.Page.Layout.Rows[rowIndex], r.Page.Layout.Rows[neighbour]
	h := r.Page.Layout.Heights[o.Page]
	gap := max(o.Box[1]-edge.Box[3], edge.Box[1]-o.Box[3])
	half := gap < -h/6
	if gap > h/2 || value.HasDigit(o.Text) || !half && (len(o.Cells) > len(columns) || rowIndex > neighbour && len(o.Cells) == len(columns)) {
		return nil, false
	}
	out := slices.Clone(columns)
	if half && rowIndex > neighbour {
		out = slices.DeleteFunc(out, func(c column) bool { return len(c.lines) < 2 && isGroupHeading(c.box, o) })
	}
	for _, cell := range o.Cells {
		if isCheckbox(o, cell.From) {
			continue // a frame corner misread as a checkbox
		}
		b := o.BoxOf(cell)
		under, several := -1, false
		for c := range out {
			if layout.InColumn(b, out[c].box) {
				under, several = c, several || under >= 0
			}
		}
		switch {
		case several || under >= 0 && !centred(b, out[under].box):
			// The cell spans several columns, some of which have no heading of their own.
		case under >= 0 && rowIndex > neighbour:
			out[under].box, out[under].lines = out[under].box.Union(b), append(slices.Clone(out[under].lines), o.TextOf(cell))
		case under >= 0:
			out[under].box, out[under].lines = out[under].box.Union(b), append([]string{o.TextOf(cell)}, out[under].lines...)
		case half:
			out = append(out, newColumn(line{o, cell}))
		default:
			return nil, false
		}
	}
	slices.SortStableFunc(out, func(a, b column) int { return a.box[0] - b.box[0] })
	return out, true
}

// isGroupHeading reports whether a table heading spans several columns that have their own headings below it.
// heading is the bounding box of the upper heading, and row is the row below it.
func isGroupHeading(heading doc.Box, row *layout.Row) bool {
	under := cellsUnder(row, heading)
	return len(under) > 1 || len(under) == 1 && !centred(heading, row.BoxOf(under[0]))
}

// cellsUnder returns the cells of row that overlap box horizontally.
func cellsUnder(row *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(row.Cells), func(c layout.Span) bool { return !layout.InColumn(row.BoxOf(c), box) })
}

// centred reports whether the horizontal centre of either box lies within the width of the other.
func centred(a, b doc.Box) bool {
	x, y := (a[0]+a[2])/2, (b[0]+b[2])/2
	return x >= b[0] && x <= b[2] || y >= a[0] && y <= a[2]
}

// headerColumns creates one table column for each heading in row. matches are the expected column labels that were
// found in row. Each column is mapped to the definition of its best-matching label. No two columns are mapped to
// the same definition.
func headerColumns(row *layout.Row, matches []page.LabelMatch) (out []column) {
	for _, at := range SplitHeadings(row, matches) {
		if isCheckbox(row, at.From) && at.To-at.From == 1 {
			continue // a frame corner misread as a checkbox
		}
		c, best := newColumn(line{row, at}), 0.0
		for _, m := range matches {
			if m.At.Within(at) && m.Weight() > best && !hasColumn(out, m.Field) {
				best, c.spec = m.Weight(), m.Field
			}
		}
		out = append(out, c)
	}
	return out
}

// SplitHeadings splits a table's header row into column headings, given the column labels found in it. Headings
// can be close enough to share a cell, so each label that follows another label in a cell starts a new heading.
func SplitHeadings(row *layout.Row, matches []page.LabelMatch) (out []layout.Span) {
	for _, cell := range row.Cells {
		from := cell.From
		for k := from + 1; k < cell.To; k++ {
			if slices.ContainsFunc(matches, func(m page.LabelMatch) bool { return m.At.From == k }) &&
				slices.ContainsFunc(matches, func(m page.LabelMatch) bool { return m.At.From >= cell.From && m.At.To <= k }) {
				out, from = append(out, layout.Span{From: from, To: k}), k
			}
		}
		out = append(out, layout.Span{From: from, To: cell.To})
	}
	return out
}

// hasColumn reports whether one of the printed columns is mapped to the column at specIndex of the table's
// definition.
func hasColumn(columns []column, specIndex int) bool {
	return slices.ContainsFunc(columns, func(c column) bool { return c.spec == specIndex })
}
