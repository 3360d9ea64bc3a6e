package totals

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// isLegacy reports whether a release up to 0.12.0 extracted the invoice. Those releases stored no lines.
func (v invoice) isLegacy() bool { return v.Totals == nil }

// legacyRates returns the whole and the half percentage that are closest to the tax of t, because earlier releases did
// not always store the printed rate. It returns nil if the tax or its base may include an untaxed amount.
func (v invoice) legacyRates(t Tax) (rates []string) {
	if !v.isLegacy() || t.Net == 0 || v.netMayFollowTax() || IsSumOfParts(v.field(FieldTax)) {
		return nil
	}
	for _, step := range []float64{1, 0.5} {
		rates = append(rates, strconv.FormatFloat(math.Round(t.percent()/step)*step, 'f', -1, 64))
	}
	return rates
}

// netMayFollowTax reports whether the net total adds up parts that are not all printed above the tax.
func (v invoice) netMayFollowTax() bool {
	net, tax := v.field(FieldNet), v.field(FieldTax)
	isAbove := net.Box != nil && tax.Box != nil && net.Page == tax.Page && net.Box[3] < tax.Box[1]+tax.Box.H()/2
	return IsSumOfParts(net) && !isAbove
}

// HasSupersededDue reports whether an earlier release left the former total as the amount due of r when a reviewer
// corrected the total. The calculation ignores that amount due.
func HasSupersededDue(r *doc.Result) bool {
	return r != nil && r.Totals == nil && newInvoice(r).hasSupersededDue()
}

func (v invoice) hasSupersededDue() bool {
	gross, due := v.field(FieldGross), v.field(FieldDue)
	wasTotal := slices.ContainsFunc(gross.Alternatives, func(a doc.Alternative) bool { return a.Value == due.Value })
	isOwnAmount := due.Source == doc.FromXML || v.amount(FieldDue) == 0 || v.amount(fieldArrears) != 0
	if !v.isLegacy() || !v.isEntered(FieldGross) || !wasTotal || isOwnAmount {
		return false
	}
	// A lower amount due may follow a prepayment. A slightly different one is rounded if both are printed.
	excess := value.Abs(v.amount(FieldDue)) - value.Abs(v.gross)
	isRounded := gross.Box != nil || due.Source == doc.FromPerson
	return excess > MaxRounding || excess != 0 && value.Abs(excess) <= MaxRounding && !isRounded
}

// inferGrossWithholding returns the withheld tax that the total of an e-invoice deducts, for a result of release 0.9.0.
// That release stored gross_adjustment without its parts, and did not store the split payment VAT.
func (v invoice) inferGrossWithholding() int64 {
	amount := func(name string) int64 { return v.sign * v.amount(name) }
	withholding, deducted, country := amount(FieldWithholding), -amount(fieldGrossAdjustment), v.value("seller_country")
	switch {
	case v.value("included_tax_total") != "": // the total of an NF-e never deducts withholding tax
		return 0
	case country == "": // the total of a CFDI always does
		return v.sign * withholding
	}
	candidates := []int64{withholding}
	if country == "IT" {
		candidates = append(candidates, withholding+amount(FieldTax), amount(FieldTax))
	}
	for _, withheld := range candidates {
		if rest := deducted - withheld; value.Abs(rest) <= 1 || value.Abs(rest+amount("stamp_duty")) <= 1 {
			return v.sign * withheld
		}
	}
	if deducted >= withholding && -amount(fieldDueAdjustment) < withholding { // with a discount or a pension contribution
		return v.sign * withholding
	}
	return 0
}
