// Package value says what a printed text means as a value of a type: an amount, a date,
// an IBAN, a name.
//
// It owns the canonical form of every field type (Canonical), the form in which two values
// are compared (CompareForm), the search for values in a text, check digits, and what OCR
// commonly gets wrong in them: digits for letters, legal forms, words of addresses. It knows
// strings only, neither pages nor fields: no I/O, no clock, no state. What does not have the
// form of its type is no value; nothing is guessed.
package value

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
)

// Hints is what the rest of a document says about how its values are written.
// The zero value means that nothing is known.
type Hints struct {
	MonthFirst bool   // 02/03/2026 is February 3rd
	Order      Proof  // of MonthFirst
	Decimal    byte   // '.' or ',' when the document's amounts settle it
	Currency   string // ISO 4217, for a dollar sign or an amount without one
	Money      Proof  // of Currency
	Country    string // ISO 3166 alpha-2, for numbers without a prefix

	DollarSigns bool // amounts have a dollar before them
	Year        int  // of most of the document's dates
}

// Proof is what a hint rests on.
type Proof uint8

// The proofs, the weakest first.
const (
	Guessed   Proof = iota // nothing, or what most documents do
	Known                  // what the site says of the sender or, where it doesn't know them, of itself
	Shown                  // the country that the document shows
	Confirmed              // what people confirmed on other documents of the vendor
	Seen                   // the document itself, beyond doubt: a date that can be read one way only, a sign of one currency
)

// Canonical gives the canonical form of s as a value of type ft, and whether s
// is one at all. Text, names and addresses always are unless they are empty.
func Canonical(ft doc.FieldType, s string, h Hints) (value string, ok bool) {
	switch ft {
	case doc.Money:
		m, ok := ParseMoney(s, h)
		return m.Value, ok
	case doc.Number:
		return canonicalQuantity(s, h)
	case doc.Percent:
		return CanonicalPercent(s, h)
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

// CompareForm is the form in which a value and a label are compared when
// extraction is scored: the canonical form, and for text upper case with every
// run of anything but letters and digits as one blank. A value that has no
// canonical form is compared as text.
func CompareForm(ft doc.FieldType, s string) string {
	switch ft {
	case doc.Text, doc.Name, doc.Address, doc.Choice, doc.Table:
		return Fold(s)
	case doc.Identifier, doc.IBAN, doc.VATID, doc.Phone:
		return Compact(s)
	}
	if v, ok := Canonical(ft, s, Hints{}); ok {
		return v
	}
	return Fold(s)
}

// Agrees says whether a value is what a label of the field says: one of its values, where the
// field is repeated.
func Agrees(spec doc.FieldSpec, value, label string) bool {
	return slices.ContainsFunc(spec.Values(label), func(l string) bool { return CompareForm(spec.Type, value) == CompareForm(spec.Type, l) })
}

// Tidy brings s to NFKC with single blanks and no blanks at its ends. Signs that mean something in one font alone, as bullets
// of picture fonts do, are blanks.
func Tidy(s string) string {
	return strings.Join(strings.FieldsFunc(norm.NFKC.String(s), func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Co, r) }), " ")
}

// Fold is NFKC in upper case with runs of other than letters and digits as
// one blank.
func Fold(s string) string {
	return strings.Join(strings.FieldsFunc(strings.ToUpper(norm.NFKC.String(s)), isMark), " ")
}

// Rounded is a confidence as answers state it, to the thousandth.
func Rounded(x float64) float64 { return float64(int(x*1000+0.5)) / 1000 }

// table gives a map that add fills from each country and language when it is first used.
func table[V any](add func(e *locale.Entry, to map[string]V)) func() map[string]V {
	return sync.OnceValue(func() map[string]V {
		out := map[string]V{}
		for _, e := range locale.All() {
			add(e, out)
		}
		return out
	})
}
