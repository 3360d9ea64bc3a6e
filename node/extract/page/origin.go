package page

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// origin is what the rows of a document say of its money and its country. Much asks for it, and finding it takes long.
type origin []originRow

type originRow struct {
	*layout.Row
	signs     []sign
	named     []value.Found // currencies in full
	exchange  []string      // both currencies of a rate, as groups of that pattern
	inMiddle  bool          // on neither the first two pages nor the last, where a sender names itself
	countries func() (shown, suggested []*locale.Entry)
}

// sign is a sign, code or name of a currency.
type sign struct {
	value.Found
	shared []string // the currencies that it may stand for, where it is not that of one alone
}

func (s sign) mayMean(currency string) bool {
	return s.Value == currency || slices.Contains(s.shared, currency)
}

// exchange is the rate at which a sum was converted, for a card of another country: "1 EUR = 1.0850 USD".
var exchange = pattern.New(`\b1(?:[.,]0+)?\s?([A-Z]{3})\s?=\s?\d[\d.,]*\s?([A-Z]{3})\b`)

func originOf(l *layout.Text) origin {
	o := make(origin, len(l.Rows))
	for i, rw := range l.Rows {
		r := originRow{Row: rw, exchange: exchange.FindStringSubmatch(rw.Text), inMiddle: rw.Page > 1 && rw.Page < len(l.Pages)-1}
		r.countries = sync.OnceValues(func() (shown, suggested []*locale.Entry) { return locale.Shown(rw.Text) })
		for _, c := range value.FindCurrencies(rw.Text, value.Hints{}) {
			r.signs = append(r.signs, sign{c, value.SharedSign(rw.Text[c.Start:c.End])})
		}
		if len(r.signs) > 0 {
			r.named = value.CurrencyNamed(rw.Text)
		}
		o[i] = r
	}
	return o
}

// Shown gives the countries of which a row has what only their own papers show.
func (r *Page) Shown(rw *layout.Row) []*locale.Entry {
	shown, _ := r.origin[rw.Index].countries()
	return shown
}

// withoutConverted leaves out the amounts in the other currency of a printed rate: they say the same again.
func (r *Page) withoutConverted(all []Candidate) []Candidate {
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

// unitRM is a unit, as of rolls and reams, in a column of its own or behind a stroke, and no ringgit.
var unitRM = pattern.New(`\d\tRM\t|/RM\b`)

// currency gives the one that a document names most, and whether that is beyond doubt.
func (o origin) currency() (string, value.Proof) {
	said, named, seen := "", "", map[string]int{}
	shared, sure := map[string][]string{}, map[string]bool{} // by currency: what else its sign may stand for, and whether it has another
	for _, r := range o {
		if r.exchange != nil || r.signs == nil {
			continue
		}
		for _, s := range r.signs {
			seen[s.Value]++
			shared[s.Value], sure[s.Value] = s.shared, sure[s.Value] || len(s.shared) == 0
		}
		if len(r.named) == 1 && !locale.Has("converted", r.Text) {
			named = r.named[0].Value
		}
		seen["MYR"] -= len(unitRM.FindAllString(r.Text, -1))
	}
	delete(seen, "")
	for _, c := range slices.Sorted(maps.Keys(seen)) { // so that the same page always gives the same answer
		if seen[c] > seen[said] {
			said = c
		}
	}
	if sure[said] {
		return said, value.Seen
	}
	if slices.Contains(shared[said], named) { // "Amounts are in Canadian funds"
		return named, value.Seen
	}
	return o.currencyHere(said, shared[said])
}

// currencyHere gives the currency of the country that the document shows, where its amounts have no sign or one
// that several currencies share. shared are these currencies.
func (o origin) currencyHere(said string, shared []string) (string, value.Proof) {
	if len(shared) > 0 {
		shared = append(slices.Clone(shared), said)
	}
	shown, suggested := map[string]int{}, map[string]int{}
	for _, r := range o {
		if r.inMiddle {
			continue
		}
		if said == "USD" && strings.Contains(r.Text, "U.S.") {
			return said, value.Shown
		}
		sure, maybe := r.countries()
		countMoney(shown, slices.Concat(sure, locale.Reached(r.Text)), shared)
		countMoney(suggested, maybe, shared)
	}
	if c := mostSeen(shown); shown[c] > shown[said] {
		return c, value.Shown
	}
	if c := mostSeen(suggested); shown[said] == 0 && suggested[c] > suggested[said] && (len(shared) > 0 || leads(suggested, c)) {
		return c, value.Guessed
	}
	if shown[said] > 0 {
		return said, value.Shown
	}
	return said, value.Guessed
}

// leads says whether words of the countries with a currency stand on two lines more than those of any other.
func leads(seen map[string]int, currency string) bool {
	for c, n := range seen {
		if c != currency && seen[currency] < n+2 {
			return false
		}
	}
	return seen[currency] > 1
}

// countMoney adds one to each currency of countries that is among those asked for; none asked for: all.
func countMoney(seen map[string]int, countries []*locale.Entry, among []string) {
	on := map[string]bool{}
	for _, e := range countries {
		if c := e.Money(); c != "" && !on[c] && (len(among) == 0 || slices.Contains(among, c)) {
			on[c] = true
			seen[c]++
		}
	}
}

// mostSeen gives the currency that was counted most. Ties go to others than the euro, whose countries show most, and
// then to the code that sorts first, so that the same page always gives the same answer.
func mostSeen(seen map[string]int) string {
	best := ""
	for _, c := range slices.Sorted(maps.Keys(seen)) {
		if seen[c] > seen[best] || seen[c] == seen[best] && best == "EUR" {
			best = c
		}
	}
	return best
}

// mayMean says whether the amounts of a page may be in a currency: no sign is that of others alone, and nothing suggests
// a country with another one.
func (r *Page) mayMean(currency string) bool {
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
