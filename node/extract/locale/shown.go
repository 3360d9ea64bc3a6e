package locale

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/pattern"
)

// marks are what tells a country on a page; nil for nothing.
type marks struct {
	country         *Entry
	shows, suggests *pattern.Pattern // words
	address         *pattern.Pattern // its IBANs, with or without blanks, and a region with a postcode behind it: "TX 78701"
}

var known = sync.OnceValue(func() (out []marks) {
	place := strings.NewReplacer("n", ` ?\d`, "a", ` ?[A-Z]`, "c", ` ?[\dA-Z]`)
	for _, e := range All() {
		if e.listed {
			continue // its words are looked up one by one
		}
		m := marks{country: e, shows: wordsForm(e.Shows), suggests: wordsForm(e.Suggests)}
		var forms []string
		if e.IBAN != "" {
			forms = append(forms, e.Code+`\d\d`+place.Replace(AccountPlaces(e.Code)[len("DE00"):]))
		}
		if slices.Contains(e.Place.Lines, "town region postcode") {
			forms = append(forms, `(?:`+strings.Join(e.Place.Regions, `|`)+`)\b,?\s+(?:`+e.Place.Postcode+`)`)
		}
		if forms != nil {
			m.address = pattern.New(`\b(?:` + strings.Join(forms, `|`) + `)\b`)
		}
		out = append(out, m)
	}
	return out
})

func wordsForm(words []string) *pattern.Pattern {
	if len(words) == 0 {
		return nil
	}
	return pattern.New(`(?i)` + OneOf(words))
}

func has(form *pattern.Pattern, line string) bool { return form != nil && form.MatchString(line) }

// AccountPlaces gives what stands at each place of a country's IBANs: n a digit, a a letter, c either; "" where that is not known.
func AccountPlaces(country string) string {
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

// How one reaches somebody tells the country: a telephone number with its prefix, a web or mail address.
var (
	phoneAbroad = pattern.New(`\+\s?(\d{1,3})[\d\s()./-]{5,}`)
	siteAddress = pattern.New(`(?:(?:@|[wW]{3}\s?\.\s?|//)[\w.-]*?[\w-]{2}\s?|^\s*[a-z\d-]{5,})\.\s?(com?\.[a-z]{2}|[a-zA-Z]{2})(?:[\s/,;|)]|$)`)
)

// reach holds the countries by their telephone prefix and by the end of their web addresses.
var reach = sync.OnceValue(func() map[string]*Entry {
	out := map[string]*Entry{}
	for _, e := range All() {
		if e.Phone != "" {
			out[e.Phone] = e
		}
		if e.Phone != "" || e.listed {
			out[cmp.Or(e.Site, strings.ToLower(e.Code))] = e
		}
	}
	return out
})

// Reached gives the countries that a line names by how somebody there is reached.
func Reached(line string) []*Entry {
	var out []*Entry
	for _, m := range phoneAbroad.FindAllStringSubmatch(line, -1) {
		for n := len(m[1]); n > 0; n-- { // no prefix begins another
			if e := reach()[m[1][:n]]; e != nil {
				out = append(out, e)
				break
			}
		}
	}
	for _, m := range siteAddress.FindAllStringSubmatch(line, -1) {
		end := strings.ToLower(m[1])
		e := reach()[end]
		if _, last, ok := strings.Cut(end, "."); e == nil && ok {
			e = reach()[last] // co.uk
		}
		if e != nil {
			out = append(out, e)
		}
	}
	return out
}

// single holds the countries of world.json by the words that they show or suggest.
var single = sync.OnceValue(func() (out struct{ shows, suggests map[string]*Entry }) {
	out.shows, out.suggests = map[string]*Entry{}, map[string]*Entry{}
	for _, e := range All() {
		if !e.listed {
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

// Shown gives the countries of which a line has what only their own papers show, and those for which
// it has a word that is common there.
func Shown(line string) (shown, suggested []*Entry) {
	for w := range strings.FieldsFuncSeq(line, noLetter) {
		if e := single().shows[w]; e != nil {
			shown = append(shown, e)
		}
		if e := single().suggests[w]; e != nil {
			suggested = append(suggested, e)
		}
	}
	for _, m := range known() {
		if has(m.shows, line) || has(m.address, line) {
			shown = append(shown, m.country)
		}
		if has(m.suggests, line) {
			suggested = append(suggested, m.country)
		}
	}
	return shown, suggested
}

// OwnMarks gives the different marks of a line that only papers of countries with this currency show: words in small letters
// without what stands between them, and "address" for the form of an address or account.
func OwnMarks(line, currency string) []string {
	var out []string
	for _, m := range known() {
		if m.country.Money() != currency {
			continue
		}
		if m.shows != nil {
			for _, w := range m.shows.FindAllString(line, -1) {
				out = append(out, strings.ToLower(strings.Join(strings.FieldsFunc(w, noLetter), "")))
			}
		}
		if has(m.address, line) {
			out = append(out, "address")
		}
	}
	return out
}

func noLetter(r rune) bool { return !unicode.IsLetter(r) }

// Money gives the code of the currency with which people in the country pay today; "" for a language.
func (e *Entry) Money() string {
	if len(e.Currencies) == 0 {
		return ""
	}
	return e.Currencies[0].Code
}

// EitherOrder says whether people in the country write dates with the day first and with the month first.
func (e *Entry) EitherOrder() bool { return e.Code == "CA" }

// DayFirst says whether all who pay with a currency at home write dates with the day first.
func DayFirst(currency string) bool {
	some := false
	for _, e := range All() {
		if currency != "" && e.Money() == currency {
			if e.MonthFirst || e.EitherOrder() {
				return false
			}
			some = true
		}
	}
	return some
}

// Thousandths says whether amounts in a currency have three digits behind their mark.
func Thousandths(currency string) bool {
	return slices.ContainsFunc(All(), func(e *Entry) bool {
		return slices.ContainsFunc(e.Currencies, func(c Currency) bool { return c.Code == currency && c.Places == 3 })
	})
}
