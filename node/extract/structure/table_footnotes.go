package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// isFootnote reports whether r, a printed row with one cell, is a note on the table instead of a part of the row above.
// Either r begins with a footnote mark, or a ruling across the table separates the rows and none encloses r.
func (f *frame) isFootnote(above, r Row) bool {
	if r.lines == nil || above.lines == nil || r.Page != above.Page || r.Page != f.page {
		return false
	}
	first := r.lines[0]
	if (first.beginsWithMark() || f.sheet.hasMarkBefore(first)) && r.firstColumn() == 0 && !slices.ContainsFunc(above.lines, line.beginsWithMark) { // not a bullet
		return true
	}
	hasRuling := func(from, to int) bool {
		return slices.ContainsFunc(f.sheet.across, func(b doc.Box) bool {
			return from < b[1] && b[1] < to && 2*b.W() > f.box.W() && b[0] < first.right() && b[2] > first.left()
		})
	}
	return !f.hasRuledRows && hasRuling(above.bottom(), r.top()-int(first[0].size/2)) &&
		!hasRuling(r.top(), r.bottom()+f.sheet.ems(1.5))
}

// beginsWithMark reports whether the first word of l is the mark of a footnote, or begins with one.
func (l line) beginsWithMark() bool {
	text := l[0].Text
	return len(l) > 1 && (l[0].Style&doc.StyleRaised != 0 || strings.TrimLeft(text, "*†‡") != text)
}

// hasMarkBefore reports whether a small, raised sign stands at the beginning of l. The sign may have formed a line of its own.
func (s *sheet) hasMarkBefore(l line) bool {
	const maxLength, maxSize, minRise = 2, 0.8, 0.2
	text := l[min(1, len(l)-1)]
	at, _ := slices.BinarySearchFunc(s.words, text.base-int(text.size), func(w *word, y int) int { return w.base - y })
	for _, w := range s.words[at:] {
		if w.base > text.base-int(minRise*text.size) {
			break
		}
		isAdjacent := w == l[0] || w.Box[2] <= l.left() && l.left()-w.Box[2] < int(text.size)
		if isAdjacent && w.Size > 0 && w.size < maxSize*text.size && len(w.Text) <= maxLength {
			return true
		}
	}
	return false
}
