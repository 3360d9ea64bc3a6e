package value

import (
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// vatForms holds the form of each country's VAT numbers, by its code.
var vatForms = table(func(e *locale.Entry, to map[string]*pattern.Pattern) {
	if e.VAT.Form != "" {
		to[e.Code] = pattern.New(`^` + e.VATLetters() + `(?:` + e.VAT.Form + `)$`)
	}
})

// vatCountry gives the country of a VAT number, by the letters it begins with or by its form where it
// has none; nil for no country.
func vatCountry(v string) *locale.Entry {
	for code, form := range vatForms() {
		e := locale.Country(code)
		if letters := e.VATLetters(); letters != "" && strings.HasPrefix(v, letters) || letters == "" && form.MatchString(v) {
			return e
		}
	}
	return nil
}

// canonicalVAT gives a VAT number that has the form of its country. A number
// without prefix takes that of country when the form then fits. In countries
// whose numbers are digits only, letters that OCR mistakes are read as digits.
func canonicalVAT(s, country string) (string, bool) {
	t := Compact(s)
	if len(t) < 6 || len(t) > 18 {
		return "", false
	}
	for _, v := range []string{t, vatDigits(t), country + t} {
		if VATFormed(v) {
			return v, true
		}
	}
	return "", false
}

// VATFormed says whether v has the form of its country's numbers.
func VATFormed(v string) bool {
	e := vatCountry(v)
	return e != nil && vatForms()[e.Code].MatchString(v)
}

// VATCountry gives the country that gave a VAT number; "" for those that the European Union gives itself.
func VATCountry(v string) string {
	if e := vatCountry(v); e != nil && e.Code != "EU" {
		return e.Code
	}
	return ""
}

// VATMisformed says whether v begins like the numbers of a country and does not have their form.
func VATMisformed(v string) bool { return vatCountry(v) != nil && !VATFormed(v) }

// vatDigits reads letters as digits, unless the form of the country has letters of any kind, or several lengths.
func vatDigits(t string) string {
	if e := vatCountry(t); e == nil || strings.ContainsAny(e.VAT.Form, "A,|") || !mostlyDigits(t[2:]) {
		return t
	}
	return t[:2] + strings.Map(AsDigit, strings.ReplaceAll(t[2:], "L", "1")) // a small l, before it was made a capital
}

// CheckVAT says whether the check digits of a canonical VAT number hold; known
// is false for countries whose rule is not written down.
func CheckVAT(v string) (holds, known bool) {
	if e := vatCountry(v); e != nil {
		return e.VAT.Holds(v)
	}
	return false, false
}

// vatName is what a country calls its VAT numbers, and how one is printed behind that name or alone: without the letters of the country.
type vatName struct {
	letters             string
	name, behind, alone *pattern.Pattern
}

var vatNames = sync.OnceValue(func() (out []vatName) {
	between := `\W{0,3}(?:` + locale.Any("-numbers") + `|č\.?)?\W{0,3}`
	for _, e := range locale.All() {
		if len(e.VAT.Names) > 0 {
			name, number := `(?i)`+locale.OneOf(e.VAT.Names), `(`+e.VAT.Printed+`)`
			out = append(out, vatName{e.VATLetters(), pattern.New(name), pattern.New(name + between + number + `\b`), pattern.New(`(?i)^` + number + `$`)})
		}
	}
	return out
})

// find gives the numbers that one of its patterns finds in s, unless their check digits fail.
func (n vatName) find(form *pattern.Pattern, s string) (out []Found) {
	for _, m := range form.FindAllStringSubmatchIndex(s, -1) {
		v := n.letters + Compact(s[m[2]:m[3]])
		if holds, known := CheckVAT(v); VATFormed(v) && (holds || !known) {
			out = append(out, Found{v, m[2], m[3]})
		}
	}
	return out
}

// VATsNamed finds the VAT numbers that stand behind their name.
func VATsNamed(s string) (out []Found) {
	for _, n := range vatNames() {
		out = append(out, n.find(n.behind, s)...)
	}
	return out
}

// VATsUnder gives the VAT number that a cell is, under a caption that has its name.
func VATsUnder(caption, cell string) (out []Found) {
	for _, n := range vatNames() {
		if f := n.find(n.alone, cell); f != nil && n.name.MatchString(caption) {
			out = append(out, f...)
		}
	}
	return out
}

// TaxedIn gives the countries whose tax numbers stand on a line with check digits that hold.
func TaxedIn(line string) []*locale.Entry {
	if d, _ := Counts(line); d < 7 {
		return nil
	}
	var out []*locale.Entry
	for _, f := range append(FindCodes(doc.VATID, line, Hints{}), VATsNamed(line)...) {
		if holds, _ := CheckVAT(f.Value); holds {
			out = append(out, vatCountry(f.Value))
		}
	}
	return out
}
