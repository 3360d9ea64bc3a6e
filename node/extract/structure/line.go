package structure

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// line holds words that stand side by side, from left to right.
type line []*word

// groupLines returns the lines of words, from top to bottom.
func groupLines(words []*word) (lines []line) {
	words = slices.Clone(words)
	slices.SortStableFunc(words, func(a, b *word) int { return a.base - b.base })
	for from, sum, i := 0, 0, 0; i < len(words); i++ {
		sum += words[i].base
		if next := i + 1; next == len(words) || float64(words[next].base-sum/(next-from)) > 0.5*min(words[from].size, words[next].size) {
			lines, from, sum = append(lines, separateOverlaps(words[from:next:next])...), next, 0
		}
	}
	return lines
}

// separateOverlaps returns words as one line, or as two if some stand above others.
func separateOverlaps(words []*word) []line {
	l := line(words)
	slices.SortStableFunc(l, func(a, b *word) int { return a.Box[0] - b.Box[0] })
	for i := 1; i < len(l); i++ {
		if a, b := l[i-1], l[i]; a.base != b.base && a.Line != b.Line && 2*(a.Box[2]-b.Box[0]) > min(a.Box.W(), b.Box.W()) {
			isUpper := func(w *word) bool { return 2*w.base < a.base+b.base }
			upper := filter(l, isUpper)
			return []line{upper, slices.DeleteFunc(l, isUpper)}
		}
	}
	return []line{l}
}

func (l line) box() (b doc.Box) {
	for _, w := range l {
		b = b.Union(w.Box)
	}
	return b
}

func (l line) left() int  { return l[0].Box[0] }
func (l line) right() int { return l[len(l)-1].Box[2] }
func (l line) base() int  { return l[len(l)/2].base }

func (l line) text() string {
	texts := make([]string, len(l))
	for i, w := range l {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}

func (l line) tokens() []layout.Token {
	tokens := make([]layout.Token, len(l))
	for i, w := range l {
		tokens[i] = layout.Token{Text: w.Text, Box: w.Box}
	}
	return tokens
}

// parts divides l at the gaps that are wider than gap pixels, or than a space in larger type.
func (l line) parts(gap float64) (parts []line) {
	gap = max(gap, l.stretchedSpace())
	for _, part := range split(l, func(a, b *word) bool { return float64(b.Box[0]-a.Box[2]) > max(gap, 0.6*min(a.size, b.size)) }) {
		parts = append(parts, part)
	}
	return parts
}

// stretchedSpace returns the widest space of l if l looks like justified text, whose spaces are all alike, and otherwise 0.
func (l line) stretchedSpace() float64 {
	const minWords, maxSpace = 4, 2.5
	if len(l) < minWords || 2*count(l, func(w *word) bool { return startsLowerCase(w.Text) }) <= len(l) {
		return 0
	}
	least, most := math.MaxInt, 0
	for i := 1; i < len(l); i++ {
		gap := l[i].Box[0] - l[i-1].Box[2]
		least, most = min(least, gap), max(most, gap)
	}
	if float64(most) > maxSpace*l[0].size || 2*most > 3*least {
		return 0
	}
	return float64(most)
}

// isFigure reports whether l is a number, amount or date, with a short unit at most.
func (l line) isFigure() bool {
	digits, letters := 0, 0
	for _, w := range l {
		d, n := value.Counts(w.Text)
		digits, letters = digits+d, letters+n
	}
	return digits > 0 && letters <= 3
}

// isLabelEnd reports whether w ends a label.
func isLabelEnd(w *word) bool {
	return strings.HasSuffix(w.Text, ":") || strings.HasSuffix(w.Text, "：")
}

func startsLowerCase(text string) bool {
	r, _ := utf8.DecodeRuneInString(text)
	return unicode.IsLower(r)
}

// style is the type in which most characters of a text are set.
type style struct {
	size   float64
	font   uint16
	isBold bool
}

func (l line) style() (most style) {
	weights := map[style]int{}
	for _, w := range l {
		st := style{w.size, w.Font, w.Style&doc.StyleBold != 0}
		if weights[st] += len(w.Text); weights[st] > weights[most] {
			most = st
		}
	}
	return most
}
