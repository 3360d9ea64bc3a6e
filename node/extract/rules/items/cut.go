package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

// splitIntoItems groups the lines of a table body into line items. It finds the lines that carry an item's amount
// and assigns the remaining lines to those items.
func (r *Reader) splitIntoItems(lines []tableLine, roles columnRoles) []item {
	anchors := r.findAnchorLines(lines, roles)
	if len(anchors) == 0 {
		return nil
	}
	starts := []int{0}
	last := anchors[len(anchors)-1]
	if len(anchors) > 2 && last-anchors[0] < len(anchors) && !slices.ContainsFunc(anchors, func(a int) bool { return len(lines[a].piecesIn(roles.text)) == 0 }) {
		starts[0] = anchors[0] // every item has one line, so the text above applies to all
	}
	above := r.descriptionStartsAbove(lines[starts[0]:anchors[0]], lines[anchors[0]], roles)
	for k := 1; k < len(anchors); k++ {
		starts = append(starts, r.findItemStart(lines, starts[k-1], anchors[k-1], anchors[k], roles, above))
	}
	for last+1 < len(lines) && lines[last+1].row.Page == lines[last].row.Page && lines[last+1].isOutside == lines[last].isOutside &&
		r.lineGap(lines, last+1) < 4*r.page.Layout.Heights[lines[last].row.Page] {
		last++
	}
	starts, rival := r.alignItems(lines[:last+1], anchors, starts, roles)
	starts = append(starts, last+1)
	var out []item
	for k, a := range anchors {
		out = append(out, item{lines: lines[starts[k]:starts[k+1]], anchor: a - starts[k]})
		if rival != nil {
			out[k].isAmbiguous = rival[k] > starts[k] || k+1 < len(rival) && rival[k+1] < starts[k+1] || k == 0 && rival[0] < starts[0]
		}
	}
	return out
}

// findAnchorLines returns the index in lines of each line item's main line. roles identifies the table's columns.
// The main line is normally the one with the item's amount. If the amount was not read, a line with a quantity and
// a price qualifies. In a table whose items are all numbered, so does a line with an item number and a text.
// An item that is free of charge may have only a text and a quantity.
func (r *Reader) findAnchorLines(lines []tableLine, roles columnRoles) []int {
	var out, withoutAmount []int
	begins := func(i int) bool {
		return hasPositionNumber(roles.pos, lines[i]) && lines[i].hasText(roles)
	}
	for i, l := range lines {
		if r.hasAmount(l, roles.total) {
			out = append(out, i)
		}
	}
	numbered := len(out) > 0 && count(out, begins) == len(out)
	isCounted := func(i int) bool {
		return lines[i].anyPiece(roles.quantity, func(p layout.Piece) bool { return p.IsWholeCell() && r.parseFigure(p.Text) != nil }) &&
			lines[i].anyPiece(roles.text, func(p layout.Piece) bool { return value.HasLetters(p.Text, 3) && !keyThenValue.MatchString(p.Text) })
	}
	counted := len(out) > 0 && count(out, isCounted) == len(out) && roles.pos < 0
	for i, l := range lines {
		k, found := slices.BinarySearch(out, i)
		if !found && (numbered && begins(i) || counted && isCounted(i) || r.hasFigureIn(roles.quantity, l) && r.hasFigureIn(roles.price, l) &&
			(k == 0 || r.hasFigureIn(roles.quantity, lines[max(out[k-1], i-maxItemLines):i]...)) && (k == len(out) || r.hasFigureIn(roles.quantity, lines[out[k]]))) {
			withoutAmount = append(withoutAmount, i)
		}
	}
	return slices.Sorted(slices.Values(append(out, withoutAmount...)))
}

// hasText reports whether l has anything in the column of the descriptions, or a text that runs into that column.
func (l tableLine) hasText(roles columnRoles) bool {
	return len(l.piecesIn(roles.text)) > 0 || roles.text > 0 && roles.text-1 != roles.pos && l.anyPiece(roles.text-1, func(p layout.Piece) bool {
		return p.At.To-p.At.From > 2 && value.HasLetters(p.Text, 2*minTextLetters)
	})
}

// hasAmount reports whether the table line l has an amount in the column at index col. A whole number counts only
// with a currency, or if the column or the document has no amounts with decimals.
func (r *Reader) hasAmount(l tableLine, col int) bool {
	return l.anyPiece(col, func(p layout.Piece) bool {
		a := r.amounts.Get(p.Text, func(s string) *value.Amount {
			if a, ok := value.ParseMoney(s, r.page.Hints); ok {
				return &a
			}
			return nil
		})
		return a != nil && (a.Decimals > 0 || r.page.Largest == 0 || a.Currency != "" && p.IsWholeCell() || col == l.wholeAmounts && p.IsWholeCell())
	})
}

// hasFigureIn reports whether any of the table lines has a number in the column at index col.
func (r *Reader) hasFigureIn(col int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool {
		return l.anyPiece(col, func(p layout.Piece) bool { return r.parseFigure(p.Text) != nil })
	})
}

// lineGap returns the vertical gap above line i, in pixels. A page break counts as one line height.
func (r *Reader) lineGap(lines []tableLine, i int) int {
	if i == 0 || lines[i].row.Page != lines[i-1].row.Page {
		return r.page.Layout.Heights[lines[i].row.Page]
	}
	return lines[i].row.Box[1] - lines[i-1].row.Box[3]
}

// descriptionStartsAbove reports whether a line item's description begins above the line with its figures.
// amountLine is the line with the figures, and above holds the lines before it. roles identifies the table's
// columns.
func (r *Reader) descriptionStartsAbove(above []tableLine, amountLine tableLine, roles columnRoles) bool {
	height := r.page.Layout.Heights[amountLine.row.Page]
	for _, l := range above {
		if r.hasFigureIn(roles.quantity, l) || r.hasFigureIn(roles.price, l) || r.hasFigureIn(roles.rate, l) {
			return false
		}
		if l.anyPiece(roles.text, func(p layout.Piece) bool {
			return value.HasLetters(p.Text, 3) && p.Row.BoxOf(p.At)[3] < amountLine.row.Box[1]+height/3
		}) {
			return true
		}
	}
	return false
}

// minOverlap is the vertical overlap, relative to the smaller row, at which two rows are one line.
const minOverlap = 0.3

// maxItemLines is the maximum number of lines from the start of an item to its amount.
const maxItemLines = 40

// findItemStart finds the boundary between two multi-line items of a table. It returns the index in lines at which
// the second item begins. The first item begins at prevStart and has its amount at prevAmountLine. The second item
// has its amount at amountLine.
//
// Normally the second item begins at the first line with a figure that cannot belong to the first item. Set
// textAbove if descriptions start above their figures. The item then begins after the widest vertical gap up to
// that line. Without textAbove, it begins there only if the text in between is set as closely as wrapped text.
func (r *Reader) findItemStart(lines []tableLine, prevStart, prevAmountLine, amountLine int, roles columnRoles, textAbove bool) int {
	prevStart, prevAmountLine = max(prevStart, amountLine-maxItemLines), max(prevAmountLine, amountLine-maxItemLines)
	if start, ok := r.findSeparation(lines, prevAmountLine, amountLine, roles, textAbove); ok {
		return start
	}
	limit := prevAmountLine + 1
	for limit < amountLine && !r.startsNextItem(lines[prevStart:limit], lines[limit], roles) {
		limit++
	}
	if limit == amountLine && limit-1 > prevAmountLine && !lines[limit].hasText(roles) && lines[limit-1].hasText(roles) &&
		(textAbove || lines[prevAmountLine].hasText(roles)) {
		limit-- // the item needs a description
	}
	if !textAbove {
		for limit-1 > prevAmountLine && layout.Overlap(lines[limit-1].row.Box, lines[limit].row.Box) > minOverlap && lines[limit-1].row.Box[1] > lines[prevAmountLine].row.Box[3] {
			limit-- // a line beside it that sits slightly higher
		}
	}
	widest, maxGap := limit, -1<<30
	for i := prevAmountLine + 1; i <= limit; i++ {
		if gap := r.lineGap(lines, i); gap >= maxGap {
			widest, maxGap = i, gap
		}
	}
	height := r.page.Layout.Heights[lines[limit].row.Page]
	if textAbove {
		for i := widest; i > prevAmountLine && !isClearlyWider(maxGap, r.lineGap(lines, i), height); i-- {
			if !lines[i].continuesSentence(roles) { // the spacing is even, so the text decides
				return i
			}
		}
		return widest
	}
	pitch := func(i int) int { return lines[i].row.Box[1] - lines[i-1].row.Box[1] } // descenders make gaps vary
	isWrapped := lines[prevAmountLine].row.Page == lines[limit].row.Page
	for i := widest; i < limit; i++ {
		isWrapped = isWrapped && lines[i].hasText(roles) && len(lines[i].row.Cells) == 1 &&
			r.lineGap(lines, i+1) < height*2/3 &&
			(isClearlyWider(maxGap, r.lineGap(lines, i+1), height) || isClearlyWider(pitch(widest), pitch(i+1), height))
	}
	if isWrapped {
		return widest
	}
	return limit
}

// isClearlyWider reports whether gap exceeds other by more than lines of the given height vary.
func isClearlyWider(gap, other, height int) bool { return gap > other+height/3 }

// continuesSentence reports whether the description in l begins in lower case.
func (l tableLine) continuesSentence(roles columnRoles) bool {
	text := l.piecesIn(roles.text)
	return len(text) > 0 && beginsInLowerCase(text[0].Text)
}

// beginsInLowerCase reports whether the first word of s has lower-case letters, and no capitals or digits.
func beginsInLowerCase(s string) bool {
	word, _, _ := strings.Cut(s, " ")
	return word == strings.ToLower(word) && word != strings.ToUpper(word) && !value.HasDigit(word)
}

// findSeparation returns the only line after prevAmountLine, up to amountLine, that a ruling line or the file divides from
// the line above. It returns false if there is no such line, or if the item that begins there would have no text. Unless
// textAbove is set, text above an amount line with text of its own must continue below it, as it does around centred
// figures. Otherwise the ruling line may merely underline the item above.
func (r *Reader) findSeparation(lines []tableLine, prevAmountLine, amountLine int, roles columnRoles, textAbove bool) (int, bool) {
	isSeparated := func(l tableLine) bool { return l.isSeparated }
	between := lines[prevAmountLine+1 : amountLine+1]
	k := slices.IndexFunc(between, isSeparated)
	if count(between, isSeparated) != 1 || !slices.ContainsFunc(between[k:], func(l tableLine) bool { return l.hasText(roles) }) {
		return 0, false
	}
	continues := amountLine+1 < len(lines) && !lines[amountLine+1].isSeparated && !r.hasAmount(lines[amountLine+1], roles.total)
	return prevAmountLine + 1 + k, k == len(between)-1 || textAbove || continues || !lines[amountLine].hasText(roles)
}

// startsNextItem reports whether the table line l begins a new line item. before holds the lines of the current
// item. The result is true if l has a second quantity, tax rate or item number, since an item has only one of
// each.
func (r *Reader) startsNextItem(before []tableLine, l tableLine, roles columnRoles) bool {
	for _, c := range []int{roles.quantity, roles.rate} {
		if l.anyPiece(c, func(p layout.Piece) bool { return p.IsWholeCell() && r.parseFigure(p.Text) != nil }) && r.hasFigureIn(c, before...) { // not within running text
			return true
		}
	}
	return hasPositionNumber(roles.pos, l) && hasPositionNumber(roles.pos, before...)
}

// hasPositionNumber reports whether the column at index col of any of the table lines starts with a line item
// number such as "1" or "2.1".
func hasPositionNumber(col int, lines ...tableLine) bool {
	return slices.ContainsFunc(lines, func(l tableLine) bool { return len(l.piecesIn(col)) > 0 && grid.IsPosition(l.piecesIn(col)[0].Text) })
}
