package value

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/textmatch"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// codeForms match possible values of each field type. Canonical validates the matches.
var codeForms = map[doc.FieldType]finder{
	doc.IBAN:  pattern.New(`[A-Z]{2}\s?[\dOIlS]{2}(?:\s?[A-Z0-9OIlS]{2,4}){3,8}(?:\s?[A-Z0-9]{1,3})?`),
	doc.VATID: pattern.New(`\b(?:ATU|CHE|[A-Z]{2})[ .\-]?[A-Z0-9](?:[ .\-]?[A-Z0-9]){6,12}`), // does not extend into the next cell
	doc.Email: EmailForm,
	doc.Phone: phoneForm,
}

// FindCodes returns all values of type ft in s. ft selects IBANs, VAT numbers, e-mail addresses or telephone
// numbers. After an invalid match the search resumes at the next word, because a valid value may start inside that
// match, as in "UID ATU13585627".
func FindCodes(ft doc.FieldType, s string, h Hints) []Found {
	var out []Found
	for m := findFrom(codeForms[ft], s, 0); m != nil; {
		start, end := m[0], m[1]
		v, ok := Canonical(ft, s[start:end], h)
		ok = ok && !(ft == doc.VATID && end < len(s) && s[end] >= 'a' && s[end] <= 'z') // "IE6388047V Partners"
		for !ok && (ft == doc.IBAN || ft == doc.VATID) {                                // the match may have run into the next word
			if end = start + strings.LastIndexAny(s[start:end], " \t-."); end <= start+6 {
				break
			}
			v, ok = Canonical(ft, s[start:end], h)
		}
		if ok && (ft != doc.VATID || !groupedIBAN.MatchString(s[start:])) {
			out = append(out, Found{v, start, end})
		} else if end = start + 1 + strings.IndexAny(s[start:], " \t"); end == start {
			break
		}
		m = findFrom(codeForms[ft], s, end)
	}
	return out
}

// groupedIBAN matches the start of an IBAN in groups of four, even if it is misread. No VAT ID has so many digits.
var groupedIBAN = pattern.New(`^[A-Z]{2}\d\d(?: \d{4}){3}`)

// BeginsIBAN reports whether the VAT ID vat is only the beginning of one of accounts.
func BeginsIBAN(vat string, accounts []string) bool {
	vat = Compact(vat)
	return vat != "" && slices.ContainsFunc(accounts, func(account string) bool {
		return len(account) > len(vat) && strings.HasPrefix(account, vat) && IBANLength(account[:2]) > 0
	})
}

// Compact returns only the letters and digits of s, in upper case.
func Compact(s string) string { return strings.Map(alnumOnly, strings.ToUpper(norm.NFKC.String(s))) }

// CanonicalIdentifier returns textmatch.Plain(s) in upper case and without surrounding punctuation. Inner punctuation
// is kept, because it is part of the sender's format. It returns false if the result has no letter or digit or
// exceeds 64 bytes.
func CanonicalIdentifier(s string) (string, bool) {
	t := strings.ToUpper(textmatch.Plain(strings.ReplaceAll(s, "\u00ad", "-"))) // a PDF shows a soft hyphen
	t = strings.Trim(t, `.,:;#*"'|<>=`)
	if strings.HasPrefix(t, "(") && strings.HasSuffix(t, ")") {
		t = t[1 : len(t)-1]
	}
	if d, l := Counts(t); d+l == 0 || len(t) > 64 {
		return "", false
	}
	return t, true
}

// ibanForm matches the start of a text that is shaped like an IBAN.
var ibanForm = pattern.New(`^[A-Z]{2}\d{2}[A-Z0-9]{8,30}`)

// leastIBAN is the length of the shortest IBANs, those of Norway.
const leastIBAN = 15

// IBANCandidate returns the IBAN-shaped start of s in compact form, whether or not its check digits are valid, or ""
// if there is none.
func IBANCandidate(s string) string {
	v := ibanForm.FindString(Compact(s))
	if n := IBANLength(v[:min(2, len(v))]); n > 0 && n < len(v) {
		return v[:n] // the next word was attached
	}
	return v
}

// IBANLength returns the length of a country's IBANs, or 0 if it is unknown.
func IBANLength(country string) int { return len(locale.IBANFormat(country)) }

// canonicalIBAN validates s as an IBAN and returns it without spaces. It returns false if the length or the check
// digits (ISO 7064, modulo 97) are wrong. It first corrects two kinds of OCR error. One is a letter read for a
// digit, or the reverse. The other is a long run of zeros with the wrong length, which it adjusts to the country's
// IBAN length.
func canonicalIBAN(s string) (string, bool) {
	t := Compact(s)
	if len(t) < 13 || len(t) > 36 {
		return "", false
	}
	shaped := fixIBANCharacters(t)
	tries := []string{t, shaped}
	if at, missing := strings.Index(shaped, "00000"), IBANLength(shaped[:2])-len(t); at > 3 && Abs(missing) <= 3 {
		rest := strings.TrimLeft(shaped[at:], "0")
		if zeros := len(t) - at - len(rest) + missing; zeros > 3 {
			tries = append(tries, fixIBANCharacters(shaped[:at]+strings.Repeat("0", zeros)+rest))
		}
	}
	if i := slices.IndexFunc(tries, IsValidIBAN); i >= 0 {
		return tries[i], true
	}
	return "", false
}

// fixIBANCharacters converts each character of t to a letter or a digit, whichever the country's IBAN format
// requires at its position.
func fixIBANCharacters(t string) string {
	b := []byte(t)
	b[0], b[1] = byte(asCapital(rune(b[0]))), byte(asCapital(rune(b[1])))
	places := cmp.Or(locale.IBANFormat(string(b[:2])), "aann")
	for i := range min(len(b), len(places)) {
		switch c := rune(b[i]); places[i] {
		case 'n':
			b[i] = byte(AsDigit(Swap(c, "LG", "16")))
		case 'a':
			b[i] = byte(asCapital(c))
		}
	}
	return string(b)
}

// IsValidIBAN reports whether the compact IBAN t has the right length for its country and valid check digits.
func IsValidIBAN(t string) bool {
	if len(t) < leastIBAN || IBANCandidate(t) != t || len(t) < IBANLength(t[:2]) {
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

// EmailForm matches an e-mail address.
var EmailForm = pattern.New(`(?i)[a-z0-9][a-z0-9._%+\-]*@[a-z0-9](?:[a-z0-9\-]*[a-z0-9])?(?:\.[a-z0-9\-]+)*\.[a-z]{2,12}`)

// canonicalEmail returns the first e-mail address in s, in lower case and ignoring spaces, or false if there is
// none.
func canonicalEmail(s string) (string, bool) {
	m := EmailForm.FindString(strings.ReplaceAll(norm.NFKC.String(s), " ", ""))
	return strings.ToLower(m), m != ""
}

// phoneForm matches a possible telephone number.
var phoneForm = pattern.New(`(?:\+|00)?\s?\(?\d[\d\s()./\-–]{5,22}\d`)

// canonicalPhone returns the digits of the telephone number in s, with a leading plus if the number is
// international. It returns false unless the number has 6 to 15 digits.
func canonicalPhone(s string) (string, bool) {
	m := strings.Replace(phoneForm.FindString(Tidy(s)), "(0)", "", 1)
	v, plus := strings.Map(alnumOnly, m), ""
	if strings.HasPrefix(m, "+") {
		plus = "+"
	} else if strings.HasPrefix(v, "00") {
		v, plus = v[2:], "+"
	}
	if len(v) < 6 || len(v) > 15 {
		return "", false
	}
	return plus + v, true
}

// countries returns a map from country names, normalised with Squash, to country codes.
var countries = lazyLocaleMap(func(e *locale.Entry, to map[string]string) {
	for _, name := range append([]string{e.Name}, e.Names...) {
		if e.Code != "" { // skip entries that are only languages
			to[Squash(name)] = e.Code
		}
	}
})

// CanonicalCountry returns the ISO code of a country given by its code or by its name in any language.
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
