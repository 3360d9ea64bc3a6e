package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// MoneyProven reports whether the document confirms currency: by naming it in full, by an unambiguous symbol or
// code, or by a net two kinds of evidence for its country. Those kinds are text unique to the country, the
// sender's contact details, a valid tax number and common words.
func (r *Page) MoneyProven(currency string) bool {
	const kinds = 5
	var own, against [kinds]bool
	shared := false            // a symbol shared with other currencies, such as "$"
	marks := map[string]bool{} // country-specific text; two different markers corroborate
	said := map[string]bool{}  // currencies named in full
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
		case against[k] && k < kinds-1: // common words of other countries are weak evidence
			n--
		}
	}
	abroad := against[1] || against[2] || against[3]
	return n > 1 || n > 0 && (own[0] || !abroad && (shared && !own[4] || len(marks) > 1))
}

// minSymbolRows is the number of rows that must have a currency symbol. A single symbol may be an OCR error.
const minSymbolRows = 2

// AmountsSay reports whether the document has enough unambiguous symbols or codes of currency, and no other
// currency symbols.
func (r *Page) AmountsSay(currency string) bool {
	said := 0
	for _, rw := range r.origin {
		said += min(1, len(rw.signs))
		for _, s := range rw.signs {
			if s.Value != currency || len(s.shared) > 0 {
				return false
			}
			code := value.HasLetters(rw.Text[s.Start:s.End], 3) && rw.ConfOf(rw.SpanAt(s.Start, s.End)) >= value.CertainWord // a clearly read code outweighs a symbol
			if code || layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromText {
				said = minSymbolRows
			}
		}
	}
	return said >= minSymbolRows
}
