package invoicekind

import (
	"math/big"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// BookedTotal returns the amount with which an invoice is booked: its total before any withholding tax and split payment
// VAT. The buyer pays these taxes to the state, so they change who is paid but not what is owed. Some e-invoices state
// their total after these taxes; for every other document, BookedTotal is the stated total.
func BookedTotal(r *doc.Result) string {
	stated := r.Facts().Gross
	if !doc.IsDecimal(stated) {
		return stated
	}
	adjustment := amountOf(r, "gross_adjustment")
	total := sum(amountOf(r, "net_total"), amountOf(r, "tax_total"), adjustment)
	if adjustment.Sign() == 0 || total.Cmp(amountOf(r, "gross_total")) != 0 { // a total that a reviewer has changed stands
		return stated
	}
	withheld := amountOf(r, "gross_withholding")
	if r.Field("gross_withholding") == nil {
		withheld = big.NewRat(inferWithheldCents(r), 100)
	}
	_, decimals, _ := strings.Cut(stated, ".")
	return sum(total, withheld).FloatString(max(len(decimals), 2))
}

// inferWithheldCents returns the withheld tax that the total deducts, for a result of version 0.9.0. That version stored
// gross_adjustment without its parts, and did not store the split payment VAT.
func inferWithheldCents(r *doc.Result) int64 {
	sign := int64(1)
	if amountOf(r, "gross_total").Sign() < 0 {
		sign = -1
	}
	cents := func(name string) int64 {
		n, _ := doc.Cents(valueOf(r, name))
		return sign * n
	}
	withholding, deducted, country := cents("withholding_total"), -cents("gross_adjustment"), valueOf(r, "seller_country")
	switch {
	case valueOf(r, "included_tax_total") != "": // the total of an NF-e never deducts withholding tax
		return 0
	case country == "": // the total of a CFDI always does
		return sign * withholding
	}
	candidates := []int64{withholding}
	if country == "IT" {
		candidates = append(candidates, withholding+cents("tax_total"), cents("tax_total"))
	}
	for _, withheld := range candidates {
		for _, rest := range []int64{deducted - withheld, deducted - withheld + cents("stamp_duty")} {
			if rest >= -1 && rest <= 1 {
				return sign * withheld
			}
		}
	}
	if deducted >= withholding && -cents("due_adjustment") < withholding { // together with a discount or a pension contribution
		return sign * withholding
	}
	return 0
}

// valueOf returns the value of the named field of r, or "".
func valueOf(r *doc.Result, name string) string {
	if f := r.Field(name); f != nil {
		return f.Value
	}
	return ""
}

// amountOf returns the amount in the named field of r, or zero if the field holds none.
func amountOf(r *doc.Result, name string) *big.Rat {
	if v := valueOf(r, name); doc.IsDecimal(v) {
		if amount, ok := new(big.Rat).SetString(v); ok {
			return amount
		}
	}
	return new(big.Rat)
}

func sum(amounts ...*big.Rat) *big.Rat {
	total := new(big.Rat)
	for _, amount := range amounts {
		total.Add(total, amount)
	}
	return total
}
