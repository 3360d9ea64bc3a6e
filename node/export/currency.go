package export

import "github.com/recto-edge/recto/node/doc"

// CurrencyOf returns the currency of the totals of r, or else the only currency of its amounts outside tables. r may be nil.
func CurrencyOf(r *doc.Result) string {
	currency := r.Facts().Currency
	if currency != "" || r == nil {
		return currency
	}
	for _, f := range r.Fields {
		if currency == "" {
			currency = f.Currency
		} else if f.Currency != "" && f.Currency != currency {
			return ""
		}
	}
	return currency
}
