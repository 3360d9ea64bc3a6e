package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// MoneyProven says whether a page proves its currency: by a sign or code that no other has, or by two kinds of witnesses of
// its country more than speak for others. These are what only papers of a country show, how the sender is reached, a tax
// number whose digits hold, and common words.
func (r *Page) MoneyProven(currency string) bool {
	const kinds = 5
	var own, against [kinds]bool
	shared := false            // a sign of this currency and others, as "$"
	marks := map[string]bool{} // of the first kind: two different ones bear each other out
	said := map[string]bool{}  // in full
	for _, rw := range r.Layout.Rows {
		if exchange.MatchString(rw.Text) || converted.MatchString(rw.Text) || inMiddle(r.Layout, rw) {
			continue
		}
		count := func(kind int, countries []*locale.Entry) {
			mine := slices.ContainsFunc(countries, func(e *locale.Entry) bool { return len(e.Currencies) > 0 && e.Currencies[0].Code == currency })
			own[kind] = own[kind] || mine
			against[kind] = against[kind] || !mine && len(countries) > 0
		}
		for _, c := range value.FindCurrencies(rw.Text, value.Hints{}) {
			others := value.SharedSign(rw.Text[c.Start:c.End])
			if len(others) == 0 {
				own[0], against[0] = own[0] || c.Value == currency, against[0] || c.Value != currency
				continue
			}
			shared = shared || c.Value == currency || slices.Contains(others, currency)
		}
		for _, c := range value.CurrencyNamed(rw.Text) {
			said[c.Value] = true
		}
		shown, suggested := r.lands.on(rw)
		count(1, shown)
		for _, m := range locale.OwnMarks(rw.Text, currency) {
			marks[m] = true
		}
		count(2, locale.Reached(rw.Text))
		count(3, value.TaxedIn(rw.Text))
		count(4, suggested)
	}
	if len(said) > 0 {
		return len(said) == 1 && said[currency]
	}
	n := 0
	for k := range kinds {
		switch {
		case own[k]:
			n++
		case against[k] && k < kinds-1: // words of other countries say little
			n--
		}
	}
	abroad := against[1] || against[2] || against[3]
	return n > 1 || n > 0 && (own[0] || !abroad && (shared && !own[4] || len(marks) > 1))
}

// leastSigns are rows that have the sign of a currency: one alone may be misread, unless the page is text.
const leastSigns = 2

// AmountsSay says whether a page has signs or codes that only this currency has, and none of another.
func (r *Page) AmountsSay(currency string) bool {
	said := 0
	for _, rw := range r.Layout.Rows {
		cs := value.FindCurrencies(rw.Text, value.Hints{})
		if slices.ContainsFunc(cs, func(c value.Found) bool {
			return c.Value != currency || len(value.SharedSign(rw.Text[c.Start:c.End])) > 0
		}) {
			return false
		}
		if len(cs) > 0 {
			said++
			if layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromText || slices.ContainsFunc(cs, func(c value.Found) bool { // a code says more than a sign
				return value.HasLetters(rw.Text[c.Start:c.End], 3) && rw.ConfOf(rw.SpanAt(c.Start, c.End)) >= value.CertainWord
			}) {
				said = leastSigns
			}
		}
	}
	return said >= leastSigns
}
