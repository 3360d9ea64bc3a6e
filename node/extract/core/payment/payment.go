// Package payment derives the payment instruction of an invoice from its decided fields. It is the only code that
// chooses the amount to pay and the payee's account: every output copies the result of Of, through
// booking.PaymentOf, which withholds the amount of an invoice that is not done.
package payment

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// The members of an instruction that doc.PaymentInstruction.Unverified can list.
const (
	MemberAmount   = "amount"
	MemberCurrency = "currency"
	MemberDueDate  = "due_date"
	MemberAccount  = "account"
)

// Of returns the stored instruction of r, or derives it if r has none. It returns the zero value
// if r is nil or no invoice.
func Of(r *doc.Result) doc.PaymentInstruction {
	switch {
	case !isInvoice(r):
		return doc.PaymentInstruction{}
	case r.Payment != nil:
		return *r.Payment
	}
	return invoice{Result: r}.instruction()
}

// Proposed returns the instruction that r would have after an approval. It includes unverified values, so it is for
// reviewers and checks, and not for outputs.
func Proposed(r *doc.Result) doc.PaymentInstruction {
	if !isInvoice(r) {
		return doc.PaymentInstruction{}
	}
	return invoice{Result: r, isApproved: true}.instruction()
}

// Store sets r.Payment from the fields of r. Call it after the fields were decided.
func Store(r *doc.Result) {
	if r.Payment, r.Inferred.MethodBasis = nil, false; isInvoice(r) {
		r.Payment = new(Of(r))
	}
}

// Update is like Store, but also considers the review of r. It replaces r.Result, which other revisions may share.
func Update(r *doc.Record) {
	if !isInvoice(r.Result) {
		return
	}
	result := *r.Result
	result.Inferred.MethodBasis = false
	v := invoice{Result: &result}
	if r.Review != nil && r.Review.Type == result.Type {
		v.review, v.isApproved = *r.Review, r.IsApproved()
	}
	result.Payment, r.Result = new(v.instruction()), &result
}

func isInvoice(r *doc.Result) bool { return r != nil && r.Type == doc.TypeBooked }

// invoice is a result with its review, if it has one.
type invoice struct {
	*doc.Result
	review     doc.Review
	isApproved bool
}

func (v invoice) field(name string) doc.Field { return lookup.FieldOrZero(v.Fields, name) }

func (v invoice) instruction() doc.PaymentInstruction {
	c, facts := totals.Of(v.Result), v.Facts()
	p := doc.PaymentInstruction{
		Currency: facts.Currency, DueDate: facts.Due, Method: v.method(), TaxTreatment: v.taxTreatment(c),
	}
	switch amount := v.amount(c); {
	case p.Method == doc.PayNothing:
		p.Amount = c.Format(0)
	case amount != "" && (MixesCurrencies(v.Result) || !v.isApproved && (len(v.unverifiedInputs(c)) > 0 || IsSettlementOpen(v.Result))):
		p.Unverified = append(p.Unverified, MemberAmount)
	case amount == c.Format(0):
		p.Amount, p.Method = amount, doc.PayNothing
	default:
		p.Amount = amount
	}
	p.MethodBasis, p.SplitPayment = v.basisOf(p.Method), v.field(FieldSplitPayment).Value == "yes"
	if v.isDisputed(v.FactField("currency")) {
		p.Currency, p.Unverified = "", append(p.Unverified, MemberCurrency)
	}
	if v.isDisputed(v.FactField("due_on")) {
		p.DueDate, p.Unverified = "", append(p.Unverified, MemberDueDate)
	}
	if account, isSettled := v.account(); isSettled {
		p.Account = account
	} else {
		p.Unverified = append(p.Unverified, MemberAccount)
	}
	return p
}

// isDisputed reports whether the named field has failed a check or has two readings, and no reviewer has settled that.
func (v invoice) isDisputed(name string) bool {
	f := v.field(name)
	return f.Value != "" && !v.isApproved && !isDecided(f) &&
		(len(f.FailedChecks) > 0 || accept.Has(f, accept.Ambiguous) || accept.Has(f, accept.ModelDisputes))
}

func (v invoice) method() doc.PaymentMethod {
	if stated := doc.PaymentMethod(v.field(FieldMethod).Value); slices.Contains(methods, stated) {
		return stated
	}
	stated := Judge(v.Result).Method
	if stated == doc.PayNothing && strings.HasPrefix(v.amount(totals.Of(v.Result)), "-") {
		return doc.PayByTransfer // a credit note keeps its amount, to be set off
	}
	return cmp.Or(stated, doc.PayByTransfer)
}

// taxTreatment prefers a reviewer's choice, then a reviewer's tax categories, and then what the document states.
func (v invoice) taxTreatment(c totals.Calculation) doc.TaxTreatment {
	stated := v.field(FieldTaxTreatment)
	isStated := doc.TaxTreatment(stated.Value) == doc.TaxReverseCharge
	hasCategory := slices.ContainsFunc(c.Taxes, func(t totals.Tax) bool { return t.Category != "" })
	isReversed := slices.ContainsFunc(c.Taxes, func(t totals.Tax) bool { return t.Category == totals.ReverseChargeCategory })
	switch {
	case stated.Source == doc.FromPerson:
		isReversed = isStated
	case hasCategory && v.field(totals.FieldTaxes).Source == doc.FromPerson:
	case stated.Value != "" && c.Tax == 0:
		isReversed = isStated
	}
	if isReversed {
		return doc.TaxReverseCharge
	}
	return doc.TaxStandard
}
