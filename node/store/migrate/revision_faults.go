package migrate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file describes what earlier releases got wrong, for `recto export faults`.

// PredatesPaymentChecks reports whether a release up to 0.14.0 made the payment instruction of the invoice r, or none.
// Those releases ignored a sign of a payment if the invoice was due later, and a heading behind a blank page.
func PredatesPaymentChecks(r *doc.Result) bool { return r.Payment == nil || r.Inferred.MethodBasis }

// formerlyUnexplained lists the failures that releases up to 0.14.0 reported as doc.WarnAmountUnexplained.
var formerlyUnexplained = []doc.WarningCode{doc.WarnRoleAssumed, doc.WarnCalculationGap, doc.WarnTotalAmongItems, doc.WarnAmountUnconfirmed}

// HasFormerWarning reports whether r has the warning that earlier releases raised in place of one with the given code.
func HasFormerWarning(r *doc.Result, code doc.WarningCode) bool {
	return slices.Contains(formerlyUnexplained, code) && r.HasWarning(doc.WarnAmountUnexplained)
}

// WithoutOutdatedEvidence returns the result of r for the final check. Releases up to 0.13.0 recognised fewer names of
// currencies, so their templates confirmed the supplier's usual currency despite a new note about another one. That
// confirmation shows only that the currency is usual, which such a note overrules.
func WithoutOutdatedEvidence(r doc.Record) doc.Result {
	result := *r.Result
	result.Fields = slices.Clone(result.Fields)
	f := result.Field(result.FactField("currency"))
	if f != nil && lacksPayment(r.Result) && (accept.Has(*f, accept.TemplateVouches) || accept.Has(*f, accept.Dismissed)) {
		accept.Withdraw(f, accept.Proven)
		accept.Record(f, accept.UsualCurrency)
	}
	return result
}

// BalancedAmount returns the cents that release 0.13.0 exported for r, if that release invented a line to balance the
// calculation: the last result, less the balance of earlier invoices.
func BalancedAmount(r *doc.Result) (amount int64, isBalanced bool) {
	var due, arrears int64
	for _, l := range r.Totals {
		switch cents, ok := doc.Cents(l.Amount); {
		case !ok:
			return 0, false
		case l.Role == doc.TotalResult:
			due = cents
		case l.Role == doc.TotalArrears:
			arrears += cents
		case l.Role == doc.TotalUnknown && l.Derived:
			isBalanced = true
		}
	}
	return due - arrears, isBalanced && arrears != 0 && r.Payment == nil
}

// HasUnraisedDue reports whether a reviewer has raised the total of the invoice r, and a release up to 0.12.0 has kept the
// former total as the amount due without a question. Exports pay that amount, because the record does not show whether
// it was misread together with the total, or remains after a prepayment.
func HasUnraisedDue(r *doc.Result) bool {
	gross, due := lookup.FieldOrZero(r.Fields, totals.FieldGross), lookup.FieldOrZero(r.Fields, totals.FieldDue)
	wasTotal := slices.ContainsFunc(gross.Alternatives, func(a doc.Alternative) bool { return a.Value == due.Value })
	isRaised := value.Abs(value.Hundredths(gross.Value)) > value.Abs(value.Hundredths(due.Value))
	return r.Type == doc.TypeBooked && r.Totals == nil && gross.Source == doc.FromPerson && due.Source != doc.FromPerson &&
		wasTotal && isRaised && slices.Contains(totals.Of(r).Conflicts, totals.FieldDue)
}
