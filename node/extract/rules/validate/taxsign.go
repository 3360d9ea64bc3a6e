package validate

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxRounding is the difference, in hundredths, from which a total is not the net amount rounded.
const maxRounding = 100

// ReducesAmount reports whether tax and amount have opposite signs. Such a tax is a discount or another deduction: the
// tax of a credit note is negative only together with its net amount.
func ReducesAmount(tax, amount int64) bool { return tax < 0 && amount > 0 || tax > 0 && amount < 0 }

// checkTaxSign records a failed check on a tax that reduces its net amount. Without a tax, the check fails on a net
// amount that exceeds the total, because their difference would be booked as such a tax. The check is withdrawn once
// the amounts no longer fail it. E-invoices are exempt, because they name each amount.
func checkTaxSign(t doc.Type, fs []doc.Field) {
	sums := SumsOf(t)
	if sums.Tax < 0 {
		return
	}
	find := func(field int) (*doc.Field, int64) {
		i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[field].Name })
		if i < 0 {
			return nil, 0
		}
		return &fs[i], value.Hundredths(fs[i].Value)
	}
	record := func(f *doc.Field, fails bool) {
		switch {
		case f == nil:
		case fails && f.Source != doc.FromXML:
			accept.Record(f, accept.TaxSign)
		default:
			accept.Withdraw(f, accept.TaxSign.Code)
		}
	}
	netField, net := find(sums.Net)
	taxField, tax := find(sums.Tax)
	_, gross := find(sums.Gross)
	record(taxField, ReducesAmount(tax, cmp.Or(net, gross)))
	record(netField, ReducesAmount(tax, net) && net+tax == gross ||
		taxField == nil && gross != 0 && value.Abs(net)-value.Abs(gross) >= maxRounding)
}
