package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Nearest corrects an OCR misreading by finding a similar value that reviewers confirmed earlier. value is the
// text that was read, and ft is its field type. confirmed maps each earlier value to how often it was confirmed.
//
// best is the similar value with the fewest differing digits; ties go to the most often confirmed. digitMisread
// reports whether best differs from value in a digit. ok is false if value itself was confirmed, nothing is
// similar, or several different numbers are equally similar.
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

// hasOneExtraWord reports whether the text a equals the text b plus one whole word. The two are then different
// values and not an OCR misreading, because OCR loses letters but rarely a whole word.
//
// An extra first or last word counts only if the field type ft is an address. A name can lose such a word at the
// edge of the page. An address really varies in such words, with "No" before the number or the state after the
// town.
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
