package items

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// How the lines under the head of a table are divided between its items.

// cut finds the lines that carry an item's amount and divides the lines between
// them.
func (r *Reader) cut(lines []tableLine, g columnRoles) []item {
	anchors := r.anchors(lines, g)
	if len(anchors) == 0 {
		return nil
	}
	starts := []int{0}
	last := anchors[len(anchors)-1]
	if len(anchors) > 2 && last-anchors[0] < len(anchors) && !slices.ContainsFunc(anchors, func(a int) bool { return len(lines[a].in(g.text)) == 0 }) {
		starts[0] = anchors[0] // each has one line, so that what stands above speaks of all
	}
	above := r.textAbove(lines[starts[0]:anchors[0]], lines[anchors[0]], g)
	for k := 1; k < len(anchors); k++ {
		starts = append(starts, r.divide(lines, starts[k-1], anchors[k-1], anchors[k], g, above))
	}
	for last+1 < len(lines) && lines[last+1].row.Page == lines[last].row.Page && r.lineGap(lines, last+1) < 4*r.page.Layout.Heights[lines[last].row.Page] {
		last++
	}
	starts = append(starts, last+1)
	var out []item
	for k, a := range anchors {
		out = append(out, item{lines: lines[starts[k]:starts[k+1]], anchor: a - starts[k]})
	}
	return out
}

// anchors gives the lines with an item's amount, and those that have the other
// figures of an item whose amount was not read. Where all lines with an amount have a position and a text, each such line is one.
func (r *Reader) anchors(lines []tableLine, g columnRoles) []int {
	var out, lost []int
	begins := func(i int) bool { return positioned(g.pos, lines[i]) && len(lines[i].in(g.text)) > 0 }
	for i, l := range lines {
		if r.hasAmount(l, g.total) {
			out = append(out, i)
		}
	}
	numbered := len(out) > 0 && count(out, begins) == len(out)
	for i, l := range lines {
		k, found := slices.BinarySearch(out, i)
		if !found && (numbered && begins(i) || r.filled(g.quantity, l) && r.filled(g.price, l) &&
			(k == 0 || r.filled(g.quantity, lines[max(out[k-1], i-maxItemLines):i]...)) && (k == len(out) || r.filled(g.quantity, lines[out[k]]))) {
			lost = append(lost, i)
		}
	}
	return slices.Sorted(slices.Values(append(out, lost...)))
}

// hasAmount says whether a line has an amount in column c: with decimals, where any amounts of the document have them.
func (r *Reader) hasAmount(l tableLine, c int) bool {
	return l.has(c, func(p layout.Piece) bool {
		a, ok := value.ParseMoney(p.Text, r.page.Hints)
		return ok && (a.Decimals > 0 || r.page.Largest == 0)
	})
}

// filled says whether one of some lines has a figure in column c.
func (r *Reader) filled(c int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool {
		return l.has(c, func(p layout.Piece) bool { return r.figure(p.Text) != nil })
	})
}

// lineGap gives how far line i stands below those before it, in pixels; the
// edge of a page counts as one line.
func (r *Reader) lineGap(lines []tableLine, i int) int {
	if i == 0 || lines[i].row.Page != lines[i-1].row.Page {
		return r.page.Layout.Heights[lines[i].row.Page]
	}
	return lines[i].row.Box[1] - lines[i-1].row.Box[3]
}

// textAbove says whether the description of an item begins above its figures.
func (r *Reader) textAbove(above []tableLine, anchor tableLine, g columnRoles) bool {
	height := r.page.Layout.Heights[anchor.row.Page]
	for _, l := range above {
		if r.filled(g.quantity, l) || r.filled(g.price, l) || r.filled(g.rate, l) {
			return false
		}
		if l.has(g.text, func(p layout.Piece) bool {
			return value.HasLetters(p.Text, 3) && p.Row.BoxOf(p.At)[3] < anchor.row.Box[1]+height/3
		}) {
			return true
		}
	}
	return false
}

// maxItemLines bounds how far from its amount an item begins, in lines.
const maxItemLines = 40

// divide gives the first line of the item whose amount is on line b, when the one
// before has its amount on line a: not after the first figure that must be of the
// second, and where the gap is widest if text stands above the figures in this
// table; else it begins with that figure's line.
func (r *Reader) divide(lines []tableLine, start, a, b int, g columnRoles, above bool) int {
	start, a = max(start, b-maxItemLines), max(a, b-maxItemLines)
	limit := a + 1
	for limit < b && !r.startsNext(lines[start:limit], lines[limit], g) {
		limit++
	}
	if !above {
		for limit-1 > a && layout.Overlap(lines[limit-1].row.Box, lines[limit].row.Box) > overlapping && lines[limit-1].row.Box[1] > lines[a].row.Box[3] {
			limit-- // a line that stands beside it, but a little higher
		}
		return limit
	}
	best, most := limit, -1<<30
	for i := a + 1; i <= limit; i++ {
		if gap := r.lineGap(lines, i); gap >= most {
			best, most = i, gap
		}
	}
	return best
}

// startsNext says whether a line has a figure in a column in which those before it
// have theirs already, so that it belongs to the next item.
func (r *Reader) startsNext(before []tableLine, l tableLine, g columnRoles) bool {
	for _, c := range []int{g.quantity, g.rate} {
		if l.has(c, func(p layout.Piece) bool { return p.Whole() && r.figure(p.Text) != nil }) && r.filled(c, before...) { // not within running text
			return true
		}
	}
	return positioned(g.pos, l) && positioned(g.pos, before...)
}

// positioned says whether one of some lines begins column c with a position.
func positioned(c int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool { return len(l.in(c)) > 0 && isPosition(l.in(c)[0].Text) })
}
