package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// findTotalCurrencies returns the distinct currencies in which an invoice prints its total or amount due, in page
// order. It reads the rows that have such a label, one amount and one unambiguous currency. An invoice in a foreign
// currency must often repeat its tax in the local currency, which may then be the more frequent one.
func (r *Page) findTotalCurrencies() (out []string) {
	if !r.Type.IsInvoice() {
		return nil
	}
	sums := validate.SumsOf(r.Type)
	for _, m := range r.Matches {
		rw := r.origin[m.Row.Index]
		if m.Field != sums.Total && m.Field != sums.Due || m.Sim < 1 || len(rw.signs) == 0 || rw.exchange != nil || locale.Has("converted", rw.Text) {
			continue
		}
		currency := rw.signs[0].Value
		sole := !slices.ContainsFunc(rw.signs, func(s currencyMark) bool { return s.Value != currency || len(s.shared) > 0 })
		if sole && len(value.CentsForm.FindAllString(rw.Text, 2)) == 1 && !slices.Contains(out, currency) {
			out = append(out, currency)
		}
	}
	return out
}

// withTotalCurrency returns h with the currency of the invoice's totals, if they all have the same currency.
func (r *Page) withTotalCurrency(h value.Hints) value.Hints {
	if len(r.totalCurrencies) == 1 {
		h.Currency, h.Money = r.totalCurrencies[0], value.Seen
	}
	return h
}

// HasEarlierTotalCurrency reports whether an invoice prints its first total in a currency other than the given
// one, an ISO 4217 code. Later totals in the given currency may then be conversions.
func (r *Page) HasEarlierTotalCurrency(currency string) bool {
	return len(r.totalCurrencies) > 0 && r.totalCurrencies[0] != currency
}

// dropLocalTaxSummary removes the amounts of a tax summary in a currency other than that of the invoice's totals.
// The summary follows an amount in the invoice's currency and starts at a row that names a tax and the other
// currency. It ends with its page, or at a row in the invoice's currency. It returns the remaining elements of all.
func (r *Page) dropLocalTaxSummary(all []Candidate) []Candidate {
	if len(r.totalCurrencies) != 1 {
		return all
	}
	isUnambiguous := func(s currencyMark) bool { return len(s.shared) == 0 }
	converted, billed, inSummary := map[int]bool{}, false, false
	for i, rw := range r.origin {
		own := slices.ContainsFunc(rw.signs, func(s currencyMark) bool { return s.mayMean(r.totalCurrencies[0]) })
		switch {
		case own && rw.exchange == nil:
			inSummary, billed = false, billed || value.CentsForm.MatchString(rw.Text)
		case billed && slices.ContainsFunc(rw.signs, isUnambiguous) && locale.Has("taxes", rw.Text):
			inSummary = true
		case i > 0 && r.origin[i-1].Page != rw.Page:
			inSummary = false
		}
		converted[i] = inSummary
	}
	return slices.DeleteFunc(all, func(c Candidate) bool { return c.Type == doc.Money && converted[c.Row] })
}
