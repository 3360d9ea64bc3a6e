// Package value parses printed text into typed values such as amounts, dates, IBANs and names.
//
// It has the one parser of every field type (Parse, and Canonical for the value alone), the one comparison (Equal,
// and CompareForm as its key), and the check of a value against its printed text (Verify). It also finds values in
// text, verifies check digits, and corrects common OCR errors in digits, legal forms and address words. It works on
// strings only, not on pages or fields, and uses no I/O, clock or state.
package value

import (
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Hints describes the conventions of a document, such as date order and decimal separator, for parsing its values.
// The zero value means that nothing is known.
type Hints struct {
	MonthFirst bool      // 02/03/2026 is 3 February
	Order      Certainty // how certain MonthFirst is
	Decimal    byte      // '.' or ',' if the document's amounts show it
	Currency   string    // ISO 4217, for a dollar sign or an amount without a currency
	Money      Certainty // how certain Currency is
	Country    string    // ISO 3166 alpha-2, for numbers without a prefix

	// UsualDecimal is the decimal separator of the document's language, or 0. It only chooses the more likely of two
	// readings of a number.
	UsualDecimal byte

	DollarSigns bool // amounts are preceded by a dollar sign
	Year        int  // the year of most dates in the document

	// Calendar is the code of the country whose calendars and date formats apply besides the usual ones, or "".
	Calendar string

	YearFirst     bool // 26-01-12 is 12 January 2026
	YearUncertain bool // the document leaves open whether such a date begins or ends with the year
}

// Certainty grades how certain a document's detected date order or currency is. It ranges from a mere guess to an
// unambiguous example in the document. Hints holds one grade for each of the two.
type Certainty uint8

// The kinds of evidence, weakest first.
const (
	Guessed   Certainty = iota // no evidence, or the most common convention
	Known                      // master data of the sender or, failing that, of the organisation
	Shown                      // the country shown in the document
	Confirmed                  // confirmed by users on the supplier's other documents
	Seen                       // unambiguous in the document itself, such as a date valid in one order only
)

// Canonical returns the canonical form of s as a value of type ft, and whether s is a valid value. Text, names and
// addresses are valid unless empty.
func Canonical(ft doc.FieldType, s string, h Hints) (value string, ok bool) {
	if ft != doc.Text && ft != doc.Name && ft != doc.Address {
		s = Plain(s)
	}
	switch ft {
	case doc.Money, doc.Number, doc.Percent:
		if n, ok := parseExactly(ft, s, h); ok {
			return n.Value, true
		}
		return "", false
	case doc.Date:
		return canonicalDate(s, h)
	case doc.Identifier:
		return CanonicalIdentifier(s)
	case doc.IBAN:
		return canonicalIBAN(s)
	case doc.VATID:
		return canonicalVAT(s, h.Country)
	case doc.Currency:
		return canonicalCurrency(s, h)
	case doc.Country:
		return CanonicalCountry(s)
	case doc.Email:
		return canonicalEmail(s)
	case doc.Phone:
		return canonicalPhone(s)
	case doc.Duration:
		return canonicalDuration(s)
	case doc.YesNo:
		return canonicalYesNo(s)
	case doc.Address:
		s = strings.ReplaceAll(s, "\n", ", ")
	}
	v := Tidy(s)
	return v, v != ""
}

// Tidy returns s in NFKC with white space collapsed and trimmed. Private-use characters, such as the bullets of
// symbol fonts, count as white space. A power or a fraction after a digit is kept, since 10³ is not 103.
func Tidy(s string) string {
	if isPrintableASCII(s) && !strings.Contains(s, "  ") {
		return strings.TrimSpace(s)
	}
	return strings.Join(strings.FieldsFunc(composeSaraAm(toNFKC(s)), func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Co, r) }), " ")
}

// toNFKC returns s in NFKC, apart from the superscripts and fractions that follow a digit.
func toNFKC(s string) string {
	isRaised := func(r rune) bool { return unicode.Is(unicode.No, r) || r == '⁻' }
	var out strings.Builder
	for start := strings.IndexFunc(s, isRaised); start >= 0; start = strings.IndexFunc(s, isRaised) {
		rest := strings.TrimLeftFunc(s[start:], isRaised)
		raised := s[start : len(s)-len(rest)]
		if !IsDigit(lastRune(s[:start])) {
			raised = norm.NFKC.String(raised)
		}
		out.WriteString(norm.NFKC.String(s[:start]) + raised)
		s = rest
	}
	return out.String() + norm.NFKC.String(s)
}

// Fold returns s in NFKC and upper case, with each run of characters other than letters and digits replaced by one
// space. Spelling marks stay, and scripts that need no spaces get none.
func Fold(s string) string {
	isSeparator := func(r rune) bool { return !IsAlnum(r) && !isSpellingMark(r) }
	return joinUnspaced(strings.FieldsFunc(strings.ToUpper(withoutOptionalMarks(norm.NFKC.String(Plain(s)))), isSeparator))
}

// RoundConfidence rounds a confidence to three decimals, as results report it.
func RoundConfidence(x float64) float64 { return float64(int(x*1000+0.5)) / 1000 }

// lazyLocaleMap returns a function that builds a map on first use by calling add for every country and language.
func lazyLocaleMap[V any](add func(e *locale.Entry, to map[string]V)) func() map[string]V {
	return sync.OnceValue(func() map[string]V {
		out := map[string]V{}
		for _, e := range locale.All() {
			add(e, out)
		}
		return out
	})
}
