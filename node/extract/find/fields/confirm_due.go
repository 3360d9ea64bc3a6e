package fields

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/sums"
)

// amountDueConfirmed reports whether the extracted amount due is consistent with the total. The total must already
// be confirmed. due must equal total minus paid. If due equals
// total, nothing may suggest a payment in full. The final check looks for other deductions.
func (r *reader) amountDueConfirmed(total, paid, due doc.Field) bool {
	switch {
	case !isConfirmed(total) || r.sums.Payment == sums.Inferred:
		return false
	case r.sums.Account != nil && r.sums.Account.Separated:
		return r.sums.Payment == sums.Unpaid && !r.hasOtherDue(due)
	case minorUnits(total) == 0 && minorUnits(due) == 0 && due.Method != page.Derived:
		return !r.hasOtherDue(due)
	case minorUnits(paid) != 0:
		return (minorUnits(total)-minorUnits(paid) == minorUnits(due) || r.dueIsRounded()) && paid.Box != nil && len(paid.FailedChecks) == 0
	case minorUnits(total) != minorUnits(due) && !r.dueIsRounded():
		return false
	}
	return r.sums.Payment == sums.Unpaid && !r.hasZeroBalance(total) && !r.hasOtherDue(due)
}

// isLateFee reports whether the amount c stands in a sentence about late payment, and is therefore not the amount due.
func (r *reader) isLateFee(c page.Candidate) bool {
	cell := r.cellOf(c)
	return cell.To-cell.From >= 2*minSentenceWords && locale.Has("late fees", r.text(c))
}

// dueIsRounded reports whether an invoice's amount due is printed at its label and is the rounded difference
// between the total and the prepaid amount.
func (r *reader) dueIsRounded() bool {
	total, paid, due := r.extractedField(r.checks.Total), r.extractedField(r.checks.Paid), r.extractedField(r.checks.Due)
	return r.isInvoice() && total.Name != "" && r.page.IsRounding(minorUnits(total)-minorUnits(paid), minorUnits(due)) &&
		slices.ContainsFunc(r.sums.LabelledDue(), func(c page.Scored) bool { return c.Value == due.Value })
}

// minDueLabel is the length of the shortest label that is specific to the amount due, unlike "due" or "Saldo".
const minDueLabel = 7

// hasOtherDue reports whether specific labels of the amount due are followed by amounts, none of which is due.
func (r *reader) hasOtherDue(due doc.Field) bool {
	labelled := slices.DeleteFunc(r.sums.LabelledDue(), func(c page.Scored) bool {
		return c.Value != due.Value && (c.LabelLen < minDueLabel || c.Decimals == 0 && c.Currency == "" || c.Currency != "" && c.Currency != due.Currency)
	})
	return (len(labelled) > 0 || r.sums.HasDiscountedDue()) && !slices.ContainsFunc(labelled, func(c page.Scored) bool { return c.Value == due.Value })
}

// maxBalanceDistance is the maximum distance, in text heights, from a total down to its balance.
const maxBalanceDistance = 5

// hasZeroBalance reports whether the document shows its total as already paid. This is the case if a line just
// below the total reads 0.00 and is not a tax, a rounding or a payment. The total must not be repeated further down.
func (r *reader) hasZeroBalance(total doc.Field) bool {
	return r.anyAmount(func(c page.Candidate) bool {
		return r.isBelow(c, total) && value.IsZeroAmount(c.Value) && c.Box[1]-total.Box[3] < maxBalanceDistance*r.page.Layout.Heights[c.Page] && !r.taxes.HasKeywordNear(c.Row, 0) &&
			len(r.page.CandidatesOnRow(c.Row, doc.Percent)) == 0 && !sums.IsZeroEntry(r.text(c))
	}) && !r.anyAmount(func(c page.Candidate) bool {
		return r.isBelow(c, total) && c.Value == total.Value && len(r.page.CandidatesOnRow(c.Row, doc.Percent)) == 0 // a tax line repeats its base amount
	})
}

// keepPaymentHint records the rules' sign of a payment in the final fields fs, if the whole total is due there. A template
// may have replaced or removed the amount due that showed the sign.
func (r *reader) keepPaymentHint(fs []doc.Field) {
	if !r.isInvoice() || r.sums.Payment == sums.Unpaid || r.checks.Due < 0 || r.checks.Total < 0 {
		return
	}
	result := doc.Result{Fields: fs}
	total := result.Field(r.page.Fields[r.checks.Total].Name)
	if due := cmp.Or(result.Field(r.page.Fields[r.checks.Due].Name), total); total != nil && due.Value == total.Value && minorUnits(*total) != 0 {
		accept.Record(due, accept.PaymentHinted)
	}
}

// withoutLearnedPayment returns fs without a payment in full that only repeats earlier invoices: a payment that was
// learned at the place of the total, and a zero balance that is neither printed nor explained by a deduction. If a
// reviewer had to enter the payment, the rules may miss its sign again, so a hint of it remains.
func (r *reader) withoutLearnedPayment(t doc.Type, fs []doc.Field) []doc.Field {
	if !r.isInvoice() || r.sums.Payment > sums.Hinted {
		return fs
	}
	remove := func(f doc.Field) { fs = slices.DeleteFunc(fs, func(o doc.Field) bool { return o.Name == f.Name }) }
	paid, due := fieldNamed(fs, r.fieldName(r.checks.Paid)), fieldNamed(fs, r.fieldName(r.checks.Due))
	isZero := due.Value != "" && value.IsZeroAmount(due.Value)
	isLearned := slices.Contains(paid.Checks, lesson.FromVendor) && (!isZero || due.Box == nil)
	if payment.IsTotalReadAsPayment(fs) && (isLearned || r.sums.Payment == sums.Hinted) {
		remove(paid)
		r.sums.Payment = sums.Hinted
	}
	old := fieldNamed(r.found, due.Name)
	if !isZero || due.Box != nil || due.Method != ByTemplate || old.Value == due.Value || len(payment.Deductions(&doc.Result{Fields: fs})) > 0 {
		return fs
	}
	if old.Value == "" || r.isKnownError(r.specOf(due), old) {
		r.sums.Payment = sums.Hinted
	}
	if remove(due); old.Value != "" {
		fs = setField(t, fs, old)
	}
	return fs
}
