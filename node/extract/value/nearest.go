package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Nearest returns the confirmed value in lasts of which value is most likely a misreading. lasts maps values to
// how often they were confirmed. It prefers fewer differing digits, then the most often confirmed value. ok is
// false if value is already confirmed, nothing is close, or several different numbers are equally close. numbered
// reports whether a digit was misread.
func (s Spelling) Nearest(value string, ft doc.FieldType, lasts map[string]int) (best string, numbered, ok bool) {
	form := CompareForm(ft, value)
	most, numbers := 0, 0
	for last, n := range lasts {
		other := CompareForm(ft, last)
		if form == other {
			return "", false, false
		}
		digits, near := s.mayBe(last)
		if !near || hasOneExtraWord(ft, form, other) || hasOneExtraWord(ft, other, form) {
			continue
		}
		switch {
		case most == 0 || digits < numbers:
			best, most, numbers = last, n, digits
		case digits > numbers:
		case digits > 0 && Squash(best) != Squash(last):
			best = ""
		case n > most || n == most && last < best:
			best, most = last, n
		}
	}
	return best, numbers > 0, best != ""
}

// hasOneExtraWord reports whether a is b plus one word. OCR loses letters but rarely a whole word, except the
// first or last word of a name, at the edge of the page. An address varies in such words, with "No" before the
// number or the state after the town.
func hasOneExtraWord(ft doc.FieldType, a, b string) bool {
	words, whole := strings.Fields(a), foldLookalikes(Squash(b))
	for i, w := range words {
		edge := w == words[0] || w == words[len(words)-1]
		if HasDigit(w) || edge && ft != doc.Address {
			continue
		}
		if len(whole)+len(w) == len(Squash(a)) && foldLookalikes(Squash(strings.Join(words[:i], "")+strings.Join(words[i+1:], ""))) == whole {
			return true
		}
	}
	return false
}
