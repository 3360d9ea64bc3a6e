package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// stackLines is how many lines a head has above and below the one that is looked at.
const stackLines = 3

func named(columns []column) int {
	return count(columns, func(c column) bool { return c.spec >= 0 })
}

// headAt gives the columns that a row heads, left to right, and the last row of the head: captions may take several lines.
func (r Reader) headAt(x *page.LabelIndex, i int) ([]column, int) {
	row := r.Page.Layout.Rows[i]
	if len(row.Text) > mostHeight {
		return nil, i
	}
	columns := columnsOn(row, x.InCells(row))
	if len(columns) < 2 && named(columns) == 0 {
		return nil, i
	}
	columns, last := r.stack(columns, i)
	name := func(c *column, text string) {
		for _, l := range x.Exact[value.Squash(text)] {
			if !hasColumn(columns, l.Field) {
				c.spec = l.Field
			}
		}
	}
	for k := range columns { // a caption may be broken over the lines
		name(&columns[k], strings.Join(columns[k].lines, " "))
	}
	for k := range columns { // or stand under one that several columns have in common, or over its unit
		lines := columns[k].lines
		for n := len(lines) - 1; n > 0; n-- {
			for from := 0; from+n <= len(lines) && columns[k].spec < 0; from++ {
				name(&columns[k], strings.Join(lines[from:from+n], " "))
			}
		}
	}
	return columns, last
}

// stack adds to the columns of a row what stands in the lines right above and below it, and gives the last line that
// belongs to the head.
func (r Reader) stack(columns []column, i int) ([]column, int) {
	last := i
	for _, step := range []int{1, -1} {
		for k := i + step; value.Abs(k-i) <= stackLines; k += step {
			more, ok := r.headLine(columns, k, k-step)
			if !ok {
				break
			}
			columns, last = more, max(last, k)
		}
	}
	return columns, last
}

// headLine adds row k, which is next to row from, to the columns of a head. Beside captions of two lines those of one stand
// half way between them: rows that overlap may have captions of their own.
func (r Reader) headLine(columns []column, k, from int) ([]column, bool) {
	if k < 0 || k >= len(r.Page.Layout.Rows) || r.Page.Layout.Rows[k].Page != r.Page.Layout.Rows[from].Page {
		return nil, false
	}
	o, edge := r.Page.Layout.Rows[k], r.Page.Layout.Rows[from]
	h := r.Page.Layout.Heights[o.Page]
	gap := max(o.Box[1]-edge.Box[3], edge.Box[1]-o.Box[3])
	half := gap < -h/6
	if gap > h/2 || value.HasDigit(o.Text) || !half && (len(o.Cells) > len(columns) || k > from && len(o.Cells) == len(columns)) {
		return nil, false
	}
	out := slices.Clone(columns)
	if half && k > from {
		out = slices.DeleteFunc(out, func(c column) bool { return len(c.lines) < 2 && overSeveral(c.box, o) })
	}
	for _, cell := range o.Cells {
		if isTick(o, cell.From) {
			continue // the corner of a frame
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
			// It stands over several columns, of which some have no captions of their own.
		case under >= 0 && k > from:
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

// overSeveral says whether a caption is that of several columns, whose own stand on the row under it.
func overSeveral(caption doc.Box, row *layout.Row) bool {
	under := cellsUnder(row, caption)
	return len(under) > 1 || len(under) == 1 && !centred(caption, row.BoxOf(under[0]))
}

// cellsUnder gives the cells of a row that have a part of their width in common with a box.
func cellsUnder(row *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(row.Cells), func(c layout.Span) bool { return !layout.InColumn(row.BoxOf(c), box) })
}

// centred says whether the middle of one box lies within the width of the other.
func centred(a, b doc.Box) bool {
	x, y := (a[0]+a[2])/2, (b[0]+b[2])/2
	return x >= b[0] && x <= b[2] || y >= a[0] && y <= a[2]
}

// columnsOn gives the columns that one row heads.
func columnsOn(row *layout.Row, ms []page.LabelMatch) (out []column) {
	for _, at := range Heads(row, ms) {
		if isTick(row, at.From) && at.To-at.From == 1 {
			continue // the corner of a frame
		}
		c, best := newColumn(line{row, at}), 0.0
		for _, m := range ms {
			if m.At.Within(at) && m.Weight() > best && !hasColumn(out, m.Field) {
				best, c.spec = m.Weight(), m.Field
			}
		}
		out = append(out, c)
	}
	return out
}

// Heads cuts a row with some labels into the heads of its columns. Two may stand so close that they are one cell: there each
// label behind another one begins a head.
func Heads(row *layout.Row, ms []page.LabelMatch) (out []layout.Span) {
	for _, cell := range row.Cells {
		from := cell.From
		for k := from + 1; k < cell.To; k++ {
			if slices.ContainsFunc(ms, func(m page.LabelMatch) bool { return m.At.From == k }) &&
				slices.ContainsFunc(ms, func(m page.LabelMatch) bool { return m.At.From >= cell.From && m.At.To <= k }) {
				out, from = append(out, layout.Span{From: from, To: k}), k
			}
		}
		out = append(out, layout.Span{From: from, To: cell.To})
	}
	return out
}

// hasColumn says whether one of some columns is column k of the type.
func hasColumn(columns []column, k int) bool {
	return slices.ContainsFunc(columns, func(c column) bool { return c.spec == k })
}
