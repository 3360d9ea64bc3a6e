package value

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
)

// currencies is what stands for currencies in print.
type currencies struct {
	codes  map[string]bool
	signs  map[string]string   // in capitals, with the code of the currency
	shared map[string][]string // signs that several have, with all their codes
	beside map[string]bool     // codes that mean something else unless an amount is right beside them
	word   map[string]bool     // codes that mean something else there too
	mils   map[string]bool     // currencies with thousandths
}

var known = sync.OnceValue(func() currencies {
	out := currencies{map[string]bool{}, map[string]string{}, map[string][]string{}, map[string]bool{}, map[string]bool{}, map[string]bool{}}
	for _, e := range locale.All() {
		for _, c := range e.Currencies {
			out.codes[c.Code] = true
			out.beside[c.Code], out.word[c.Code], out.mils[c.Code] = c.Beside, c.Word, c.Places == 3
			for _, s := range c.Signs {
				out.signs[strings.ToUpper(s)] = c.Code
			}
			for _, s := range c.Shared {
				if s = strings.ToUpper(s); !slices.Contains(out.shared[s], c.Code) { // several countries have the same francs
					out.shared[s] = append(out.shared[s], c.Code)
				}
			}
		}
	}
	return out
})

var (
	leadLetters  = regexp.MustCompile(`^([\p{L}]{0,4}[\p{Sc}.]?)\s*([-–−+(]?\s*[\d.,].*)$`)
	trailLetters = regexp.MustCompile(`^(.*?[\d)\-–−])\s*([\p{L}]{0,5}[\p{Sc}.]?)$`)
	anyCode      = regexp.MustCompile(`[\p{L}]{2,5}\$?|\p{Sc}`)
)

// currencyOf gives the code that s stands for. A sign that several currencies share stands for that of the
// document; where it is none of them, a dollar is American, and nobody knows which crown a "kr" is.
func currencyOf(s string, h Hints) (code string, ok bool) {
	u := strings.ToUpper(strings.TrimSpace(s))
	if code := strings.TrimSuffix(u, "$"); known().codes[code] { // "USD$ 12.00" too
		return code, true
	}
	shared := known().shared[u]
	if slices.Contains(shared, h.Currency) {
		return h.Currency, true
	}
	code = known().signs[u]
	return code, code != "" || len(shared) > 0
}

// CutCurrency takes the sign or code of a currency off the front or end of s.
func CutCurrency(s string, h Hints) (rest, currency string) {
	if m := leadLetters.FindStringSubmatch(s); m != nil && m[1] != "" {
		if c, ok := currencyOf(m[1], h); ok && (c == h.Currency || !known().word[c]) {
			s, currency = m[2], c
		}
	}
	if m := trailLetters.FindStringSubmatch(s); m != nil && m[2] != "" && m[2] != "." {
		if c, ok := currencyOf(m[2], h); ok && (c == h.Currency || !known().word[c]) {
			s = m[1]
			if currency == "" || currency == "USD" && c != "USD" {
				currency = c
			}
		}
	}
	return strings.TrimSpace(s), currency
}

// canonicalCurrency finds the first sign or code of a currency in s.
func canonicalCurrency(s string, h Hints) (string, bool) {
	t := Tidy(s)
	if c, _ := currencyOf(t, h); c != "" {
		return c, true
	}
	if _, c := CutCurrency(t, h); c != "" {
		return c, true
	}
	for _, m := range anyCode.FindAllString(t, -1) {
		if c, _ := currencyOf(m, h); c != "" {
			return c, true
		}
	}
	return "", false
}

// currencySign is a sign or code of a currency; letters that may mean something else have an amount behind them.
var currencySign = locale.NewPattern(`\b({money letters})\s?\d[\d.,]*[.,]\d{2,3}(?:[^\d.]|$)|\d\s?({money letters})(?:\PL|$)|(\b[A-Z]{1,3}\$|\p{Sc}|\b[A-Z]{3}(?:\b|\d[\d.,]*[.,]\d\d\b)|{lone signs})`)

// FindCurrencies finds the signs and codes of currencies that a text has, with the codes they stand for. A sign that
// several currencies share, of which the rest of the document does not say whose it is, stands for "".
func FindCurrencies(s string, h Hints) []Found {
	var out []Found
	for _, m := range currencySign.FindAllStringSubmatchIndex(s, -1) {
		from, to := max(m[2], m[4], m[6]), max(m[3], m[5], m[7]) // of the one alternative that matched
		sign := s[from:to]
		if i := strings.IndexAny(sign, "0123456789"); i > 0 {
			sign = sign[:i] // "EUR12.00"
		}
		sign = strings.TrimSpace(sign)
		if _, ok := currencyOf(sign, h); !ok && strings.HasSuffix(sign, "$") {
			from, sign = to-1, "$" // "TAX$0.50"
		}
		if c, ok := currencyOf(sign, h); ok && !aWord(sign, s[:from], s[from+len(sign):], h) {
			out = append(out, Found{c, from, from + len(sign)})
		}
	}
	for _, n := range CurrencyNamed(s) {
		if !slices.ContainsFunc(out, func(f Found) bool { return f.Start < n.End && n.Start < f.End }) {
			out = append(out, n)
		}
	}
	return out
}

// CurrencyNamed gives the currencies that a text names in full, as in "all amounts in US dollars".
func CurrencyNamed(s string) []Found {
	var out []Found
	for _, n := range names() {
		for _, m := range n.form.FindAllStringIndex(s, -1) {
			out = append(out, Found{n.code, m[0], m[1]})
		}
	}
	return out
}

type currencyName struct {
	code string
	form *regexp.Regexp
}

var names = sync.OnceValue(func() []currencyName {
	var out []currencyName
	for _, e := range locale.All() {
		for _, c := range e.Currencies {
			if len(c.Names) > 0 {
				out = append(out, currencyName{c.Code, regexp.MustCompile(`(?i)` + locale.OneOf(c.Names))})
			}
		}
	}
	return out
})

// An amount right behind or before a code, with its decimals as the first group, or a bracket before the code.
var (
	amountAfter  = regexp.MustCompile(`^[\s:]*\d[\d.,' ]*[.,](\d{2,3})(?:[^\d.,]|$)`)
	amountBefore = regexp.MustCompile(`(?:[.,](\d{2,3})\s?|\()$`)
)

// aWord says whether the code of a currency is something else where it stands, between before and after, on a page that does
// not show its country: BHD ends the names of Malaysian companies, and TRY is English.
func aWord(code, before, after string, h Hints) bool {
	k := known()
	if code == h.Currency {
		return false
	}
	fits := func(m []string) bool { return m != nil && (!k.mils[code] || len(m[1]) != 2) }
	return k.word[code] || k.beside[code] && !fits(amountAfter.FindStringSubmatch(after)) && !fits(amountBefore.FindStringSubmatch(before))
}

// SharedSign gives the currencies that a sign may stand for which says nothing by itself, as "kr".
func SharedSign(sign string) []string { return known().shared[strings.ToUpper(sign)] }

// glued finds by currency the letters that are its sign right before a digit.
var glued = sync.OnceValue(func() map[string]*regexp.Regexp {
	out := map[string]*regexp.Regexp{}
	for _, e := range locale.All() {
		for _, c := range e.Currencies {
			if len(c.Glued) > 0 {
				out[c.Code] = regexp.MustCompile(`(^|[\s(-])(?:` + strings.Join(c.Glued, "|") + `)(\d)`)
			}
		}
	}
	return out
})

// WithoutGlued blanks the letters that are signs of a document's currency: R100 is 100 in South Africa. What is left
// stands where it stood.
func WithoutGlued(text, currency string) string {
	if re := glued()[currency]; re != nil {
		return re.ReplaceAllString(text, "$1 $2")
	}
	return text
}
