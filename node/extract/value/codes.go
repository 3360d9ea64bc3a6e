package value

import (
	"regexp"
	"strings"
	"sync"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/locale"
)

var (
	// IBANLike finds what may be an IBAN: Canonical says whether it is one.
	IBANLike = regexp.MustCompile(`[A-Z]{2}\s?[\dOIlS]{2}(?:\s?[A-Z0-9OIlS]{2,4}){3,8}(?:\s?[A-Z0-9]{1,3})?`)
	// VATLike finds what may be a VAT number.
	VATLike = regexp.MustCompile(`\b(?:ATU|CHE|[A-Z]{2})[ .\-]?[A-Z0-9](?:[ .\-]?[A-Z0-9]){6,12}`) // not into the next cell
)

// Compact gives the letters and digits of s in upper case, without blanks.
func Compact(s string) string {
	return strings.ReplaceAll(Fold(s), " ", "")
}

// CanonicalIdentifier drops blanks and what stands around an identifier; marks
// inside it stay, for they are part of how the sender writes it.
func CanonicalIdentifier(s string) (string, bool) {
	t := strings.ToUpper(strings.Join(strings.Fields(norm.NFKC.String(s)), ""))
	t = strings.Trim(t, `.,:;#*"'|<>=`)
	if strings.HasPrefix(t, "(") && strings.HasSuffix(t, ")") {
		t = t[1 : len(t)-1]
	}
	if d, l := Counts(t); d+l == 0 || len(t) > 64 {
		return "", false
	}
	return t, true
}

var ibanForm = regexp.MustCompile(`^[A-Z]{2}\d{2}[A-Z0-9]{11,30}$`)

// IBANLength is the length of a country's IBANs; 0 where it is not known.
func IBANLength(country string) int {
	n := 0
	for _, p := range ibanParts(country) {
		n += p.count
	}
	if n > 0 {
		n += len("DE00")
	}
	return n
}

// ibanPart is a part of an IBAN behind the check digits: digits (n), letters (a) or either (c).
type ibanPart struct {
	kind  byte
	count int
}

func ibanParts(country string) []ibanPart {
	e := locale.Country(country)
	if e == nil {
		return nil
	}
	var out []ibanPart
	for _, c := range e.IBAN {
		if IsDigit(c) {
			out[len(out)-1].count = out[len(out)-1].count*10 + int(c-'0')
		} else {
			out = append(out, ibanPart{kind: byte(c)})
		}
	}
	return out
}

// canonicalIBAN gives an IBAN without blanks when its length and its check
// digits (ISO 7064, modulo 97) hold. Letters that OCR put where only a digit can
// stand are read as that digit and the other way round, and a long run of zeros
// is made as long as the country's numbers are: OCR miscounts them.
func canonicalIBAN(s string) (string, bool) {
	t := Compact(s)
	if len(t) < 13 || len(t) > 36 {
		return "", false
	}
	if IBANHolds(t) {
		return t, true
	}
	t = ibanShaped(t)
	if IBANHolds(t) {
		return t, true
	}
	if n := IBANLength(t[:2]); n > 0 && n != len(t) && Abs(n-len(t)) <= 3 {
		if at := strings.Index(t, "00000"); at > 3 {
			end := at
			for end < len(t) && t[end] == '0' {
				end++
			}
			if zeros := end - at + n - len(t); zeros > 3 {
				if v := ibanShaped(t[:at] + strings.Repeat("0", zeros) + t[end:]); IBANHolds(v) {
					return v, true
				}
			}
		}
	}
	return "", false
}

// ibanShaped reads each character as a letter or a digit, whichever the country
// has at its place.
func ibanShaped(t string) string {
	b := []byte(t)
	for i := 0; i < 4; i++ {
		b[i] = asPart(b[i], "aann"[i])
	}
	at := 4
	for _, p := range ibanParts(string(b[:2])) {
		for n := p.count; n > 0 && at < len(b); n-- {
			b[at] = asPart(b[at], p.kind)
			at++
		}
	}
	return string(b)
}

// asPart reads a character as a digit or letter that OCR takes it for.
func asPart(c, kind byte) byte {
	switch d, ok := DigitOf(rune(c)); {
	case kind == 'n' && c == 'L':
		return '1'
	case kind == 'n' && c == 'G':
		return '6'
	case kind == 'n' && ok:
		return d
	case kind == 'a':
		if i := strings.IndexByte("0158", c); i >= 0 {
			return "OISB"[i]
		}
	}
	return c
}

// IBANHolds says whether an IBAN has the length of its country and its check digits hold.
func IBANHolds(t string) bool {
	if !ibanForm.MatchString(t) {
		return false
	}
	if n := IBANLength(t[:2]); n > 0 && n != len(t) {
		return false
	}
	rest := 0
	for _, c := range t[4:] + t[:4] {
		if IsDigit(c) {
			rest = (rest*10 + int(c-'0')) % 97
		} else {
			rest = (rest*100 + int(c-'A') + 10) % 97
		}
	}
	return rest == 1
}

// EmailForm finds an address for e-mail.
var EmailForm = regexp.MustCompile(`(?i)[a-z0-9][a-z0-9._%+\-]*@[a-z0-9](?:[a-z0-9\-]*[a-z0-9])?(?:\.[a-z0-9\-]+)*\.[a-z]{2,12}`)

func canonicalEmail(s string) (string, bool) {
	m := EmailForm.FindString(strings.ReplaceAll(norm.NFKC.String(s), " ", ""))
	return strings.ToLower(m), m != ""
}

// PhoneForm finds what may be a telephone number.
var PhoneForm = regexp.MustCompile(`(?:\+|00)?\s?\(?\d[\d\s()./\-–]{5,22}\d`)

// canonicalPhone keeps the digits of a telephone number and the plus before it.
func canonicalPhone(s string) (string, bool) {
	t := Tidy(s)
	m := PhoneForm.FindString(t)
	if m == "" {
		return "", false
	}
	m = strings.Replace(m, "(0)", "", 1)
	plus := strings.HasPrefix(strings.TrimSpace(m), "+")
	var b strings.Builder
	for _, r := range m {
		if IsDigit(r) {
			b.WriteRune(r)
		}
	}
	v := b.String()
	if strings.HasPrefix(v, "00") && !plus {
		v, plus = v[2:], true
	}
	if len(v) < 6 || len(v) > 15 {
		return "", false
	}
	if plus {
		v = "+" + v
	}
	return v, true
}

// countries maps names of countries, in the form of Squash, to their codes.
var countries = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, e := range locale.All() {
		if e.Code == "" {
			continue // a language
		}
		for _, name := range append([]string{e.Name}, e.Names...) {
			out[Squash(name)] = e.Code
		}
	}
	return out
})

// CanonicalCountry gives the code of a country by its code or its name in any language.
func CanonicalCountry(s string) (string, bool) {
	t := strings.ToUpper(strings.TrimSpace(s))
	if t == "UK" {
		return "GB", true
	}
	if locale.Country(t) != nil && t != "EU" {
		return t, true
	}
	c := countries()[Squash(s)]
	return c, c != "" && c != "EU"
}
