package value

import (
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// vatForms returns the VAT number patterns by country code.
var vatForms = lazyLocaleMap(func(e *locale.Entry, to map[string]*pattern.Pattern) {
	if e.VAT.Form != "" {
		to[e.Code] = pattern.New(`^` + e.VATPrefix() + `(?:` + e.VAT.Form + `)$`)
	}
})

// vatCountry returns the country of the VAT number v, identified by its prefix or, for countries without a prefix,
// by its format. It returns nil if none matches.
func vatCountry(v string) *locale.Entry {
	for code, form := range vatForms() {
		e := locale.Country(code)
		if letters := e.VATPrefix(); letters != "" && strings.HasPrefix(v, letters) || letters == "" && form.MatchString(v) {
			return e
		}
	}
	return nil
}

// canonicalVAT validates the format of the VAT number s and returns it without spaces or punctuation. It returns
// false if s does not have the format of its country. country is the country prefix to try if s has none. For
// countries with all-digit numbers, letters that OCR confuses with digits are read as digits.
func canonicalVAT(s, country string) (string, bool) {
	t := Compact(s)
	if len(t) < 6 || len(t) > 18 {
		return "", false
	}
	for _, v := range []string{t, fixVATDigits(t), country + t} {
		if HasVATFormat(v) {
			return v, true
		}
	}
	return "", false
}

// HasVATFormat reports whether v has the VAT number format of its country.
func HasVATFormat(v string) bool {
	e := vatCountry(v)
	return e != nil && vatForms()[e.Code].MatchString(v)
}

// VATCountry returns the code of the country that issued the VAT number v, or "" if it is unknown or the European
// Union itself.
func VATCountry(v string) string {
	if e := vatCountry(v); e != nil && e.Code != "EU" {
		return e.Code
	}
	return ""
}

// IsMalformedVAT reports whether v has a country's VAT prefix but not that country's format.
func IsMalformedVAT(v string) bool { return vatCountry(v) != nil && !HasVATFormat(v) }

// fixVATDigits replaces OCR lookalike letters in t with digits, unless the country's format allows letters or
// several lengths.
func fixVATDigits(t string) string {
	if e := vatCountry(t); e == nil || strings.ContainsAny(e.VAT.Form, "A,|") || !mostlyDigits(t[2:]) {
		return t
	}
	return t[:2] + strings.Map(AsDigit, strings.ReplaceAll(t[2:], "L", "1")) // L was a lower-case l before Compact
}

// CheckVAT reports whether the check digits of a canonical VAT number are valid. known is false for countries
// whose algorithm is not implemented.
func CheckVAT(v string) (valid, known bool) {
	if e := vatCountry(v); e != nil {
		return e.VAT.Validate(v)
	}
	return false, false
}

// vatName holds one country's patterns for recognising a VAT number that is printed with a label but without its
// country prefix.
type vatName struct {
	// letters is the country prefix to add to the number.
	letters string
	// name matches the label, behind matches the label followed by the number, and alone matches just the number.
	name, behind, alone *pattern.Pattern
}

var vatNames = sync.OnceValue(func() (out []vatName) {
	between := `\W{0,3}(?:` + locale.Any("-numbers") + `|č\.?)?\W{0,3}`
	for _, e := range locale.All() {
		if len(e.VAT.Names) > 0 {
			name, number := `(?i)`+locale.OneOf(e.VAT.Names), `(`+e.VAT.Printed+`)`
			out = append(out, vatName{e.VATPrefix(), pattern.New(name), pattern.New(name + between + number + `\b`), pattern.New(`(?i)^` + number + `$`)})
		}
	}
	return out
})

// findNumbers returns the VAT numbers that re matches in s, with the country prefix added. It omits numbers with
// wrong check digits.
func (n vatName) findNumbers(re *pattern.Pattern, s string) (out []Found) {
	for _, m := range re.FindAllStringSubmatchIndex(s, -1) {
		v := n.letters + Compact(s[m[2]:m[3]])
		if valid, known := CheckVAT(v); HasVATFormat(v) && (valid || !known) {
			out = append(out, Found{v, m[2], m[3]})
		}
	}
	return out
}

// FindLabelledVATs returns the VAT numbers in s that follow a country's label for them.
func FindLabelledVATs(s string) (out []Found) {
	for _, n := range vatNames() {
		out = append(out, n.findNumbers(n.behind, s)...)
	}
	return out
}

// FindVATsBelowLabel recognises a VAT number that is printed without its country prefix, below its label. cell is the text
// of the number, and label is the text above it. If label is a country's term for VAT numbers, the number is
// returned with that country's prefix added.
func FindVATsBelowLabel(label, cell string) (out []Found) {
	for _, n := range vatNames() {
		if f := n.findNumbers(n.alone, cell); f != nil && n.name.MatchString(label) {
			out = append(out, f...)
		}
	}
	return out
}

// VATCountriesIn returns the countries of the VAT numbers in line that have valid check digits.
func VATCountriesIn(line string) []*locale.Entry {
	if d, _ := Counts(line); d < 7 {
		return nil
	}
	var out []*locale.Entry
	for _, f := range append(FindCodes(doc.VATID, line, Hints{}), FindLabelledVATs(line)...) {
		if valid, _ := CheckVAT(f.Value); valid {
			out = append(out, vatCountry(f.Value))
		}
	}
	return out
}
