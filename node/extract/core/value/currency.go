package value

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Lookup tables for the printed forms of currencies.
var (
	currencies = currencyTable(func(c locale.Currency, to map[string]locale.Currency) { to[c.Code] = c })
	// signs maps upper-case currency signs to currency codes.
	signs = currencyTable(func(c locale.Currency, to map[string]string) {
		for _, s := range c.Signs {
			to[strings.ToUpper(s)] = c.Code
		}
	})
	// sharedSigns maps signs that several currencies use to all their codes.
	sharedSigns = currencyTable(func(c locale.Currency, to map[string][]string) {
		for _, s := range c.Shared {
			if s = strings.ToUpper(s); !slices.Contains(to[s], c.Code) { // several countries use the same franc
				to[s] = append(to[s], c.Code)
			}
		}
	})
	// currencyNames maps each currency code to a pattern for the currency's full names.
	currencyNames = currencyTable(func(c locale.Currency, to map[string]*pattern.Pattern) {
		if len(c.Names) > 0 {
			to[c.Code] = pattern.Lazy(func() string { return `(?i)` + locale.OneOf(c.Names) })
		}
	})
	// currencyUnits maps each currency code to a pattern for the words for the currency's unit.
	currencyUnits = currencyTable(func(c locale.Currency, to map[string]*pattern.Pattern) {
		if len(c.Units) > 0 {
			to[c.Code] = pattern.Lazy(func() string { return `(?i)` + locale.OneOf(c.Units) })
		}
	})
	// gluedSigns maps each currency code to a pattern for letters that are its sign only directly before a digit.
	gluedSigns = currencyTable(func(c locale.Currency, to map[string]*pattern.Pattern) {
		if len(c.Glued) > 0 {
			to[c.Code] = pattern.New(`(^|[\s(-])(?:` + strings.Join(c.Glued, "|") + `)(\d)`)
		}
	})
)

// currencyTable creates a lookup table about currencies that is built on first use. The returned function returns
// the table. To build it, add is called with the map once for every currency of every locale.
func currencyTable[V any](add func(locale.Currency, map[string]V)) func() map[string]V {
	return lazyLocaleMap(func(e *locale.Entry, to map[string]V) {
		for _, c := range e.Currencies {
			add(c, to)
		}
	})
}

var (
	leadLetters  = pattern.New(`^([\p{L}]{0,4}[\p{Sc}.]?)\s*([-–−+(]?\s*[\d.,].*)$`)
	trailLetters = pattern.New(`^(.*?[\d)\-–−])\s*([\p{L}]{0,5}[\p{Sc}.]?)$`)
	anyCode      = pattern.New(`[\p{L}]{2,5}\$?|\p{Sc}`)
)

// currencyOf converts s, a currency sign such as "€" or a currency code, to its ISO code. ok reports whether s
// denotes a currency at all. A sign that several currencies share resolves to the document's currency in h, if
// that currency uses it. Otherwise "$" means USD, and a sign such as "kr" yields "" with ok true.
func currencyOf(s string, h Hints) (code string, ok bool) {
	u := strings.ToUpper(strings.TrimSpace(s))
	if code := strings.TrimSuffix(u, "$"); currencies()[code].Code != "" { // "USD$ 12.00" too
		return code, true
	}
	shared := sharedSigns()[u]
	if slices.Contains(shared, h.Currency) {
		return h.Currency, true
	}
	code = signs()[u]
	return code, code != "" || len(shared) > 0
}

// CutCurrency removes a currency sign or code from the start or end of s and returns the rest and the currency
// code.
func CutCurrency(s string, h Hints) (rest, currency string) {
	cut := func(sign, number string) {
		if c, ok := currencyOf(sign, h); ok && (c == h.Currency || !currencies()[c].Word) {
			if s = number; currency == "" || currency == "USD" { // "$5 CAD"
				currency = c
			}
		}
	}
	if m := leadLetters.FindStringSubmatch(s); m != nil {
		cut(m[1], m[2])
	}
	if m := trailLetters.FindStringSubmatch(s); m != nil {
		cut(m[2], m[1])
	}
	return strings.TrimSpace(s), currency
}

// canonicalCurrency returns the code of the first currency sign or code in s.
func canonicalCurrency(s string, h Hints) (string, bool) {
	t := Tidy(s)
	_, beside := CutCurrency(t, h)
	for _, m := range append([]string{t, beside}, anyCode.FindAllString(t, -1)...) {
		if c, _ := currencyOf(m, h); c != "" {
			return c, true
		}
	}
	return "", false
}

// currencySign matches a currency sign or code. Ambiguous letters match only next to an amount.
var currencySign = locale.NewPattern(`\b({money letters})\s?\d[\d.,]*[.,]\d{2,3}(?:[^\d.]|$)|\d\s?({money letters})(?:\PL|$)|(\b[A-Z]{1,3}\$|\p{Sc}|\b[A-Z]{3}(?:\b|\d[\d.,]*[.,]\d\d\b)|{lone signs})`)

// FindCurrencies returns the currency signs, codes and names in s, each with its currency code. The code is "" for
// a shared sign that the hints do not resolve.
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
		if c, ok := currencyOf(sign, h); ok && !isOrdinaryWord(sign, s[:from], s[from+len(sign):], h) {
			out = append(out, Found{c, from, from + len(sign)})
		}
	}
	for _, n := range FindCurrencyNames(s) {
		if !slices.ContainsFunc(out, func(f Found) bool { return f.overlaps(n.Start, n.End) }) {
			out = append(out, n)
		}
	}
	return out
}

// anyCurrencyName matches the full name of any currency, which few texts have.
var anyCurrencyName = pattern.Lazy(func() string {
	var names []string
	for _, e := range locale.All() {
		for _, c := range e.Currencies {
			names = append(names, c.Names...)
		}
	}
	return `(?i)` + locale.OneOf(names)
})

// FindCurrencyNames returns the currencies that s names in full, as in "all amounts in US dollars".
func FindCurrencyNames(s string) []Found {
	if !anyCurrencyName.MatchString(s) {
		return nil
	}
	var out []Found
	for code, name := range currencyNames() {
		for _, m := range name.FindAllStringIndex(s, -1) {
			out = append(out, Found{code, m[0], m[1]})
		}
	}
	slices.SortFunc(out, func(a, b Found) int { return cmp.Or(a.Start-b.Start, cmp.Compare(a.Value, b.Value)) })
	return out
}

// NamesCurrencyUnit reports whether s has a word for the unit of a currency, such as "dollars" for CAD. currency is
// an ISO 4217 code.
func NamesCurrencyUnit(s, currency string) bool {
	unit := currencyUnits()[currency]
	return unit != nil && unit.MatchString(s)
}

// Patterns for an amount directly after or before a currency code, capturing its decimals, or for a bracket before
// the code.
var (
	amountAfter  = pattern.New(`^[\s:]*\d[\d.,' ]*[.,](\d{2,3})(?:[^\d.,]|$)`)
	amountBefore = pattern.New(`(?:[.,](\d{2,3})\s?|\()$`)
)

// isOrdinaryWord reports whether three letters that look like a currency code are really an ordinary word. For
// example, BHD ends Malaysian company names, and TRY is English. before and after are the text on either side of
// code. The document's own currency, given in h, is never treated as a word.
func isOrdinaryWord(code, before, after string, h Hints) bool {
	c := currencies()[code]
	fits := func(m []string) bool { return m != nil && (c.Places != 3 || len(m[1]) != 2) }
	return code != h.Currency && (c.Word || c.Beside && !fits(amountAfter.FindStringSubmatch(after)) && !fits(amountBefore.FindStringSubmatch(before)))
}

// CurrenciesForSign returns the codes of the currencies that an ambiguous sign such as "kr" may denote.
func CurrenciesForSign(sign string) []string { return sharedSigns()[strings.ToUpper(sign)] }

// BlankAttachedCurrency blanks out a currency sign made of letters where it is attached to a number, so that the South
// African "R100" becomes " 100". currency is the ISO code of the currency whose sign to remove. The remaining text
// keeps its byte offsets.
func BlankAttachedCurrency(text, currency string) string {
	if re := gluedSigns()[currency]; re != nil {
		return re.ReplaceAllString(text, "$1 $2")
	}
	return text
}

// IsCurrency reports whether s is a currency sign or code, and nothing else.
func IsCurrency(s string) bool {
	_, ok := currencyOf(s, Hints{})
	return ok
}
