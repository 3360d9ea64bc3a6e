package final

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/payment"
	"github.com/recto-edge/recto/internal/extract/core/totals"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/rules/terms"
	"github.com/recto-edge/recto/node/doc"
)

// checkPayment tests the payment instruction that the invoice would finish with.
func (v *invoice) checkPayment() []Failure {
	p := payment.Proposed(&v.Result)
	return slices.Concat(
		v.checkAmountToPay(p),
		v.checkPayee(p),
		v.checkTerm(payment.FieldMethod, doc.WarnDebitUnconfirmed, p.Method == doc.PayByDirectDebit),
		v.checkTerm(payment.FieldTaxTreatment, doc.WarnReverseChargeUnconfirmed, p.TaxTreatment == doc.TaxReverseCharge),
		v.checkOmittedTerms(p),
	)
}

// checkPaymentOfCopy is checkPayment for a copy of the invoice type. Its result cannot state a direct debit, so even a
// plain statement needs a reviewer.
func (v *invoice) checkPaymentOfCopy() (failures []Failure) {
	asInvoice := v.Result
	asInvoice.Type = doc.TypeBooked
	p := payment.Proposed(&asInvoice)
	if _, hasAccount := v.docType.Field(payment.FieldIBAN); hasAccount {
		failures = v.checkPayee(p)
	}
	if s := v.paymentText().DirectDebit(); signed(p.Amount) > 0 && (s.Finding == terms.Stated || s.Finding == terms.Unclear) {
		failures = append(failures, Failure{Field: grossField, Warning: doc.NewWarning(doc.WarnDebitUnconfirmed), cause: s.Place})
	}
	return failures
}

// checkTerm requires more than a mention for the payment method or the tax treatment in the named field, if it applies.
func (v *invoice) checkTerm(name string, question doc.WarningCode, applies bool) []Failure {
	if f := v.field(name); applies && !f.Accepted && accept.Has(f, accept.Ambiguous) {
		return []Failure{newFailure(f, question)}
	}
	return nil
}

// checkOmittedTerms finds a direct debit or a reverse charge that the page states, and p lacks. Earlier releases read
// neither, and a model may have changed the amounts since the sentences were read.
func (v *invoice) checkOmittedTerms(p doc.PaymentInstruction) (failures []Failure) {
	check := func(name string, question doc.WarningCode, s terms.Statement) {
		if s.Finding == terms.Stated && v.Field(name) == nil {
			failures = append(failures, Failure{Field: name, Warning: doc.NewWarning(question), cause: s.Place})
		}
	}
	if p.Method == doc.PayByTransfer {
		check(payment.FieldMethod, doc.WarnDebitUnconfirmed, v.paymentText().DirectDebit())
	}
	hasExactTaxes := v.field(grossField).Source == doc.FromXML || v.field(taxesTable).Source == doc.FromPerson
	if p.TaxTreatment == doc.TaxStandard && v.calculation.Tax == 0 && !hasExactTaxes {
		check(payment.FieldTaxTreatment, doc.WarnReverseChargeUnconfirmed, v.paymentText().ReverseCharge())
	}
	return failures
}

// checkPayee asks which account to pay if the invoice has several, or a notice puts its account in question. A new IBAN
// has a question of its own.
func (v *invoice) checkPayee(p doc.PaymentInstruction) []Failure {
	f, accounts := payment.AccountField(&v.Result), payment.Accounts(&v.Result)
	isRemembered := payment.IsPayeeRemembered(&v.Result) && (f.Value == "" || accept.Has(f, accept.PaymentChoice))
	if signed(p.Amount) <= 0 || isRemembered || v.field(grossField).Source == doc.FromXML || accept.Has(f, accept.NewAccount) {
		return nil
	}
	ask := func(cause doc.Field) []Failure {
		return []Failure{{Field: cmp.Or(f.Name, accountField), Warning: doc.NewWarning(doc.WarnPayeeUnconfirmed), cause: cause}}
	}
	isPayees := f.Source == doc.FromBarcode || accept.Has(f, accept.KnownAccount)
	isTransfer := p.Method == doc.PayByTransfer
	for _, n := range v.paymentText().Notices(accounts[:min(len(accounts), 1)], p.Currency) {
		if n.Kind == terms.MayBeBuyers && !isPayees || n.Kind != terms.MayBeBuyers && isTransfer {
			return ask(n.Place)
		}
	}
	isOneOfSeveral := len(accounts) > 1 && !isPayees && !accept.Has(f, accept.ReviewedAccount)
	if isTransfer && (isOneOfSeveral || f.Name == accountField && accept.Has(f, accept.CorrectedBefore)) {
		return ask(f)
	}
	return nil
}

// checkAmountToPay requires the amount of p to be the amount due, or to follow from verified amounts without a gap.
func (v *invoice) checkAmountToPay(p doc.PaymentInstruction) (failures []Failure) {
	c, gross, due := v.calculation, v.field(grossField), v.field(dueField)
	if gross.Name == "" || gross.Source == doc.FromXML || isReviewed(v.field(payment.FieldMethod)) && p.Method == doc.PayNothing ||
		slices.ContainsFunc([]string{netField, taxField, grossField, dueField}, v.awaitsReview) {
		return nil
	}
	isDue := func(amount string) bool { return value.Abs(magnitude(amount)-magnitude(due.Value)) < unit }
	var causes []doc.Field
	switch {
	case slices.Contains(c.Conflicts, dueField) && (c.HasDeduction() || v.amount(totals.FieldOf(doc.TotalArrears)) != 0):
		for _, line := range v.Totals { // a term may be wrong, or counted twice
			if line.Role == doc.TotalUnknown {
				causes = []doc.Field{fieldOf(line)}
			}
		}
	case due.Value != "" && !isDue(p.Amount) && !isDue(c.Format(c.Due()+c.Arrears)):
		causes = payment.Deductions(&v.Result)
	default:
		causes = payment.UnverifiedInputs(&v.Result)
	}
	for _, cause := range causes {
		if cause.Type == doc.Money {
			warning := doc.NewWarning(doc.WarnAmountUnexplained, cause.Value)
			failures = append(failures, Failure{Field: grossField, Warning: warning, cause: cause})
		}
	}
	return failures
}
