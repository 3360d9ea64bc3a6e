package page

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// Forms, tills and old programs print cents apart from the rest of an amount: in a box of their own, raised, or
// behind a blank where the mark should be.

const (
	centsGap     = 2    // most heights between an amount and its cents
	leastApart   = 2    // amounts that a page must write so
	centsDoubted = 0.85 // the confidence in what was put together: a person looks
)

var (
	wholePart = pattern.New(`^[-–−]?(?:\p{Sc})?\d{1,3}(?:[.,'’]?\d{3})*$`)
	moneyPart = pattern.New(`^(?:\p{Sc}|[A-Z]{3}|[Ee]uro?)$`)
)

// joinCents puts amounts together whose cents stand apart, where the page writes several so.
func joinCents(r doc.Reading) doc.Reading {
	for i, p := range r.Pages {
		words := lowered(p.Words)
		at, raised := centsApart(words)
		if len(at) < leastApart && !raised {
			continue
		}
		mark := centsMark(p.Words, words, at)
		for _, k := range slices.Backward(at) {
			a, b := &words[k], words[k+1]
			a.Text, a.Box, a.Confidence = a.Text+mark+b.Text, a.Box.Union(b.Box), min(a.Confidence, b.Confidence, centsDoubted)
			words = slices.Delete(words, k+1, k+2)
		}
		r.Pages = slices.Clone(r.Pages)
		r.Pages[i].Words = words
	}
	return r
}

// centsMark gives what the page has, or would have, between an amount and its cents: not its mark of thousands.
func centsMark(printed, words []doc.Word, at []int) string {
	var n marks
	for _, w := range printed {
		n.count(w.Text)
	}
	points, commas := n.cents['.'], n.cents[',']
	for _, k := range at {
		points += strings.Count(words[k].Text, ",")
		commas += strings.Count(words[k].Text, ".")
	}
	if points > commas {
		return "."
	}
	return ","
}

// lowered gives a copy of words in which raised cents stand behind their amount: being higher, they
// are taken for a line of their own.
func lowered(ws []doc.Word) []doc.Word {
	behind, moved := map[int][]doc.Word{}, map[int]bool{}
	for i, b := range ws {
		if !isCents(b) {
			continue
		}
		to := slices.IndexFunc(ws, func(a doc.Word) bool {
			gap := b.Box[0] - a.Box[2]
			return a.Line != b.Line && gap >= -1 && 2*gap <= a.Box.H() && isRaised(a, b) && b.Box[3] > a.Box[1] && wholePart.MatchString(a.Text)
		})
		if to >= 0 && behind[to] == nil && behind[i] == nil && !moved[to] {
			b.Line = ws[to].Line
			behind[to], moved[i] = []doc.Word{b}, true
		}
	}
	out := make([]doc.Word, 0, len(ws))
	for i, w := range ws {
		if !moved[i] {
			out = append(append(out, w), behind[i]...)
		}
	}
	return out
}

func isCents(w doc.Word) bool { return len(w.Text) == 2 && value.DigitsOnly(w.Text) }

// isRaised says whether b is smaller than a and ends above its foot.
func isRaised(a, b doc.Word) bool {
	return 4*b.Box.H() < 3*a.Box.H() && b.Box[3] < a.Box[3]-a.Box.H()/5
}

// centsApart gives the words that are followed by cents of their own, and whether some are raised.
func centsApart(ws []doc.Word) (at []int, raised bool) {
	near := func(a, b doc.Word) bool {
		gap := b.Box[0] - a.Box[2]
		return a.Line == b.Line && gap >= -1 && gap <= centsGap*a.Box.H() && b.Box[1] < a.Box[3] && b.Box[3] > a.Box[1]
	}
	money := false
	for i := 0; i+1 < len(ws); i++ {
		a, b := ws[i], ws[i+1]
		if !isCents(b) || !wholePart.MatchString(a.Text) || !near(a, b) || i > 0 && near(ws[i-1], a) && value.HasDigit(ws[i-1].Text) {
			continue
		}
		sign := i+2 < len(ws) && near(b, ws[i+2])
		if sign && !moneyPart.MatchString(ws[i+2].Text) {
			continue // a telephone, a street, a date
		}
		at, money, raised = append(at, i), money || sign, raised || isRaised(a, b)
	}
	if !money && !raised && !columnAddsUp(ws, at) {
		return nil, false
	}
	return at, raised
}

// columnAddsUp says whether the cents of amounts without any sign stand in a column of their own: under each other, one
// of them written as no number of pieces is, 00 or 05, and two of the amounts come to a third with them.
func columnAddsUp(ws []doc.Word, at []int) bool {
	var sums []int64
	zero := false
	for _, k := range at {
		b := ws[k+1]
		if 2*value.Abs(b.Box[2]-ws[at[0]+1].Box[2]) > b.Box.H() {
			return false
		}
		zero = zero || b.Text[0] == '0'
		n, _ := strconv.ParseInt(value.Squash(ws[k].Text+b.Text), 10, 64)
		sums = append(sums, n)
	}
	for i, a := range sums {
		for _, b := range sums[i+1:] {
			if zero && a > 0 && b > 0 && slices.Contains(sums, a+b) {
				return true
			}
		}
	}
	return false
}
