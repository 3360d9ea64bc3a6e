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
	n := 0
	for _, c := range columns {
		if c.spec >= 0 {
			n++
		}
	}
	return n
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
			if !slices.ContainsFunc(columns, func(o column) bool { return o.spec == l.Field }) {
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
	for k := i + 1; k <= i+stackLines; k++ {
		more, ok := r.headLine(columns, k, k-1, func(c *column, text string) { c.lines = append(slices.Clone(c.lines), text) })
		if !ok {
			break
		}
		columns, last = more, k
	}
	for k := i - 1; k >= i-stackLines; k-- {
		more, ok := r.headLine(columns, k, k+1, func(c *column, text string) { c.lines = append([]string{text}, c.lines...) })
		if !ok {
			break
		}
		columns = more
	}
	return columns, last
}

// headLine adds row k, which is next to row from, to the columns of a head. Beside captions of two lines those of one stand
// half way between them: rows that overlap may have captions of their own.
func (r Reader) headLine(columns []column, k, from int, put func(c *column, text string)) ([]column, bool) {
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
			if across(b, out[c].box) {
				under, several = c, several || under >= 0
			}
		}
		switch {
		case several || under >= 0 && !centred(b, out[under].box):
			// It stands over several columns, of which some have no captions of their own.
		case under >= 0:
			put(&out[under], o.TextOf(cell))
			out[under].box = out[under].box.Union(b)
		case half:
			out = append(out, column{box: b, spec: -1, unit: value.UnitSaid(o.TextOf(cell)), lines: []string{o.TextOf(cell)}})
		default:
			return nil, false
		}
	}
	slices.SortStableFunc(out, func(a, b column) int { return a.box[0] - b.box[0] })
	return out, true
}

// overSeveral says whether a caption is that of several columns, whose own stand on the row under it.
func overSeveral(caption doc.Box, row *layout.Row) bool {
	n := 0
	for _, cell := range row.Cells {
		if b := row.BoxOf(cell); across(caption, b) {
			if n++; n > 1 || !centred(caption, b) {
				return true
			}
		}
	}
	return false
}

// across says whether two boxes have a part of the width in common.
func across(a, b doc.Box) bool { return a[0] < b[2] && a[2] > b[0] }

// centred says whether the middle of one box lies within the width of the other.
func centred(a, b doc.Box) bool {
	x, y := (a[0]+a[2])/2, (b[0]+b[2])/2
	return x >= b[0] && x <= b[2] || y >= a[0] && y <= a[2]
}

// columnsOn gives the columns that one row heads.
func columnsOn(row *layout.Row, ms []page.LabelMatch) []column {
	taken := map[int]bool{}
	var out []column
	for _, cell := range row.Cells {
		if isTick(row, cell.From) && cell.To-cell.From == 1 {
			continue // the corner of a frame
		}
		starts := []int{cell.From} // two heads may stand so close that they are one cell
		for _, m := range ms {
			if m.At.From > cell.From && m.At.From < cell.To && !slices.Contains(starts, m.At.From) && slices.ContainsFunc(ms, func(o page.LabelMatch) bool { return o.At.From >= cell.From && o.At.To <= m.At.From }) {
				starts = append(starts, m.At.From)
			}
		}
		slices.Sort(starts)
		for k, from := range starts {
			to := cell.To
			if k+1 < len(starts) {
				to = starts[k+1]
			}
			at := layout.Span{From: from, To: to}
			c := column{box: row.BoxOf(at), spec: -1, unit: value.UnitSaid(row.TextOf(at)), lines: []string{row.TextOf(at)}}
			best := 0.0
			for _, m := range ms {
				if w := m.Weight(); m.At.From >= from && m.At.To <= to && !taken[m.Field] && w > best {
					best, c.spec = w, m.Field
				}
			}
			if c.spec >= 0 {
				taken[c.spec] = true
			}
			out = append(out, c)
		}
	}
	return out
}
