package page

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Forms, tills and old programs print the cents apart from the rest of an amount: in a separate box, as a
// superscript, or after a space instead of a decimal separator.

const (
	centsGap              = 2    // maximum text heights between an amount and its cents
	minSplitAmounts       = 2    // minimum number of such amounts on a page
	joinedCentsConfidence = 0.85 // confidence of a joined amount; low enough to cause review
)

var (
	wholePart = pattern.New(`^[-–−]?(?:\p{Sc})?\d{1,3}(?:[.,'’]?\d{3})*$`)
	moneyPart = pattern.New(`^(?:\p{Sc}|[A-Z]{3}|[Ee]uro?)$`)
)

// joinCents repairs amounts whose cents were read as a separate word, such as "12" followed by "50". It returns
// the document r with the two parts joined. It changes only pages that have several such amounts or that print
// cents as superscripts.
func joinCents(r doc.Reading) doc.Reading {
	for i, p := range r.Pages {
		words := attachSuperscriptCents(p.Words)
		at, raised := findDetachedCents(words)
		if len(at) < minSplitAmounts && !raised {
			continue
		}
		mark := inferDecimalSeparator(p.Words, words, at)
		for _, k := range slices.Backward(at) {
			a, b := &words[k], words[k+1]
			a.Text, a.Box, a.Confidence = a.Text+mark+b.Text, a.Box.Union(b.Box), min(a.Confidence, b.Confidence, joinedCentsConfidence)
			words = slices.Delete(words, k+1, k+2)
		}
		r.Pages = slices.Clone(r.Pages)
		r.Pages[i].Words = words
	}
	return r
}

// inferDecimalSeparator returns the decimal separator, "." or ",", to insert into amounts whose cents are printed
// separately. amountIndexes holds the positions of those amounts in words. It chooses the separator used by the
// other amounts in original, the page's unmodified words. A thousands separator counts as evidence for the other
// character.
func inferDecimalSeparator(original, words []doc.Word, amountIndexes []int) string {
	var n separatorCounts
	for _, w := range original {
		n.addText(w.Text)
	}
	points, commas := n.cents['.'], n.cents[',']
	for _, k := range amountIndexes {
		points += strings.Count(words[k].Text, ",")
		commas += strings.Count(words[k].Text, ".")
	}
	if points > commas {
		return "."
	}
	return ","
}

// attachSuperscriptCents returns a copy of ws in which superscript cents directly follow their amount. Being
// raised, they were read as a separate line.
func attachSuperscriptCents(ws []doc.Word) []doc.Word {
	centsAfter, moved := map[int][]doc.Word{}, map[int]bool{}
	for i, b := range ws {
		if !isCents(b) {
			continue
		}
		to := slices.IndexFunc(ws, func(a doc.Word) bool {
			gap := b.Box[0] - a.Box[2]
			return a.Line != b.Line && gap >= -1 && 2*gap <= a.Box.H() && isRaised(a, b) && b.Box[3] > a.Box[1] && wholePart.MatchString(a.Text)
		})
		if to >= 0 && centsAfter[to] == nil && centsAfter[i] == nil && !moved[to] {
			b.Line = ws[to].Line
			centsAfter[to], moved[i] = []doc.Word{b}, true
		}
	}
	out := make([]doc.Word, 0, len(ws))
	for i, w := range ws {
		if !moved[i] {
			out = append(append(out, w), centsAfter[i]...)
		}
	}
	return out
}

func isCents(w doc.Word) bool { return len(w.Text) == 2 && value.DigitsOnly(w.Text) }

// isRaised reports whether b is a superscript to a: flagged as raised, or smaller and ending above the bottom of a.
func isRaised(a, b doc.Word) bool {
	return b.Style&^a.Style&doc.StyleRaised != 0 || 4*b.Box.H() < 3*a.Box.H() && b.Box[3] < a.Box[3]-a.Box.H()/5
}

// findDetachedCents finds amounts whose cents were read as a separate word, such as "12" followed by "50". indexes
// holds the position in words of each amount's whole part. raised reports whether any of the cents are printed as
// superscripts.
func findDetachedCents(words []doc.Word) (indexes []int, raised bool) {
	near := func(a, b doc.Word) bool {
		gap := b.Box[0] - a.Box[2]
		return a.Line == b.Line && gap >= -1 && gap <= centsGap*a.Box.H() && b.Box[1] < a.Box[3] && b.Box[3] > a.Box[1]
	}
	hasCurrency := false
	for i := 0; i+1 < len(words); i++ {
		a, b := words[i], words[i+1]
		if !isCents(b) || !wholePart.MatchString(a.Text) || !near(a, b) || i > 0 && near(words[i-1], a) && value.HasDigit(words[i-1].Text) {
			continue
		}
		sign := i+2 < len(words) && near(b, words[i+2])
		if sign && !moneyPart.MatchString(words[i+2].Text) {
			continue // a phone number, street or date
		}
		indexes, hasCurrency, raised = append(indexes, i), hasCurrency || sign, raised || isRaised(a, b)
	}
	if !hasCurrency && !raised && !isCentsColumn(words, indexes) {
		return nil, false
	}
	return indexes, raised
}

// isCentsColumn reports whether a page prints cents in a separate column. indexes holds the positions in words of
// numbers that are followed by a two-digit word. Those two-digit words must be aligned, and at least one must have
// a leading zero, unlike a quantity. Two of the resulting amounts must also add up to a third.
func isCentsColumn(words []doc.Word, indexes []int) bool {
	var amounts []int64
	zero := false
	for _, k := range indexes {
		b := words[k+1]
		if 2*value.Abs(b.Box[2]-words[indexes[0]+1].Box[2]) > b.Box.H() {
			return false
		}
		zero = zero || b.Text[0] == '0'
		n, _ := strconv.ParseInt(value.Squash(words[k].Text+b.Text), 10, 64)
		amounts = append(amounts, n)
	}
	for i, a := range amounts {
		for _, b := range amounts[i+1:] {
			if zero && a > 0 && b > 0 && slices.Contains(amounts, a+b) {
				return true
			}
		}
	}
	return false
}
