// Package direction restores the reading order of text in right-to-left scripts, such as Arabic and Hebrew.
//
// A page shows text in visual order, and the Unicode bidirectional algorithm has no exact inverse. This package uses
// the algorithm's character classes, and keeps numbers, dates, identifiers and Latin phrases as a person sees them.
package direction

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/bidi"

	"github.com/recto-edge/recto/node/doc"
)

const firstRightToLeft = 0x590 // the start of the Hebrew block

func isRightToLeft(r rune) bool {
	if r < firstRightToLeft {
		return false
	}
	p, _ := bidi.LookupRune(r)
	return (p.Class() == bidi.R || p.Class() == bidi.AL) && unicode.IsLetter(r)
}

// HasRightToLeft reports whether text has a letter of a right-to-left script.
func HasRightToLeft(text string) bool { return strings.ContainsFunc(text, isRightToLeft) }

// AnyRightToLeft reports whether one of words has a letter of a right-to-left script.
func AnyRightToLeft(words []doc.Word) bool {
	return slices.ContainsFunc(words, func(w doc.Word) bool { return HasRightToLeft(w.Text) })
}

func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }

// IsRightToLeft reports whether most of the words that have letters are in a right-to-left script.
func IsRightToLeft(words []doc.Word) bool {
	balance := 0
	for _, w := range words {
		if HasRightToLeft(w.Text) {
			balance++
		} else if hasLetter(w.Text) {
			balance--
		}
	}
	return balance > 0
}

// Order sorts the words of each line of a page into reading order. The words of a line must be adjacent in words, and
// each word's text must be in logical order. Order does not change a page without right-to-left letters.
func Order(words []doc.Word) { orderLines(words, func([]doc.Word, bool) {}) }

// orderLines implements Order. It calls prepare with each phrase, from left to right, before it reorders the phrase.
func orderLines(words []doc.Word, prepare func(phrase []doc.Word, rightToLeft bool)) {
	if !AnyRightToLeft(words) {
		return
	}
	page := IsRightToLeft(words)
	for _, line := range split(words, func(a, b doc.Word) bool { return a.Line != b.Line }) {
		slices.SortStableFunc(line, func(a, b doc.Word) int { return a.Box[0] - b.Box[0] })
		phrases := split(line, areApart)
		for _, phrase := range phrases {
			prepare(phrase, page)
			Reorder(phrase, wordText, page)
			if page {
				slices.Reverse(phrase) // undone by the reversal of the line
			}
		}
		if page {
			slices.Reverse(line)
		}
	}
}

func wordText(w doc.Word) string { return w.Text }

// areApart reports whether the gap between a word and its right neighbour is wider than a space.
func areApart(left, right doc.Word) bool {
	return right.Box[0]-left.Box[2] > max(left.Box.H(), right.Box.H())
}

// split divides items between all neighbours for which isBoundary is true. The parts share memory with items.
func split[T any](items []T, isBoundary func(a, b T) bool) (parts [][]T) {
	for from, to := 0, 1; from < len(items); to++ {
		if to == len(items) || isBoundary(items[to-1], items[to]) {
			parts, from = append(parts, items[from:to]), to
		}
	}
	return parts
}

// Reorder converts the words of a phrase from left-to-right order to reading order, or back. rightToLeft is the
// direction of the surrounding text, which decides if the phrase has words of both directions.
func Reorder[T any](phrase []T, text func(T) string, rightToLeft bool) {
	isOpposite := func(w T) bool { return HasRightToLeft(text(w)) }
	if runsRightToLeft(phrase, text, rightToLeft) {
		for _, run := range leftToRightRuns(phrase, text) {
			slices.Reverse(run)
		}
		slices.Reverse(phrase)
		return
	}
	isLatin := func(w T) bool { return hasLetter(text(w)) && !isOpposite(w) }
	for _, run := range split(phrase, func(a, b T) bool { return isLatin(a) || isLatin(b) }) {
		if first := slices.IndexFunc(run, isOpposite); first >= 0 {
			for !isOpposite(run[len(run)-1]) {
				run = run[:len(run)-1]
			}
			slices.Reverse(run[first:])
		}
	}
}

// runsRightToLeft returns the direction of a phrase. In a phrase of both directions, a label with a colon decides.
// Identifiers and numbers have no direction.
func runsRightToLeft[T any](phrase []T, text func(T) string, surrounding bool) bool {
	var right, left, rightLabel, leftLabel bool
	for _, w := range phrase {
		switch t := text(w); {
		case HasRightToLeft(t):
			right, rightLabel = true, rightLabel || strings.HasSuffix(t, ":")
		case hasLetter(t) && !strings.ContainsFunc(t, unicode.IsDigit):
			left, leftLabel = true, leftLabel || strings.HasSuffix(t, ":")
		}
	}
	switch {
	case !right || !left:
		return right
	case rightLabel != leftLabel:
		return rightLabel
	}
	return surrounding
}

// leftToRightRuns returns the parts of a right-to-left phrase that are read from left to right: Latin words together
// with the numbers beside them, and each other number by itself.
func leftToRightRuns[T any](phrase []T, text func(T) string) (runs [][]T) {
	isOpposite := func(w T) bool { return HasRightToLeft(text(w)) }
	isSign := func(w T) bool { return !strings.ContainsFunc(text(w), isAlphanumeric) }
	for _, run := range split(phrase, func(a, b T) bool { return isOpposite(a) || isOpposite(b) }) {
		for len(run) > 0 && isSign(run[0]) {
			run = run[1:]
		}
		for len(run) > 0 && isSign(run[len(run)-1]) {
			run = run[:len(run)-1]
		}
		switch {
		case len(run) == 0 || isOpposite(run[0]):
		case slices.ContainsFunc(run, func(w T) bool { return hasLetter(text(w)) }):
			runs = append(runs, run)
		default:
			runs = slices.AppendSeq(runs, slices.Chunk(slices.Clip(run), 1))
		}
	}
	return runs
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
