package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Nearest finds the confirmed value that a reading of value was most likely meant to be, see mayBe: of
// several one with its numbers, and the one that was confirmed most often. Where it might be
// any of several numbers, it is left as it is. numbered says that a digit was misread.
func (s Spelling) Nearest(value string, ft doc.FieldType, lasts map[string]int) (best string, numbered, ok bool) {
	form := CompareForm(ft, value)
	most, numbers := 0, 0
	for last, n := range lasts {
		other := CompareForm(ft, last)
		if form == other {
			return "", false, false
		}
		digits, near := s.mayBe(last)
		if !near || oneMore(ft, form, other) || oneMore(ft, other, form) {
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

// oneMore says whether a is b with one word more: OCR loses letters of a word, but hardly a word.
// Of a name it may lose the first or the last, which stand at the edge of the paper. An address
// is written with more words and with fewer, "No" before its number and the state behind the town.
func oneMore(ft doc.FieldType, a, b string) bool {
	words, whole := strings.Fields(a), shapes(Squash(b))
	for i, w := range words {
		edge := w == words[0] || w == words[len(words)-1]
		if HasDigit(w) || edge && ft != doc.Address {
			continue
		}
		if len(whole)+len(w) == len(Squash(a)) && shapes(Squash(strings.Join(words[:i], "")+strings.Join(words[i+1:], ""))) == whole {
			return true
		}
	}
	return false
}
