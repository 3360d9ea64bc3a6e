package lesson

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
)

// SureColumns are what the judge of confidence sees of a chosen value.
var SureColumns = []string{
	"rate", "letters read", "score", "lead", "second", "rule", "rules agree", "plausible", "least conf", "mean conf", "page conf", "sum", "respelled",
	"label", "relation", "repeats", "length", "digits", "twin", "tax role", "sums", "check", "other check", "year", "odd characters", "rank by rules", "kind",
	"first line", "lines", "postcode last", "number first", "legal last", "known words", "gap after", "heading after", "address after", "plain after", "recalled",
}

// Columns that are asked for by themselves.
const (
	rateColumn = 0
	readColumn = 1
)

// Answer is a chosen value with what the judge of confidence sees of it.
type Answer struct {
	Field doc.Field
	View  []float32
}

// plausibleScore is the score over which a candidate counts as a rival; stored judges have learned with it.
const plausibleScore = 0.1

// ConfidenceView gives the columns of SureColumns for the first of ranked.
func (r *Reader) ConfidenceView(i int, ranked []page.Scored, sum bool) []float32 {
	c := &ranked[0]
	second, plausible, byRule := bestScore(ranked[1:]), 0, 0
	for k := range ranked {
		plausible += int(trees.Flag(ranked[k].Score > plausibleScore))
		byRule += int(trees.Flag(ranked[k].Rule > c.Rule))
	}
	words := r.Page.Layout.Pages[c.Page].Words
	letters, least, mean := howRead(slices.DeleteFunc(slices.Clone(words), func(w doc.Word) bool { return !within(w.Box, c.Box) }))
	d, l := value.Counts(c.Value)
	n, _ := value.Minor(c.Value)
	x := []float32{0, letters, float32(c.Score), float32(c.Score - second), float32(second), float32(c.Rule), trees.Flag(byRule == 0), float32(min(plausible, 9)),
		least, mean, meanConfidence(words), trees.Flag(sum), trees.Flag(page.Respelled(*c)),
		float32(c.Label), float32(c.Relation), float32(min(c.Repeats, 9)), float32(min(len(c.Value), 120)), float32(d) / float32(max(1, d+l))}
	if c.Type == doc.Money {
		f := r.Choices.Sums.Facts()
		x = append(x, float32(f.Twin[n]), float32(f.Role[n]), float32(min(f.Sum[n], 9)), float32(r.Choices.Support(i)[n]), float32(r.Choices.OtherSupport(i, n)))
	} else {
		x = append(x, missing(5)...)
	}
	x = append(x, yearOf(c), float32(oddCharacters(c.Raw)), float32(min(byRule, 20)), float32(kindNumber[c.Type]))
	if !inLines(c.Type) {
		return slices.Concat(x, missing(len(SureColumns)-1-len(x)), []float32{trees.Flag(c.Recalled)})
	}
	s := r.Choices.Party.SpanView(c)
	at := func(name string) float32 { return s[slices.Index(party.SpanColumns, name)] }
	return append(x, at("first line"), at("lines"), at("postcode last"), at("number first"), at("legal last"), knownWords(c.Value),
		at("gap after"), at("after heading"), at("after address"), at("after plain"), trees.Flag(c.Recalled))
}

var kindNumber = map[doc.FieldType]int{doc.Money: 1, doc.Date: 2, doc.Name: 3, doc.Address: 4, doc.Identifier: 5, doc.IBAN: 6, doc.VATID: 7, doc.Text: 8}

// howRead gives the probability that every letter of some words was read right, by the reader's own account, and the least
// and the mean of their confidences. A word's confidence is the mean of its letters': one letter of ten that may well be
// another hides in it, and alone makes a wrong date or amount.
func howRead(words []doc.Word) (letters, least, mean float32) {
	if len(words) == 0 {
		return trees.Missing, 0, 0
	}
	var logs float64
	least = 1
	for _, w := range words {
		logs += float64(utf8.RuneCountInString(w.Text)) * math.Log(max(w.Confidence, 1e-3))
		least = min(least, float32(w.Confidence))
	}
	return float32(math.Exp(logs)), least, meanConfidence(words)
}

func meanConfidence(words []doc.Word) float32 {
	var sum float64
	for _, w := range words {
		sum += w.Confidence
	}
	return float32(sum / float64(max(len(words), 1)))
}

// oddCharacters counts what seldom stands in a value: marks in the middle of
// words, digits among letters, single letters.
func oddCharacters(s string) int {
	n := 0
	for _, w := range strings.Fields(s) {
		rs := []rune(w)
		for i, c := range rs {
			inner := i > 0 && i < len(rs)-1
			amongLetters := inner && value.IsDigit(c) && isLetter(rs[i-1]) && isLetter(rs[i+1])
			if amongLetters || strings.ContainsRune("{}[]|\\~^_=!?;*\"<>", c) || c > 0x7f && value.IsAlnum(c) {
				n++
			}
		}
		if len(rs) == 1 && isLetter(rs[0]) {
			n++
		}
	}
	return min(n, 9)
}

func isLetter(r rune) bool { return value.IsAlnum(r) && !value.IsDigit(r) }

// knownWords is the share of the long words of s that the lexicon knows.
func knownWords(s string) float32 {
	known, all := 0, 0
	for _, w := range strings.Fields(s) {
		q := value.Squash(w)
		if d, l := value.Counts(q); l < 4 || d > 0 {
			continue
		}
		all++
		if value.Spelled(q) {
			known++
		}
	}
	if all == 0 {
		return trees.Missing
	}
	return float32(known) / float32(all)
}

// beforeJudging is what the judge begins from, as log odds: a value is right when it is
// the right one, as often as its field is, and its letters were read right.
func beforeJudging(rate float64, x []float32) float64 {
	if read := float64(x[readColumn]); !math.IsNaN(read) {
		rate *= read
	}
	return trees.Logit(rate)
}

// Confidence is how sure the model is of a chosen value, 0..1: calibrated on
// held-back documents when there were enough of them.
func (m *Model) Confidence(a Answer) (p float64, ok bool) {
	if m == nil || m.Sure == nil || a.View == nil {
		return 0, false
	}
	rate, ok := m.Rates[a.Field.Name]
	if !ok {
		return 0, false
	}
	x := slices.Clone(a.View)
	x[rateColumn] = float32(rate)
	by := m.stranger
	if slices.Contains(a.Field.Checks, FromVendor) {
		by = m.known
	}
	return by.Confidence(a.Field.Name, m.Sure.Probability(x, beforeJudging(rate, x))), true
}
