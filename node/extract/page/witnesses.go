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
	for _, rw := range r.origin {
		if rw.exchange != nil || rw.inMiddle || locale.Has("converted", rw.Text) {
			continue
		}
		for _, s := range rw.signs {
			if len(s.shared) == 0 {
				own[0], against[0] = own[0] || s.Value == currency, against[0] || s.Value != currency
			}
			shared = shared || len(s.shared) > 0 && s.mayMean(currency)
		}
		for _, c := range rw.named {
			said[c.Value] = true
		}
		shown, suggested := rw.countries()
		for k, countries := range [kinds][]*locale.Entry{1: shown, locale.Reached(rw.Text), value.TaxedIn(rw.Text), suggested} {
			mine := slices.ContainsFunc(countries, func(e *locale.Entry) bool { return e.Money() == currency })
			own[k], against[k] = own[k] || mine, against[k] || !mine && len(countries) > 0
		}
		if len(shown) > 0 {
			for _, m := range locale.OwnMarks(rw.Text, currency) {
				marks[m] = true
			}
		}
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
	for _, rw := range r.origin {
		said += min(1, len(rw.signs))
		for _, s := range rw.signs {
			if s.Value != currency || len(s.shared) > 0 {
				return false
			}
			code := value.HasLetters(rw.Text[s.Start:s.End], 3) && rw.ConfOf(rw.SpanAt(s.Start, s.End)) >= value.CertainWord // it says more than a sign
			if code || layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromText {
				said = leastSigns
			}
		}
	}
	return said >= leastSigns
}
