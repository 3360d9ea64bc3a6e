package page

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// fullYear matches a year of this century on its own, in a date or as a part of a number such as "2026-0311".
var fullYear = pattern.New(`(?:^|[^\d.,]|\d\.\d\d?\.)(20[0-6]\d)(?:$|[^\d.,]|[.,](?:\D|$)|\.\d\d?\.)`)

// shortDate is a date such as 26-01-12, whose first or last part may be the year.
type shortDate struct {
	first, last int // the year in each reading
	month       string
}

// maxGuaranteeYears is the longest usual time between two dates that share day and month.
const maxGuaranteeYears = 5

// inferYearOrder reports whether the document's dates with a two-digit year, such as 26-01-12, begin with the year.
// There are three signs of that order: the year printed in full, several dates that share only their first part, and
// the country. uncertain is true if there is just one sign, which is too weak to accept either reading.
func (o originEvidence) inferYearOrder() (yearFirst, uncertain bool) {
	dates := o.findShortDates()
	if len(dates) == 0 {
		return false, false
	}
	d, printed := dates[0], o.findFullYears()
	anyDate := func(matches func(shortDate) bool) bool { return slices.ContainsFunc(dates, matches) }
	country := o.hasYearFirstCountry()
	switch {
	case anyDate(func(e shortDate) bool {
		return value.Abs(e.first-d.first) > 1 || e.first != d.first && e.last == d.last
	}),
		anyDate(func(e shortDate) bool { return printed[e.last] && !printed[e.first] }):
		return false, false
	case !country && anyDate(func(e shortDate) bool { return value.Abs(e.first-e.last) <= 1 }):
		return false, false // a document from the turn of the year prints both years
	}
	sharesFirst := anyDate(func(e shortDate) bool {
		return e.last != d.last && (e.month != d.month || value.Abs(e.last-d.last) > maxGuaranteeYears)
	})
	signs := 0
	for _, sign := range []bool{printed[d.first] && !printed[d.last], sharesFirst, country} {
		if sign {
			signs++
		}
	}
	return signs > 1 || signs == 1 && (country || d.first > d.last), signs == 1
}

// findShortDates returns the dates that are valid both with the year first and with the year last.
func (o originEvidence) findShortDates() []shortDate {
	var out []shortDate
	for _, r := range o {
		for _, at := range shortDateShape.FindAllStringIndex(r.Text, -1) {
			iso, ok := value.ParseYearFirst(r.Text[at[0]:at[1]])
			if ok && slices.ContainsFunc(r.Dates(value.Hints{}), func(d value.DateSpan) bool { return d.Start == at[0] && !inLongerNumber(r.Text, d) }) {
				out = append(out, shortDate{first: value.Int(iso[:4]), last: value.Int("20" + iso[8:]), month: iso[5:7]})
			}
		}
	}
	return out
}

// shortDateShape matches three two-digit parts.
var shortDateShape = pattern.New(`\b\d\d[-/.]\d\d[-/.]\d\d\b`)

// findFullYears returns the set of years that the document prints with four digits.
func (o originEvidence) findFullYears() map[int]bool {
	years := map[int]bool{}
	for _, r := range o {
		if !strings.Contains(r.Text, "20") {
			continue
		}
		for _, m := range fullYear.FindAllStringSubmatch(r.Text, -1) {
			years[value.Int(m[1])] = true
		}
	}
	return years
}

// hasYearFirstCountry reports whether the document indicates a country that writes the year first.
func (o originEvidence) hasYearFirstCountry() bool {
	return slices.ContainsFunc(o, func(r originRow) bool {
		shown, _ := r.countries()
		return slices.ContainsFunc(shown, func(e *locale.Entry) bool { return e.YearFirst }) || slices.ContainsFunc(r.signs, func(s currencyMark) bool {
			return len(s.shared) == 0 && yearFirstCurrencies()[s.Value]
		})
	})
}

// yearFirstCurrencies returns the set of currencies that only countries that write the year first use.
var yearFirstCurrencies = sync.OnceValue(func() map[string]bool {
	set := map[string]bool{}
	for _, e := range locale.All() {
		if others, seen := set[e.CurrencyCode()]; e.CurrencyCode() != "" {
			set[e.CurrencyCode()] = e.YearFirst && (others || !seen)
		}
	}
	return set
})
