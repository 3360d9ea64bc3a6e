package final

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// mainAmounts are the fields that are accepted together.
var mainAmounts = []string{netField, taxField, grossField, dueField}

// ConfirmCalculation accepts the net total, the tax, the total and the amount due of the invoice res together, if no check
// has failed, everything is due, they add up, and independent evidence confirms them. It reports whether it has changed
// res. The caller must have ruled out competing amounts and signs of a payment. Call Apply before and afterwards.
func ConfirmCalculation(t doc.Type, res *doc.Result, pages []doc.Page) bool {
	isOpen := func(f doc.Field) bool { return !f.Accepted && slices.Contains(mainAmounts, f.Name) }
	if t.Name != types.Invoice || !slices.ContainsFunc(res.Fields, isOpen) {
		return false
	}
	if v := newInvoice(t, *res, pages); !v.addsUpAndIsDue() || !v.hasIndependentEvidence() {
		return false
	}
	trial := *res
	trial.Fields = slices.Clone(res.Fields)
	for i, f := range trial.Fields {
		if isOpen(f) {
			accept.Record(&trial.Fields[i], accept.CalculationConfirmed)
		}
	}
	trial.Fields = accept.Decide(t, trial.Fields)
	// Some conditions of the check apply only to accepted amounts.
	if slices.ContainsFunc(Check(t, trial, pages), func(f Failure) bool {
		spec, _ := t.Field(f.Field)
		return spec.Type == doc.Money || f.Field == payment.FieldMethod
	}) {
		return false
	}
	res.Fields = trial.Fields
	return true
}

// addsUpAndIsDue reports whether net plus tax is exactly the printed total, all of which is due, and no amount is in doubt.
func (v *invoice) addsUpAndIsDue() bool {
	c, total := v.calculation, signed(v.field(grossField).Value)
	isContested := func(f doc.Field) bool {
		return f.Type == doc.Money && accept.IsContested(f, accept.Inferred, accept.WeakContext)
	}
	equalsTotal := func(name string, rest int64) bool {
		return v.Field(name) == nil && rest == 0 || signed(v.field(name).Value)+rest == total
	}
	return total > 0 && v.isPrinted(v.field(grossField)) && !slices.ContainsFunc(v.Fields, isContested) &&
		equalsTotal(netField, signed(v.field(taxField).Value)) && equalsTotal(dueField, 0) &&
		v.amount(paidField) == 0 && !c.HasDeduction() && c.Arrears == 0 && len(c.Conflicts) == 0
}

// hasIndependentEvidence reports whether more than their sum confirms the amounts. Items and a tax add up to a subtotal
// too, so only a payment code confirms a total without context.
func (v *invoice) hasIndependentEvidence() bool {
	gross, total := v.field(grossField), v.amount(grossField)
	isRequested := slices.ContainsFunc(v.requestedAmounts(), func(code doc.Field) bool { return signed(code.Value) == total })
	if isRequested || accept.IsConfirmedByPage(gross) {
		return true
	}
	items := slices.DeleteFunc(v.column(itemsTable, itemSumField), func(n int64) bool { return n == 0 })
	hasItems := len(items) > 1 && (sum(items) == total || sum(items) == total-v.amount(taxField))
	hasTax := v.amount(taxField) != 0 && v.isPrintedInPlace(v.field(taxField)) && v.isPrintedInPlace(v.field(netField))
	return (hasItems || hasTax) && !accept.IsContested(gross)
}
