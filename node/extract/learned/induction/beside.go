package induction

import (
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file describes the text outside a value's own cell that may change or continue the value.

// symbolsBeside returns a digest of the adjacent cells that hold only a unit, a currency or a debit mark, or 0.
func symbolsBeside(c *cell) (h hash) {
	const maxLength = 3
	cells := c.line.cells
	for _, i := range []int{c.index - 1, c.index + 1} {
		if i < 1 || i >= len(cells) { // the first cell names the line
			continue
		}
		t, text := cells[i].first(), textOf(cells[i].tokens)
		isSymbol := t.isWord() && t.key != calendar && !isPlaceholder(text) || isCurrencySign(t) || text == "%" ||
			(isDash(t) || text == "+") && -c.overlap(t.span) < 2*c.line.height
		if isSymbol && len(cells[i].tokens) == 1 && utf8.RuneCountInString(text) <= maxLength && !t.isIllegible() {
			h = h.with(i - c.index).mix(t.key)
		}
	}
	return h
}

// remarkAfter returns a digest of the words in the cell after c, or 0 if that cell is another value's label.
func remarkAfter(c *cell) hash {
	if c == last(c.line.cells) {
		return 0
	}
	next := c.line.cells[c.index+1]
	if slices.ContainsFunc(next.tokens, (*token).endsLabel) || isBlank(next.first()) || next.first().isIllegible() {
		return 0
	}
	return next.words
}

// paragraphAfter returns a digest of the line below a sentence, or 0 if that line cannot continue the text.
func paragraphAfter(tokens []*token) hash {
	const minWords = 3
	end := last(tokens)
	next := end.cell.below
	if end.text != "." || len(end.rest()) > 1 || countWords(tokens) < minWords || next == nil ||
		hasOwnLabel(next, tokens[0].cell) || countWords(next.tokens) < minWords {
		return 0
	}
	return next.words
}

// overprintsNextCell reports whether c is printed over the next cell, whose words may then include the end of c.
func overprintsNextCell(c *cell) bool {
	return c != last(c.line.cells) && c.overlap(c.line.cells[c.index+1].span) > 0
}

// followsLoneDash reports whether t is a number after a detached dash, which may be a minus or an empty cell.
func followsLoneDash(t *token) bool {
	return t.isNumber() && !t.isAttached() && t != t.line().tokens[0] && isDash(t.line().text.tokens[t.index-1])
}

// hasLeftColumn reports whether the number t is much further from its label, or nearer, than at all places. Without a
// heading, only its position shows that a number is in another column.
func hasLeftColumn(t *token, places []*place) bool {
	const maxShift = 6 // line heights
	label := labelOf(t)
	if len(label) == 0 || label[0].cell == t.cell || t.cell.Heading != 0 || t.isScanned() {
		return false
	}
	return !slices.ContainsFunc(places, func(p *place) bool {
		was, shift := labelOf(p.start()), t.right-p.start().right
		return len(was) == 0 || min(value.Abs(shift), value.Abs(shift-label[0].left+was[0].left)) <= maxShift*t.line().height
	})
}

// hasLargerWord reports whether a word of a text is much taller than both its first word and an ordinary line, as a
// stamp beside a value is.
func (r *reader) hasLargerWord(text []*token) bool {
	if len(text) < 2 {
		return false
	}
	height := func(t *token) int { return r.scale(t.line().page, r.boxes[t.index].H()) }
	lines := filter(r.page.lines, func(l *line) bool { return l.page == text[0].line().page })
	usual := max(height(text[0]), slices.MinFunc(lines, func(a, b *line) int { return a.height - b.height }).height)
	return slices.ContainsFunc(text, func(t *token) bool { return t.isWord() && 2*height(t) > 3*usual })
}
