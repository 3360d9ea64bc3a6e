package items

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// splitIntoItems finds the lines that carry an item's amount and assigns the remaining lines to those items.
func (r *Reader) splitIntoItems(lines []tableLine, g columnRoles) []item {
	anchors := r.findAnchorLines(lines, g)
	if len(anchors) == 0 {
		return nil
	}
	starts := []int{0}
	last := anchors[len(anchors)-1]
	if len(anchors) > 2 && last-anchors[0] < len(anchors) && !slices.ContainsFunc(anchors, func(a int) bool { return len(lines[a].piecesIn(g.text)) == 0 }) {
		starts[0] = anchors[0] // every item has one line, so the text above applies to all
	}
	above := r.descriptionStartsAbove(lines[starts[0]:anchors[0]], lines[anchors[0]], g)
	for k := 1; k < len(anchors); k++ {
		starts = append(starts, r.findItemStart(lines, starts[k-1], anchors[k-1], anchors[k], g, above))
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

// findAnchorLines returns the index of each item's main line: lines with an amount, and lines with the other
// figures of an item whose amount was not read. If all lines with an amount have a position number and a text, any
// line with both also qualifies.
func (r *Reader) findAnchorLines(lines []tableLine, g columnRoles) []int {
	var out, lost []int
	begins := func(i int) bool { return hasPositionNumber(g.pos, lines[i]) && len(lines[i].piecesIn(g.text)) > 0 }
	for i, l := range lines {
		if r.hasAmount(l, g.total) {
			out = append(out, i)
		}
	}
	numbered := len(out) > 0 && count(out, begins) == len(out)
	for i, l := range lines {
		k, found := slices.BinarySearch(out, i)
		if !found && (numbered && begins(i) || r.hasFigureIn(g.quantity, l) && r.hasFigureIn(g.price, l) &&
			(k == 0 || r.hasFigureIn(g.quantity, lines[max(out[k-1], i-maxItemLines):i]...)) && (k == len(out) || r.hasFigureIn(g.quantity, lines[out[k]]))) {
			lost = append(lost, i)
		}
	}
	return slices.Sorted(slices.Values(append(out, lost...)))
}

// hasAmount reports whether l has an amount in column c. The amount must have decimals if any amount in the
// document does.
func (r *Reader) hasAmount(l tableLine, c int) bool {
	return l.anyPiece(c, func(p layout.Piece) bool {
		a, ok := value.ParseMoney(p.Text, r.page.Hints)
		return ok && (a.Decimals > 0 || r.page.Largest == 0)
	})
}

// hasFigureIn reports whether any of lines has a figure in column c.
func (r *Reader) hasFigureIn(c int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool {
		return l.anyPiece(c, func(p layout.Piece) bool { return r.parseFigure(p.Text) != nil })
	})
}

// lineGap returns the vertical gap above line i, in pixels. A page break counts as one line height.
func (r *Reader) lineGap(lines []tableLine, i int) int {
	if i == 0 || lines[i].row.Page != lines[i-1].row.Page {
		return r.page.Layout.Heights[lines[i].row.Page]
	}
	return lines[i].row.Box[1] - lines[i-1].row.Box[3]
}

// descriptionStartsAbove reports whether an item's description begins in the lines above its figures.
func (r *Reader) descriptionStartsAbove(above []tableLine, anchor tableLine, g columnRoles) bool {
	height := r.page.Layout.Heights[anchor.row.Page]
	for _, l := range above {
		if r.hasFigureIn(g.quantity, l) || r.hasFigureIn(g.price, l) || r.hasFigureIn(g.rate, l) {
			return false
		}
		if l.anyPiece(g.text, func(p layout.Piece) bool {
			return value.HasLetters(p.Text, 3) && p.Row.BoxOf(p.At)[3] < anchor.row.Box[1]+height/3
		}) {
			return true
		}
	}
	return false
}

// maxItemLines is the maximum number of lines from the start of an item to its amount.
const maxItemLines = 40

// findItemStart returns the first line of the item whose amount is on line b, given the previous item, which
// begins at start and has its amount on line a. Normally that is the first line with a figure that must belong to
// the new item. If descriptions start above the figures (above), it is the line after the widest gap up to that
// point.
func (r *Reader) findItemStart(lines []tableLine, start, a, b int, g columnRoles, above bool) int {
	start, a = max(start, b-maxItemLines), max(a, b-maxItemLines)
	limit := a + 1
	for limit < b && !r.startsNextItem(lines[start:limit], lines[limit], g) {
		limit++
	}
	if !above {
		for limit-1 > a && layout.Overlap(lines[limit-1].row.Box, lines[limit].row.Box) > minOverlap && lines[limit-1].row.Box[1] > lines[a].row.Box[3] {
			limit-- // a line beside it that sits slightly higher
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

// startsNextItem reports whether l has a quantity, tax rate or position number although the lines before already
// have one, so that l belongs to the next item.
func (r *Reader) startsNextItem(before []tableLine, l tableLine, g columnRoles) bool {
	for _, c := range []int{g.quantity, g.rate} {
		if l.anyPiece(c, func(p layout.Piece) bool { return p.Whole() && r.parseFigure(p.Text) != nil }) && r.hasFigureIn(c, before...) { // not within running text
			return true
		}
	}
	return hasPositionNumber(g.pos, l) && hasPositionNumber(g.pos, before...)
}

// hasPositionNumber reports whether column c of any of lines starts with a position number.
func hasPositionNumber(c int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool { return len(l.piecesIn(c)) > 0 && isPosition(l.piecesIn(c)[0].Text) })
}
