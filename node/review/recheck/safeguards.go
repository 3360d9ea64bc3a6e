package recheck

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/check/final"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/rules/terms"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/store/migrate"
)

// findMissedSafeguards returns the reasons for which r, an invoice of type t, would wait or have another account if it
// were processed now.
func findMissedSafeguards(t doc.Type, r doc.Record, pages []doc.Page) (faults []accounting.Fault) {
	add := func(field, reason string) {
		stored := lookup.FieldOrZero(r.Result.Fields, field).Value
		if field == payment.FieldMethod {
			stored = string(payment.Of(r.Result).Method)
		}
		faults = append(faults, accounting.Fault{Kind: accounting.FinalCheck, Field: field, Stored: stored, Reason: reason})
	}
	for _, failure := range final.Check(t, migrate.WithDismissedRoles(migrate.WithoutOutdatedEvidence(r)), pages) {
		if !isReported(r, failure) {
			add(failure.Field, failure.Warning.Text)
		}
	}
	isListed := slices.ContainsFunc(faults, func(f accounting.Fault) bool { return f.Field == payment.FieldMethod })
	switch {
	case isListed:
	case booking.WhyWithheld(r) == booking.SettlementOpen: // the approval has confirmed the amounts, so the final check may pass
		add(payment.FieldMethod, "The invoice was approved without a payment method. Choose how it is settled.")
	case hasHintBehindDueDate(r.Result, pages):
		add(payment.FieldMethod, "The page suggests a payment, although it has a later due date. Check how the invoice is settled.")
	}
	wasAsked := r.Review != nil && !migrate.PredatesPaymentChecks(r.Result) // a review removes the hold for a heading
	if !wasAsked && check.FindHiddenNotice(t, *r.Result, pages) {
		add("type_code", "A blank page or a separator sheet hid the heading. Check whether this is a copy, a draft, a deposit or a pro forma invoice.")
	}
	if r.Review == nil && check.FindNoticeAfterLetter(t, *r.Result, pages) {
		add("type_code", "A cover letter hid the heading. Check whether this is a copy, a draft, a deposit or a pro forma invoice.")
	}
	if check.HasMisreadAccount(r.Result, pages) {
		add(payment.FieldAccount, "The page does not show that this number is a bank account. Check the account.")
	}
	for _, f := range r.Result.Fields {
		if check.IsIBANFragment(r.Result, f) {
			add(f.Name, "The VAT ID is only the beginning of the IBAN. Remove it from the invoice and from the supplier.")
		}
		affectsPayment := t.RequiresVerified(f.Name) || f.Type == doc.Money || f.Name == payment.FieldAccount || f.Name == r.Result.FactField("due_on")
		if affectsPayment && accept.DependsOnThreshold(f) && accept.IsContested(f) {
			add(f.Name, "The value was accepted for its confidence, despite a doubt. Compare it with the page.")
		}
	}
	return faults
}

// hasHintBehindDueDate reports whether a sign of a payment on the invoice res was ignored because it is due later.
func hasHintBehindDueDate(res *doc.Result, pages []doc.Page) bool {
	p, facts := payment.Of(res), res.Facts()
	return migrate.PredatesPaymentChecks(res) && p.TransferAmount() != "" && facts.Due > facts.Issued &&
		!payment.IsMethodChosen(res) && terms.Read(pages).FindPaymentHint(res).Raw != ""
}

// isReported reports whether r already shows the failure to its reviewer. An approval does not answer the question about
// the method.
func isReported(r doc.Record, failure final.Failure) bool {
	if derive.IsUnasked(r, failure.Warning) { // the invoice has no amount to pay
		return true
	}
	if failure.Field == payment.FieldMethod {
		return r.State == doc.StateReview && (r.Result.HasWarning(doc.WarnPaymentUnconfirmed) || r.Result.HasWarning(doc.WarnDebitUnconfirmed))
	}
	return slices.ContainsFunc(r.Result.WarningDetails, failure.Warning.Equal) || migrate.HasFormerWarning(r.Result, failure.Warning.Code)
}
