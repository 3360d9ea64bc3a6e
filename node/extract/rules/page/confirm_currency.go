package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// ConfirmsCurrency reports whether the document confirms that its amounts are in the given currency, an ISO 4217 code.
// The currency's full name is sufficient, as is an unambiguous symbol or code.
//
// Evidence for a country that uses the currency can also suffice. It comes in four kinds: text unique to the
// country, the sender's contact details, a valid tax number and common words. The kinds in favour must normally
// outnumber those against by two.
func (r *Page) ConfirmsCurrency(currency string) bool {
	const kinds = 5
	var supports, against [kinds]bool
	shared := false            // a symbol shared with other currencies, such as "$"
	marks := map[string]bool{} // country-specific text; two different markers corroborate
	named := map[string]bool{} // currencies named in full
	for _, rw := range r.origin {
		if rw.exchange != nil || rw.inMiddle || locale.Has("converted", rw.Text) {
			continue
		}
		for _, s := range rw.signs {
			if len(s.shared) == 0 {
				supports[0], against[0] = supports[0] || s.Value == currency, against[0] || s.Value != currency
			}
			shared = shared || len(s.shared) > 0 && s.mayMean(currency)
		}
		for _, c := range rw.named {
			named[c.Value] = true
		}
		shown, suggested := rw.issuerCountries()
		for k, countries := range [kinds][]*locale.Entry{1: shown, locale.CountriesFromContacts(rw.Text), value.VATCountriesIn(rw.Text), suggested} {
			matches := slices.ContainsFunc(countries, func(e *locale.Entry) bool { return e.Uses(currency) })
			supports[k], against[k] = supports[k] || matches, against[k] || !matches && len(countries) > 0
		}
		if len(shown) > 0 {
			for _, m := range locale.CurrencyEvidence(rw.Text, currency) {
				marks[m] = true
			}
		}
	}
	if len(named) > 0 {
		return len(named) == 1 && named[currency]
	}
	if !supports[0] && (against[0] || r.NamesOtherCurrency(currency)) {
		return false // the sender's country does not outweigh a currency that the document names
	}
	n := 0
	for k := range kinds {
		switch {
		case supports[k]:
			n++
		case against[k] && k < kinds-1: // common words of other countries are weak evidence
			n--
		}
	}
	abroad := against[1] || against[2] || against[3]
	return n > 1 || n > 0 && (supports[0] || !abroad && (shared && !supports[4] || len(marks) > 1))
}

// NamesOtherCurrency reports whether the document names a currency unit in words, such as "dollars" or "euros",
// and never names the unit of the given currency, an ISO 4217 code.
func (r *Page) NamesOtherCurrency(currency string) bool {
	other := false
	for _, rw := range r.origin {
		if rw.inMiddle || !locale.Has("currency units", rw.Text) || locale.Has("converted", rw.Text) || locale.Has("stated capital", rw.Text) {
			continue
		}
		if value.NamesCurrencyUnit(rw.Text, currency) {
			return false
		}
		other = true
	}
	return other
}

// minSymbolRows is the number of rows that must have a currency symbol. A single symbol may be an OCR error.
const minSymbolRows = 2

// AllCurrencyMarksMatch reports whether the currency symbols and codes in the document all denote the given currency, an ISO
// 4217 code. An ambiguous symbol, such as "$", makes the result false. A symbol read by OCR must appear on at
// least minSymbolRows rows, while one clearly read code is enough.
func (r *Page) AllCurrencyMarksMatch(currency string) bool {
	symbolRows := 0
	for _, rw := range r.origin {
		symbolRows += min(1, len(rw.signs))
		for _, s := range rw.signs {
			if s.Value != currency || len(s.shared) > 0 {
				return false
			}
			code := value.HasLetters(rw.Text[s.Start:s.End], 3) && rw.ConfOf(rw.SpanAt(s.Start, s.End)) >= value.CertainWord // a clearly read code outweighs a symbol
			if code || layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromText {
				symbolRows = minSymbolRows
			}
		}
	}
	return symbolRows >= minSymbolRows
}
