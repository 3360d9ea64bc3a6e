package totals

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file holds the rules for a result that has only flat fields, such as a receipt or a copy of the invoice type.

// lacksLines reports whether the result has no stored calculation.
func (v invoice) lacksLines() bool { return v.Totals == nil }

// closestRates returns the whole and the half percentage that are closest to the tax of t, because the flat fields
// may lack the printed rate. It returns nil if the tax or its base may include an untaxed amount.
func (v invoice) closestRates(t Tax) (rates []string) {
	if !v.lacksLines() || t.Net == 0 || v.netMayFollowTax() || IsSumOfParts(v.field(FieldTax)) {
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

// HasSupersededDue reports whether r has no lines, and its amount due is still the former total although a reviewer
// has corrected the total. The calculation ignores that amount due.
func HasSupersededDue(r *doc.Result) bool {
	return r != nil && r.Totals == nil && newInvoice(r).hasSupersededDue()
}

func (v invoice) hasSupersededDue() bool {
	gross, due := v.field(FieldGross), v.field(FieldDue)
	wasTotal := slices.ContainsFunc(gross.Alternatives, func(a doc.Alternative) bool { return a.Value == due.Value })
	isOwnAmount := due.Source == doc.FromXML || v.amount(FieldDue) == 0 || v.amount(fieldArrears) != 0
	if !v.lacksLines() || !v.isEntered(FieldGross) || !wasTotal || isOwnAmount {
		return false
	}
	// A lower amount due may follow a prepayment. A slightly different one is rounded if both are printed.
	excess := value.Abs(v.amount(FieldDue)) - value.Abs(v.gross)
	isRounded := gross.Box != nil || due.Source == doc.FromPerson
	return excess > MaxRounding || excess != 0 && value.Abs(excess) <= MaxRounding && !isRounded
}
