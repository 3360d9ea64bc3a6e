package lesson

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// SureColumns names the features of the confidence model for a chosen value.
var SureColumns = []string{
	"rate", "letters read", "score", "lead", "second", "rule", "rules agree", "plausible", "least conf", "mean conf", "page conf", "sum", "respelled",
	"label", "relation", "repeats", "length", "digits", "twin", "tax role", "sums", "check", "other check", "year", "odd characters", "rank by rules", "kind",
	"first line", "lines", "postcode last", "number first", "legal last", "known words", "gap after", "heading after", "address after", "plain after", "recalled",
}

// Indexes of the features in SureColumns that are accessed individually.
const (
	rateColumn = 0
	readColumn = 1
)

// Prediction is the value extracted for a field, together with the input that the confidence model needs to rate it.
type Prediction struct {
	Field doc.Field
	// View is the feature vector for the confidence model.
	View []float32
}

// plausibleScore is the score above which a candidate counts as a competitor. Stored models were trained with this
// value.
const plausibleScore = 0.1

// ConfidenceFeatures builds the feature vector from which the confidence model estimates whether an extracted value is
// correct. ranked holds the field's candidates, and ranked[0] is the value to rate. field is an index into the
// document type's fields. Set inSum if the value is part of a sum that adds up. SureColumns names the vector's
// elements.
func (r *Reader) ConfidenceFeatures(field int, ranked []page.Scored, inSum bool) []float32 {
	c := &ranked[0]
	second, plausible, byRule := bestScore(ranked[1:]), 0, 0
	for k := range ranked {
		plausible += int(trees.Flag(ranked[k].Score > plausibleScore))
		byRule += int(trees.Flag(ranked[k].Rule > c.Rule))
	}
	words := r.Page.Layout.Pages[c.Page].Words
	var inside []doc.Word
	for _, w := range words {
		if centreInside(w.Box, c.Box) {
			inside = append(inside, w)
		}
	}
	letters, minConf, mean := ocrConfidence(inside)
	d, l := value.Counts(c.Value)
	n, _ := value.Minor(c.Value)
	x := []float32{0, letters, float32(c.Score), float32(c.Score - second), float32(second), float32(c.Rule), trees.Flag(byRule == 0), float32(min(plausible, 9)),
		minConf, mean, meanConfidence(words), trees.Flag(inSum), trees.Flag(page.IsSpellCorrected(*c)),
		float32(c.Label), float32(c.Relation), float32(min(c.Repeats, 9)), float32(min(len(c.Value), 120)), float32(d) / float32(max(1, d+l))}
	if c.Type == doc.Money {
		f := r.Choices.Sums.Facts()
		x = append(x, float32(f.Twin[n]), float32(f.Role[n]), float32(min(f.Sum[n], 9)), float32(r.Choices.Support(field)[n]), float32(r.Choices.OtherSupport(field, n)))
	} else {
		x = append(x, missingFeatures(5)...)
	}
	x = append(x, yearOf(c), float32(countOddCharacters(c.Raw)), float32(min(byRule, 20)), float32(kindNumber[c.Type]))
	if !isLetterheadType(c.Type) {
		return slices.Concat(x, missingFeatures(len(SureColumns)-1-len(x)), []float32{trees.Flag(c.Recalled)})
	}
	s := r.Choices.Party.SpanFeatures(c)
	at := func(name string) float32 { return s[slices.Index(party.SpanColumns, name)] }
	return append(x, at("first line"), at("lines"), at("postcode last"), at("number first"), at("legal last"), knownWordRatio(c.Value),
		at("gap after"), at("after heading"), at("after address"), at("after plain"), trees.Flag(c.Recalled))
}

var kindNumber = map[doc.FieldType]int{doc.Money: 1, doc.Date: 2, doc.Name: 3, doc.Address: 4, doc.Identifier: 5, doc.IBAN: 6, doc.VATID: 7, doc.Text: 8}

// ocrConfidence summarises how reliably OCR read words. allCorrect is the probability that every character is
// correct. lowest and mean are the lowest and the mean word confidence.
//
// allCorrect is needed because a word's confidence is an average over its characters. The average hides a single
// doubtful character, although one is enough to make a date or amount wrong.
func ocrConfidence(words []doc.Word) (allCorrect, lowest, mean float32) {
	if len(words) == 0 {
		return trees.Missing, 0, 0
	}
	var logs float64
	lowest = 1
	for _, w := range words {
		logs += float64(utf8.RuneCountInString(w.Text)) * math.Log(max(w.Confidence, 1e-3))
		lowest = min(lowest, float32(w.Confidence))
	}
	return float32(math.Exp(logs)), lowest, meanConfidence(words)
}

func meanConfidence(words []doc.Word) float32 {
	var sum float64
	for _, w := range words {
		sum += w.Confidence
	}
	return float32(sum / float64(max(len(words), 1)))
}

// countOddCharacters counts, up to 9, the characters that are unusual in a value: rare symbols, non-ASCII letters,
// digits between letters, and single letters.
func countOddCharacters(s string) int {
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

// knownWordRatio returns the fraction of the long words in s that are in the lexicon, or trees.Missing if s has
// none.
func knownWordRatio(s string) float32 {
	known, all := 0, 0
	for _, w := range strings.Fields(s) {
		q := value.Squash(w)
		if d, l := value.Counts(q); l < 4 || d > 0 {
			continue
		}
		all++
		if value.InLexicon(q) {
			known++
		}
	}
	if all == 0 {
		return trees.Missing
	}
	return float32(known) / float32(all)
}

// confidencePrior returns a first estimate, as log-odds, that an extracted value is correct. It multiplies two
// probabilities. One is rate, the field's usual accuracy. The other is the probability that OCR read the
// characters correctly, which is taken from the vector features.
func confidencePrior(rate float64, features []float32) float64 {
	if read := float64(features[readColumn]); !math.IsNaN(read) {
		rate *= read
	}
	return trees.Logit(rate)
}

// Confidence returns the model's confidence in a chosen value, in 0..1, calibrated on held-out documents if there
// were enough. ok is false if the model has no estimate for the field.
func (m *Model) Confidence(a Prediction) (p float64, ok bool) {
	if m == nil || m.Sure == nil || a.View == nil {
		return 0, false
	}
	rate, ok := m.Rates[a.Field.Name]
	if !ok {
		return 0, false
	}
	x := slices.Clone(a.View)
	x[rateColumn] = float32(rate)
	calibration := m.stranger
	if slices.Contains(a.Field.Checks, FromVendor) {
		calibration = m.known
	}
	return calibration.Confidence(a.Field.Name, m.Sure.Probability(x, confidencePrior(rate, x))), true
}
