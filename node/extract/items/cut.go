package items

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// How the lines under the head of a table are divided between its items.

// cut finds the lines that carry an item's amount and divides the lines between
// them.
func (r *Reader) cut(h *head, lines []tableLine, g columnRoles) []item {
	anchors := r.anchors(lines, g)
	if len(anchors) == 0 {
		return nil
	}
	height := r.page.Layout.Heights[h.page]
	starts := []int{0}
	if eachOnOne(lines, anchors, g) {
		starts[0] = anchors[0] // what stands above speaks of all items
	}
	above := r.textAbove(lines[starts[0]:anchors[0]], lines[anchors[0]], g)
	for k := 1; k < len(anchors); k++ {
		starts = append(starts, r.divide(lines, starts[k-1], anchors[k-1], anchors[k], g, above))
	}
	var out []item
	for k, a := range anchors {
		end := lastLine(lines, a, height) + 1
		if k+1 < len(anchors) {
			end = starts[k+1]
		}
		out = append(out, item{lines: lines[starts[k]:end], anchor: a - starts[k]})
	}
	return out
}

// anchors gives the lines with an item's amount, and those that have the other
// figures of an item whose amount was not read.
func (r *Reader) anchors(lines []tableLine, g columnRoles) []int {
	var out []int
	for i, l := range lines {
		if r.hasAmount(l, g.total) {
			out = append(out, i)
		}
	}
	var lost []int
	counted := numbered(lines, out, g)
	for i, l := range lines {
		if r.hasAmount(l, g.total) {
			continue
		}
		k, _ := slices.BinarySearch(out, i)
		if counted && positioned(l, g.pos) && len(l.cells[g.text]) > 0 {
			lost = append(lost, i)
			continue
		}
		if !r.filled(l, g.quantity) || !r.filled(l, g.price) {
			continue
		}
		before := k > 0 && r.filledWithin(lines[max(out[k-1], i-maxItemLines):i], g.quantity)
		after := k < len(out) && r.filled(lines[out[k]], g.quantity)
		if (before || k == 0) && (after || k == len(out)) {
			lost = append(lost, i)
		}
	}
	out = append(out, lost...)
	slices.Sort(out)
	return out
}

// numbered says whether the position stands on the line of the amount and of the
// text, as far as lines with an amount are known: then each position begins an item.
func numbered(lines []tableLine, anchors []int, g columnRoles) bool {
	if g.pos < 0 || g.text < 0 || len(anchors) == 0 {
		return false
	}
	for _, a := range anchors {
		if !positioned(lines[a], g.pos) || len(lines[a].cells[g.text]) == 0 {
			return false
		}
	}
	return true
}

func (r *Reader) hasAmount(l tableLine, c int) bool {
	if c < 0 {
		return false
	}
	for _, p := range l.cells[c] {
		if a, ok := value.ParseMoney(p.Text, r.page.Hints); ok && (a.Decimals > 0 || !r.Decimals()) {
			return true
		}
	}
	return false
}

// Decimals says whether the document's amounts have decimals at all.
func (r *Reader) Decimals() bool { return r.page.Largest > 0 }

// filled says whether a line has a figure in column c.
func (r *Reader) filled(l tableLine, c int) bool {
	return c >= 0 && slices.ContainsFunc(l.cells[c], func(p layout.Piece) bool { _, ok := r.figure(p.Text); return ok })
}

// filledWhole leaves out figures within running text.
func (r *Reader) filledWhole(l tableLine, c int) bool {
	return c >= 0 && slices.ContainsFunc(l.cells[c], func(p layout.Piece) bool { _, ok := r.figure(p.Text); return ok && p.Whole() })
}

func (r *Reader) filledWithin(ls []tableLine, c int) bool {
	return slices.ContainsFunc(ls, func(l tableLine) bool { return r.filled(l, c) })
}

// lineGap gives how far line i stands below those before it, in pixels; the
// edge of a page counts as one line.
func lineGap(lines []tableLine, i, height int) int {
	if i == 0 || lines[i].row.Page != lines[i-1].row.Page {
		return height
	}
	return lines[i].row.Box[1] - lines[i-1].row.Box[3]
}

// eachOnOne says whether the items, of which there are several, have each their text beside their
// amount and nothing between them.
func eachOnOne(lines []tableLine, anchors []int, g columnRoles) bool {
	for k, a := range anchors {
		if a != anchors[0]+k || g.text < 0 || len(lines[a].cells[g.text]) == 0 {
			return false
		}
	}
	return len(anchors) > 2
}

// lastLine gives the last line of the last item.
func lastLine(lines []tableLine, anchor, height int) int {
	i := anchor
	for i+1 < len(lines) && lineGap(lines, i+1, height) < 4*height && lines[i+1].row.Page == lines[anchor].row.Page {
		i++
	}
	return i
}

// textAbove says whether the description of an item begins above its figures.
func (r *Reader) textAbove(above []tableLine, anchor tableLine, g columnRoles) bool {
	if g.text < 0 {
		return false
	}
	height := r.page.Layout.Heights[anchor.row.Page]
	for _, l := range above {
		if r.filled(l, g.quantity) || r.filled(l, g.price) || r.filled(l, g.rate) {
			return false
		}
		for _, p := range l.cells[g.text] {
			if value.HasLetters(p.Text, 3) && p.Row.BoxOf(p.At)[3] < anchor.row.Box[1]+height/3 {
				return true
			}
		}
	}
	return false
}

// besideLine is by which share of their height two lines overlap that stand beside each other.
const besideLine = 0.3

// maxItemLines bounds how far from its amount an item begins, in lines.
const maxItemLines = 40

// divide gives the first line of the item whose amount is on line b, when the one
// before has its amount on line a: not after the first figure that must be of the
// second, and where the gap is widest if text stands above the figures in this
// table; else it begins with that figure's line.
func (r *Reader) divide(lines []tableLine, start, a, b int, g columnRoles, above bool) int {
	limit := b
	start, a = max(start, b-maxItemLines), max(a, b-maxItemLines)
	for i := a + 1; i < b; i++ {
		if r.startsNext(lines[start:i], lines[i], g) {
			limit = i
			break
		}
	}
	if !above {
		for limit-1 > a && layout.Overlap(lines[limit-1].row.Box, lines[limit].row.Box) > besideLine && lines[limit-1].row.Box[1] > lines[a].row.Box[3] {
			limit-- // a line that stands beside it, but a little higher
		}
		return limit
	}
	best, most := limit, -1<<30
	for i := a + 1; i <= limit; i++ {
		if gap := lineGap(lines, i, r.page.Layout.Heights[lines[i].row.Page]); gap >= most {
			best, most = i, gap
		}
	}
	return best
}

// startsNext says whether a line has a figure in a column in which those before it
// have theirs already, so that it belongs to the next item.
func (r *Reader) startsNext(before []tableLine, l tableLine, g columnRoles) bool {
	for _, c := range []int{g.quantity, g.rate} {
		if r.filledWhole(l, c) && r.filledWithin(before, c) {
			return true
		}
	}
	return g.pos >= 0 && positioned(l, g.pos) && slices.ContainsFunc(before, func(b tableLine) bool { return positioned(b, g.pos) })
}

func positioned(l tableLine, c int) bool {
	return len(l.cells[c]) > 0 && isPosition(l.cells[c][0].Text)
}
