package locale

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// countryPatterns holds the regular expressions that detect a country in a document's text. A pattern is nil if
// the country has no data for it.
type countryPatterns struct {
	country         *Entry
	shows, suggests *pattern.Pattern // shows matches text unique to the country; suggests matches its common words and towns
	address         *pattern.Pattern // IBANs, with or without spaces, and region plus postcode: "TX 78701"
	hasRegions      bool             // address matches more than IBANs
}

// ibanStart matches the beginning of any country's IBAN.
var ibanStart = pattern.New(`\b[A-Z]{2}\d\d`)

var allCountryPatterns = sync.OnceValue(func() (out []countryPatterns) {
	place := strings.NewReplacer("n", ` ?\d`, "a", ` ?[A-Z]`, "c", ` ?[\dA-Z]`)
	for _, e := range All() {
		if e.fromWorldFile {
			continue // its words are in worldWordIndex
		}
		m := countryPatterns{country: e, shows: wordsPattern(e.Shows), suggests: wordsPattern(e.Suggests)}
		var forms []string
		if e.IBAN != "" {
			forms = append(forms, e.Code+`\d\d`+place.Replace(IBANFormat(e.Code)[len("DE00"):]))
		}
		if m.hasRegions = slices.Contains(e.Place.Lines, "town region postcode"); m.hasRegions {
			forms = append(forms, `(?:`+strings.Join(e.Place.Regions, `|`)+`)\b,?\s+(?:`+e.Place.Postcode+`)`)
		}
		if forms != nil {
			m.address = pattern.Lazy(func() string { return `\b(?:` + strings.Join(forms, `|`) + `)\b` })
		}
		out = append(out, m)
	}
	return out
})

// anyCountry returns a pattern for the words that list returns for any of allCountryPatterns. Most lines have none, and
// are ruled out in one pass.
func anyCountry(list func(*Entry) []string) *pattern.Pattern {
	build := func(latinOnly bool) func() string {
		return func() string {
			var words []string
			for _, m := range allCountryPatterns() {
				words = append(words, list(m.country)...)
			}
			return `(?i)` + OneOf(wordsOfScript(words, latinOnly))
		}
	}
	return pattern.LazyByScript(build(false), build(true))
}

var (
	anyShows    = anyCountry(func(e *Entry) []string { return e.Shows })
	anySuggests = anyCountry(func(e *Entry) []string { return e.Suggests })
)

// wordsPattern returns a case-insensitive pattern for words, or nil if there are none.
func wordsPattern(words []string) *pattern.Pattern {
	if len(words) == 0 {
		return nil
	}
	return pattern.Lazy(func() string { return `(?i)` + OneOf(words) })
}

// matchesPattern reports whether p is non-nil and matches line.
func matchesPattern(p *pattern.Pattern, line string) bool {
	return p != nil && p.MatchString(line)
}

// IBANFormat returns the format of a country's IBANs, with one letter for each character position. The letter n
// stands for a digit, a for a letter and c for either. It returns "" if the format is unknown.
func IBANFormat(country string) string {
	e := Country(country)
	if e == nil || e.IBAN == "" {
		return ""
	}
	places, kinds := "aann", strings.FieldsFunc(e.IBAN, unicode.IsDigit)
	for i, count := range strings.FieldsFunc(e.IBAN, unicode.IsLetter) {
		n, _ := strconv.Atoi(count)
		places += strings.Repeat(kinds[i], n)
	}
	return places
}

// Patterns for contact details that identify a country: an international phone number, and a web or e-mail
// address.
var (
	phoneAbroad = pattern.New(`\+\s?(\d{1,3})[\d\s()./-]{5,}`)
	siteAddress = pattern.New(`(?:(?:@|[wW]{3}\s?\.\s?|//)[\w.-]*?[\w-]{2}\s?|^\s*[a-z\d-]{5,})\.\s?(com?\.[a-z]{2}|[a-zA-Z]{2})(?:[\s/,;|)]|$)`)
)

// byContactCode returns the countries by calling code and by domain suffix.
var byContactCode = sync.OnceValue(func() map[string]*Entry {
	out := map[string]*Entry{}
	for _, e := range All() {
		if e.Phone != "" {
			out[e.Phone] = e
		}
		if e.Phone != "" || e.fromWorldFile {
			out[cmp.Or(e.Site, strings.ToLower(e.Code))] = e
		}
	}
	return out
})

// CountriesFromContacts returns the countries indicated by the phone numbers and the web and e-mail addresses in line.
func CountriesFromContacts(line string) []*Entry {
	var out []*Entry
	for _, m := range phoneAbroad.FindAllStringSubmatch(line, -1) {
		for n := len(m[1]); n > 0; n-- { // no calling code is a prefix of another
			if e := byContactCode()[m[1][:n]]; e != nil {
				out = append(out, e)
				break
			}
		}
	}
	for _, m := range siteAddress.FindAllStringSubmatch(line, -1) {
		end := strings.ToLower(m[1])
		e := byContactCode()[end]
		if _, last, ok := strings.Cut(end, "."); e == nil && ok {
			e = byContactCode()[last] // co.uk
		}
		if e != nil {
			out = append(out, e)
		}
	}
	return out
}

// worldWordIndex returns the countries of world.json by their "shows" and "suggests" words.
var worldWordIndex = sync.OnceValue(func() (out struct{ shows, suggests map[string]*Entry }) {
	out.shows, out.suggests = map[string]*Entry{}, map[string]*Entry{}
	for _, e := range All() {
		if !e.fromWorldFile {
			continue
		}
		for _, w := range e.Shows {
			out.shows[w] = e
		}
		for _, w := range e.Suggests {
			out.suggests[w], out.suggests[strings.ToUpper(w)] = e, e
		}
	}
	return out
})

// Shown returns the countries that a line of a document points to. shown are those identified by text unique to
// their documents, such as an IBAN or a tax name; suggested are those hinted at by a common word or a town.
func Shown(line string) (shown, suggested []*Entry) {
	for w := range strings.FieldsFuncSeq(line, noLetter) {
		if e := worldWordIndex().shows[w]; e != nil {
			shown = append(shown, e)
		}
		if e := worldWordIndex().suggests[w]; e != nil {
			suggested = append(suggested, e)
		}
	}
	shows, suggests := anyShows.MatchString(line), anySuggests.MatchString(line)
	hasDigit := strings.ContainsAny(line, "0123456789") // as every IBAN and postcode has
	hasIBAN := hasDigit && ibanStart.MatchString(line)
	for _, m := range allCountryPatterns() {
		mayHaveAddress := hasDigit && m.hasRegions || hasIBAN && strings.Contains(line, m.country.Code)
		if shows && matchesPattern(m.shows, line) || mayHaveAddress && matchesPattern(m.address, line) {
			shown = append(shown, m.country)
		}
		if suggests && matchesPattern(m.suggests, line) {
			suggested = append(suggested, m.country)
		}
	}
	return shown, suggested
}

// CurrencyEvidence finds evidence in line that a document comes from a country that uses the given currency. It returns
// the words that appear only on documents from such a country, such as a tax name. The words are in lower case and
// without separators. A matching address or IBAN format is returned as the word "address".
func CurrencyEvidence(line, currency string) []string {
	var out []string
	for _, m := range allCountryPatterns() {
		if !m.country.Uses(currency) {
			continue
		}
		if m.shows != nil {
			for _, w := range m.shows.FindAllString(line, -1) {
				out = append(out, strings.ToLower(strings.Join(strings.FieldsFunc(w, noLetter), "")))
			}
		}
		if matchesPattern(m.address, line) {
			out = append(out, "address")
		}
	}
	return out
}

func noLetter(r rune) bool { return !unicode.IsLetter(r) }

// CurrencyCode returns the ISO 4217 code of the country's current currency, or "" if the entry is a language.
func (e *Entry) CurrencyCode() string {
	if len(e.Currencies) == 0 {
		return ""
	}
	return e.Currencies[0].Code
}

// UsesBothDateOrders reports whether the country e uses both day-first and month-first dates.
func (e *Entry) UsesBothDateOrders() bool { return e.Code == "CA" }

// DayFirst reports whether a document's currency implies that its dates are written with the day first. This is
// the case if every country that currently uses the currency writes dates that way. It is false if no country uses
// the currency.
func DayFirst(currency string) bool {
	some := false
	for _, e := range All() {
		if currency != "" && e.CurrencyCode() == currency {
			if e.MonthFirst || e.UsesBothDateOrders() {
				return false
			}
			some = true
		}
	}
	return some
}

// RoundingStep returns the multiple of hundredths to which totals in a currency are customarily rounded, or 0 if
// they are not rounded. currency is an ISO 4217 code.
func RoundingStep(currency string) int64 {
	for _, e := range All() {
		for _, c := range e.Currencies {
			if c.Code == currency && c.Step > 0 {
				return c.Step
			}
		}
	}
	return 0
}

// IsWhole reports whether amounts in currency are usually printed without decimals.
func IsWhole(currency string) bool {
	return slices.ContainsFunc(All(), func(e *Entry) bool { return e.CurrencyCode() == currency && currency != "" && e.Currencies[0].Whole })
}

// Uses reports whether currency is the country's, or is a former currency that its invoices still print.
func (e *Entry) Uses(currency string) bool {
	return e.CurrencyCode() == currency || slices.ContainsFunc(e.Currencies, func(c Currency) bool { return c.Code == currency && c.Until > 0 })
}

// HasThreeDecimals reports whether amounts in currency have three decimal places, as ISO 4217 defines them.
func HasThreeDecimals(currency string) bool { return slices.Contains(threeDecimals(), currency) }

// ThreeDecimalCurrencies returns the codes of the currencies that have three decimal places.
func ThreeDecimalCurrencies() []string { return slices.Clone(threeDecimals()) }

var threeDecimals = sync.OnceValue(func() (codes []string) {
	for _, e := range All() {
		for _, c := range e.Currencies {
			if c.Places == 3 {
				codes = append(codes, c.Code)
			}
		}
	}
	slices.Sort(codes)
	return slices.Compact(codes)
})
