package page

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// originEvidence holds, per row, the evidence for a document's currency and country. It is computed once, because
// it is expensive and widely used.
type originEvidence []originRow

// originRow is a row with its evidence for the currency and country.
type originRow struct {
	*layout.Row
	// signs holds the currency symbols and codes in the row.
	signs    []currencyMark
	named    []value.Found // currencies named in full
	exchange []string      // submatches of the exchange rate pattern
	inMiddle bool          // the row is not on the first two pages or the last page, where senders identify themselves
	// countries returns the countries that the row identifies (shown) and those that it only hints at (suggested).
	countries func() (shown, suggested []*locale.Entry)
}

// currencyMark is a currency symbol, code or name found in a row.
type currencyMark struct {
	value.Found
	shared []string // other currencies that the symbol may mean
}

// mayMean reports whether s can denote currency.
func (s currencyMark) mayMean(currency string) bool {
	return s.Value == currency || slices.Contains(s.shared, currency)
}

// exchangeRate matches a printed exchange rate, as for a foreign card: "1 EUR = 1.0850 USD".
var exchangeRate = pattern.New(`\b1(?:[.,]0+)?\s?([A-Z]{3})\s?=\s?\d[\d.,]*\s?([A-Z]{3})\b`)

// findOriginEvidence collects the currency evidence of each row in l. Countries are detected lazily.
func findOriginEvidence(l *layout.Text) originEvidence {
	type key struct{}
	o := make(originEvidence, len(l.Rows))
	for i, rw := range l.Rows {
		o[i] = layout.Cached(rw, key{}, func() originRow { return readOrigin(rw.Text) })
		o[i].Row, o[i].inMiddle = rw, rw.Page > 1 && rw.Page < len(l.Pages)-1
	}
	return o
}

// readOrigin returns the evidence in the text of a row.
func readOrigin(text string) originRow {
	r := originRow{exchange: exchangeRate.FindStringSubmatch(text)}
	r.countries = sync.OnceValues(func() (shown, suggested []*locale.Entry) { return locale.Shown(text) })
	for _, c := range value.FindCurrencies(text, value.Hints{}) {
		r.signs = append(r.signs, currencyMark{c, value.CurrenciesForSign(text[c.Start:c.End])})
	}
	if len(r.signs) > 0 {
		r.named = value.FindCurrencyNames(text)
	}
	return r
}

// issuerCountries is like countries, but returns none for a line item. A place in an item, such as the destination of a
// journey, does not show in which currency the issuer bills. The name of a tax does.
func (r originRow) issuerCountries() (shown, suggested []*locale.Entry) {
	shown, suggested = r.countries()
	if len(shown)+len(suggested) > 0 && len(r.Cells) > 1 && !locale.Has("taxes", r.Text) {
		last := r.TextOf(r.Cells[len(r.Cells)-1])
		if amount, _ := value.CutCurrency(last, value.Hints{}); itemAmount.MatchString(amount) && !locale.Has("sums", r.Text) {
			return nil, nil
		}
	}
	return shown, suggested
}

// itemAmount matches a cell that has only an amount with cents.
var itemAmount = pattern.New(`^\W*\d{1,3}(?:[.,' ]?\d{3})*[.,]\d\d\W*$`)

// Shown returns the countries that the row rw identifies by text unique to their documents, such as an IBAN or a
// tax name.
func (r *Page) Shown(rw *layout.Row) []*locale.Entry {
	shown, _ := r.origin[rw.Index].countries()
	return shown
}

// dropConvertedAmounts removes the amounts that are only conversions into a second currency. It applies to
// documents that print an exchange rate and repeat their amounts in the other currency. It returns the remaining
// elements of all.
func (r *Page) dropConvertedAmounts(all []Candidate) []Candidate {
	own, other := r.Hints.Currency, ""
	for _, rw := range r.origin {
		switch m := rw.exchange; {
		case m == nil:
		case m[1] == own:
			other = m[2]
		case m[2] == own:
			other = m[1]
		}
	}
	return slices.DeleteFunc(all, func(c Candidate) bool {
		if other == "" || c.Type != doc.Money {
			return false
		}
		text := r.Layout.Rows[c.Row].Text
		named := value.FindCurrencies(text, value.Hints{Currency: own})
		return c.Currency == other || len(named) > 0 && !slices.ContainsFunc(named, func(f value.Found) bool { return f.Value != other }) && !strings.Contains(text, own)
	})
}

// unitRM matches "RM" as a unit for rolls or reams, in its own column or after a slash, rather than as the
// ringgit.
var unitRM = pattern.New(`\d\tRM\t|/RM\b`)

// inferCurrency returns the document's currency, normally the one mentioned most often, and the strength of the
// evidence.
func (o originEvidence) inferCurrency() (string, value.Certainty) {
	mostFrequent, named, seen := "", "", map[string]int{}
	shared, unambiguous := map[string][]string{}, map[string]bool{} // by currency: other meanings of its symbol; whether it also has an unambiguous one
	for _, r := range o {
		if r.exchange != nil || r.signs == nil {
			continue
		}
		for _, s := range r.signs {
			seen[s.Value]++
			shared[s.Value], unambiguous[s.Value] = s.shared, unambiguous[s.Value] || len(s.shared) == 0
		}
		if len(r.named) == 1 && !locale.Has("converted", r.Text) {
			named = r.named[0].Value
		}
		seen["MYR"] -= len(unitRM.FindAllString(r.Text, -1))
	}
	delete(seen, "")
	for _, c := range slices.Sorted(maps.Keys(seen)) { // sorted for determinism
		if seen[c] > seen[mostFrequent] {
			mostFrequent = c
		}
	}
	if unambiguous[mostFrequent] {
		return mostFrequent, value.Seen
	}
	if slices.Contains(shared[mostFrequent], named) { // "Amounts are in Canadian funds"
		return named, value.Seen
	}
	if stated := o.statedCurrency(); slices.Contains(shared[mostFrequent], stated) { // "$" and "All prices in NZD"
		return stated, value.Seen
	}
	return o.currencyFromCountry(mostFrequent, shared[mostFrequent])
}

// statedCurrency returns the currency of the document's unambiguous symbols and codes, or "" if they denote no
// currency or several. Exchange rates and converted amounts are ignored.
func (o originEvidence) statedCurrency() string {
	stated := ""
	for _, r := range o {
		for _, s := range r.signs {
			if len(s.shared) > 0 || s.Value == stated || unitRM.MatchString(r.Text) || r.exchange != nil || locale.Has("converted", r.Text) {
				continue
			}
			if stated != "" {
				return ""
			}
			stated = s.Value
		}
	}
	return stated
}

// currencyFromCountry infers a document's currency from the countries that its text points to. It is used when the
// amounts have no currency symbol, or an ambiguous one such as "$". fallback is the symbol's default currency, and
// shared lists the other currencies that it can mean. It returns the currency code and the strength of the
// evidence.
func (o originEvidence) currencyFromCountry(fallback string, shared []string) (string, value.Certainty) {
	if len(shared) > 0 {
		shared = append(slices.Clone(shared), fallback)
	}
	shown, suggested := map[string]int{}, map[string]int{}
	for _, r := range o {
		if r.inMiddle {
			continue
		}
		if fallback == "USD" && strings.Contains(r.Text, "U.S.") {
			return fallback, value.Shown
		}
		identified, hinted := r.issuerCountries()
		countCurrencies(shown, slices.Concat(identified, locale.CountriesFromContacts(r.Text)), shared)
		countCurrencies(suggested, hinted, shared)
	}
	if c := mostFrequentCurrency(shown); shown[c] > shown[fallback] {
		return c, value.Shown
	}
	if c := mostFrequentCurrency(suggested); shown[fallback] == 0 && suggested[c] > suggested[fallback] && (len(shared) > 0 || leadsByTwo(suggested, c)) {
		return c, value.Guessed
	}
	if shown[fallback] > 0 {
		return fallback, value.Shown
	}
	return fallback, value.Guessed
}

// leadsByTwo reports whether the count of currency in seen is at least two, and at least two more than any other
// count.
func leadsByTwo(seen map[string]int, currency string) bool {
	for c, n := range seen {
		if c != currency && seen[currency] < n+2 {
			return false
		}
	}
	return seen[currency] > 1
}

// countCurrencies increments seen once for each distinct currency of countries. If among is not empty, only its
// currencies are counted.
func countCurrencies(seen map[string]int, countries []*locale.Entry, among []string) {
	on := map[string]bool{}
	for _, e := range countries {
		if c := e.CurrencyCode(); c != "" && !on[c] && (len(among) == 0 || slices.Contains(among, c)) {
			on[c] = true
			seen[c]++
		}
	}
}

// mostFrequentCurrency returns the currency code with the highest count in seen. On a tie the euro loses, because
// its many countries match most often. Other ties go to the code that sorts first, so that the result is
// deterministic.
func mostFrequentCurrency(seen map[string]int) string {
	best := ""
	for _, c := range slices.Sorted(maps.Keys(seen)) {
		if seen[c] > seen[best] || seen[c] == seen[best] && best == "EUR" {
			best = c
		}
	}
	return best
}

// allowsCurrency reports whether the document's amounts could be in the given currency. Every currency symbol in
// the document must be able to mean that currency. If there are no symbols, no other currency may have been
// inferred.
func (r *Page) allowsCurrency(currency string) bool {
	signed := false
	for _, rw := range r.origin {
		for _, s := range rw.signs {
			if !s.mayMean(currency) {
				return false
			}
			signed = true
		}
	}
	return signed || r.Hints.Currency == "" || r.Hints.Currency == currency
}
