package alphabet

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc/lookalike"
)

// Confidences by which OCR passes its findings about a word on to the acceptance of values.
const (
	ConfirmedSpelling = 0.9 // from here on, the letters of an identifier count as read reliably
	BesideUnread      = 0.6 // the most for a word on a line whose other words could not be read
)

var letters = map[Script]*unicode.RangeTable{Latin: unicode.Latin, Greek: unicode.Greek, Cyrillic: unicode.Cyrillic}

// HasLookalikes reports whether letters of the script, which is not Latin, look like Latin letters.
func (s Script) HasLookalikes() bool { return s == Greek || s == Cyrillic }

// HasLetter reports whether r belongs to the script, which must be Latin, Greek or Cyrillic.
func (s Script) HasLetter(r rune) bool { return letters[s] != nil && unicode.Is(letters[s], r) }

// Letter returns the letter of the script that is r or looks like r.
func (s Script) Letter(r rune) (rune, bool) {
	if s.HasLetter(r) {
		return r, true
	}
	for _, other := range lookalike.Set(r) {
		if s.HasLetter(other) {
			return other, true
		}
	}
	return r, false
}

// Spell returns text with each letter replaced by the letter of the script that looks like it, if there is one.
func (s Script) Spell(text string) string {
	return strings.Map(func(r rune) rune {
		r, _ = s.Letter(r)
		return r
	}, text)
}

// CouldSpell reports whether text has letters, and each of them is or looks like a letter of the script.
func (s Script) CouldSpell(text string) bool {
	return strings.ContainsFunc(text, unicode.IsLetter) &&
		!strings.ContainsFunc(s.Spell(text), func(r rune) bool { return unicode.IsLetter(r) && !s.HasLetter(r) })
}

// IsUnambiguous reports whether the letters of text are all Latin, all Greek or all Cyrillic, and whether their shapes
// rule out the confusion of Latin with either of the others. A text without letters is unambiguous.
func IsUnambiguous(text string) bool {
	all := func(s Script) bool {
		return !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) && !s.HasLetter(r) })
	}
	if all(Latin) {
		return !Greek.CouldSpell(text) && !Cyrillic.CouldSpell(text)
	}
	return (all(Greek) || all(Cyrillic)) && !Latin.CouldSpell(text)
}

// HasLetterShapedPart reports whether a separator sets off a single digit of text that could be a series letter: 3 looks
// like the Cyrillic Ze, and 0 like O.
func HasLetterShapedPart(text string) bool {
	parts := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return len(parts) > 1 && (slices.Contains(parts, "3") || slices.Contains(parts, "0"))
}

// currencySigns has, by script, a Latin letter and the currency sign for which both recognisers return it.
var currencySigns = map[Script]struct{ letter, sign string }{Thai: {"B", "฿"}, Hangul: {"W", "₩"}}

// RestoreCurrencySign returns amount with the script's currency sign in place of a leading letter that looks like it.
func (s Script) RestoreCurrencySign(amount string) string {
	if digits, found := strings.CutPrefix(amount, currencySigns[s].letter); found {
		return currencySigns[s].sign + digits
	}
	return amount
}
