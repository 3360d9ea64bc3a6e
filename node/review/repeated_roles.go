package review

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// After a reviewer has replaced an assumed role, the supplier's next invoice can have the amount in two fields: the rules
// assume the role again, and the layout repeats the answer.

// fieldsThatRepeat returns the fields of r that were read from the place of a besides its assumed role. The answer
// about a replaces them, so that a does not count twice.
func fieldsThatRepeat(r doc.Result, a doc.LooseAmount) (names []string) {
	if a.AssumedRole == "" {
		return nil
	}
	for _, role := range totals.RolesInsteadOf(&r, a) {
		if f := r.Field(totals.FieldOf(role)); f != nil && f.Source != doc.FromPerson && f.Box != nil && a.IsAt(f.Page, *f.Box) {
			names = append(names, f.Name)
		}
	}
	return names
}

// fitTotalsToAmountDue sets the changes of the total and the net total of r so that the other changes lead to the amount
// due, which no role alters. The extracted totals may count the amount in either role.
func fitTotalsToAmountDue(r doc.Result, changes map[string]int64) {
	if r.Field(totals.FieldDue) == nil {
		return
	}
	changed := func(field string) int64 { return amountIn(r, field) + changes[field] }
	arrears := totals.FieldOf(doc.TotalArrears)
	gross := amountIn(r, totals.FieldDue) - changed(arrears)
	if balance, _ := doc.Thousandths(lookup.FieldOrZero(r.Fields, arrears).Value); balance < 0 {
		gross += 2 * changed(arrears)
	}
	for _, field := range append(totals.DeductionFields(), totals.FieldPaid) {
		gross += changed(field)
	}
	changes[totals.FieldGross] = gross - amountIn(r, totals.FieldGross)
	if net := amountIn(r, totals.FieldNet); net != 0 {
		changes[totals.FieldNet] = gross - changed(totals.FieldTax) - net
	}
}
