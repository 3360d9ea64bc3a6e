package value

import (
	"regexp"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
)

// vatForms holds the form of each country's VAT numbers.
var vatForms = sync.OnceValue(func() map[*locale.Entry]*regexp.Regexp {
	out := map[*locale.Entry]*regexp.Regexp{}
	for _, e := range locale.All() {
		if e.VAT.Form != "" {
			out[e] = regexp.MustCompile(`^` + e.VATLetters() + `(?:` + e.VAT.Form + `)$`)
		}
	}
	return out
})

// vatCountry gives the country of a VAT number, by the letters it begins with or by its form where it
// has none; nil for no country.
func vatCountry(v string) *locale.Entry {
	for e, form := range vatForms() {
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
	return e != nil && vatForms()[e].MatchString(v)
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

// plainDigits are forms of a fixed number of digits.
var plainDigits = regexp.MustCompile(`^(?:\[01\])?\\d\{\d+\}$`)

func vatDigits(t string) string {
	e := vatCountry(t)
	if e == nil || !plainDigits.MatchString(e.VAT.Form) || !mostlyDigits(t[2:]) {
		return t
	}
	var b strings.Builder
	b.WriteString(t[:2])
	for _, r := range t[2:] {
		d, ok := DigitOf(r)
		if r == 'L' { // a small l, before it was made a capital
			d, ok = '1', true
		}
		if !ok {
			return t
		}
		b.WriteByte(d)
	}
	return b.String()
}

// CheckVAT says whether the check digits of a canonical VAT number hold; known
// is false for countries whose rule is not written down.
func CheckVAT(v string) (holds, known bool) {
	if e := vatCountry(v); e != nil {
		return e.VAT.Holds(v)
	}
	return false, false
}

// VATName is what a country calls its VAT numbers, and how they are printed there.
type VATName struct {
	Country             string
	Name, Beside, Alone *regexp.Regexp
}

// NationalVAT gives the countries whose numbers are printed without the letters of the country.
var NationalVAT = sync.OnceValue(func() []VATName {
	var out []VATName
	between := `\W{0,3}(?:` + locale.Any("-numbers") + `|č\.?)?\W{0,3}`
	for _, e := range locale.All() {
		if len(e.VAT.Names) == 0 {
			continue
		}
		name := `(?i)` + locale.OneOf(e.VAT.Names)
		out = append(out, VATName{e.VATLetters(), regexp.MustCompile(name), regexp.MustCompile(name + between + `(` + e.VAT.Printed + `)\b`),
			regexp.MustCompile(`^(?:` + e.VAT.Printed + `)$`)})
	}
	return out
})

var vatPrinted = regexp.MustCompile(`\b[A-Z]{2,3}[ -]?\d[\dA-Z][\dA-Z .-]{5,14}\b`)

// TaxedIn gives the countries whose tax numbers stand on a line with check digits that hold.
func TaxedIn(line string) []*locale.Entry {
	if d, _ := Counts(line); d < 7 {
		return nil
	}
	var out []*locale.Entry
	add := func(number string) {
		if v, ok := canonicalVAT(number, ""); ok {
			if holds, known := CheckVAT(v); holds && known {
				out = append(out, vatCountry(v))
			}
		}
	}
	for _, s := range vatPrinted.FindAllString(line, -1) {
		add(s)
	}
	for _, n := range NationalVAT() {
		if m := n.Beside.FindStringSubmatch(line); m != nil { // telephone numbers stand alone, too
			add(n.Country + m[len(m)-1])
		}
	}
	return out
}
