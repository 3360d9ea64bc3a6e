package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Nearest returns the previously confirmed value of which value is most likely an OCR misreading. confirmed maps
// values to how often they were confirmed. It prefers fewer differing digits, then the most often confirmed value.
// digitMisread reports whether a digit differs. ok is false if value is already confirmed, nothing is close, or
// several different numbers are equally close.
func (s Spelling) Nearest(value string, ft doc.FieldType, confirmed map[string]int) (best string, digitMisread, ok bool) {
	form := CompareForm(ft, value)
	bestCount, bestDigits := 0, 0
	for candidate, n := range confirmed {
		other := CompareForm(ft, candidate)
		if form == other {
			return "", false, false
		}
		digits, near := s.mayBe(candidate)
		if !near || hasOneExtraWord(ft, form, other) || hasOneExtraWord(ft, other, form) {
			continue
		}
		switch {
		case bestCount == 0 || digits < bestDigits:
			best, bestCount, bestDigits = candidate, n, digits
		case digits > bestDigits:
		case digits > 0 && Squash(best) != Squash(candidate):
			best = ""
		case n > bestCount || n == bestCount && candidate < best:
			best, bestCount = candidate, n
		}
	}
	return best, bestDigits > 0, best != ""
}

// hasOneExtraWord reports whether a is b plus one word, which makes it a different value rather than an OCR
// misreading. OCR loses letters but rarely a whole word, except the first or last word of a name, at the edge of
// the page, so those count only if ft is an address. An address varies in such words, with "No" before the number
// or the state after the town.
func hasOneExtraWord(ft doc.FieldType, a, b string) bool {
	words, folded := strings.Fields(a), foldLookalikes(Squash(b))
	for i, w := range words {
		edge := w == words[0] || w == words[len(words)-1]
		if HasDigit(w) || edge && ft != doc.Address {
			continue
		}
		if len(folded)+len(w) == len(Squash(a)) && foldLookalikes(Squash(strings.Join(words[:i], "")+strings.Join(words[i+1:], ""))) == folded {
			return true
		}
	}
	return false
}
