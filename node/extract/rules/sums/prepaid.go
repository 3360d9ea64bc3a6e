package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// MentionsWithholding reports whether text refers to an amount that the buyer withholds: withholding tax paid on the seller's
// behalf, or a retention until the work is accepted.
func MentionsWithholding(text string) bool { return locale.Has("kept back", text) }

// MentionsAdvance reports whether text refers to an advance payment.
func MentionsAdvance(text string) bool {
	return locale.Has("advances", text) || locale.Has("advances deducted", text)
}

// mentionsCashDiscount reports whether text refers to an early payment discount.
func mentionsCashDiscount(text string) bool { return locale.Has("cash discounts", text) }

// dropCashDiscounts removes candidate amounts that really belong to the payment terms. It rejects early payment
// discounts as the net amount or tax, because a discount and the reduced amount also add up to the total. It
// rejects such discounts and withheld amounts as the amount paid. It rejects a number of days as the amount due.
func (r *Reader) dropCashDiscounts() {
	r.net.removeCandidates(func(c page.Scored) bool { return mentionsCashDiscount(r.rowText(c.Candidate)) })
	items := map[int]string{} // line item totals by row; not a tax unless a tax keyword is next to them
	for _, c := range r.itemAmounts() {
		items[c.Row] = c.Value
	}
	r.tax.removeCandidates(func(c page.Scored) bool {
		return mentionsCashDiscount(r.rowText(c.Candidate)) || r.isNonTaxAmount(c.Candidate) || r.isDeduction(c.Candidate) ||
			c.Minor() != 0 && items[c.Row] == c.Value && !r.taxes.HasKeywordNear(c.Row, 0)
	})
	r.paid.removeCandidates(func(c page.Scored) bool {
		return mentionsCashDiscount(r.rowText(c.Candidate)) || MentionsWithholding(r.rowText(c.Candidate))
	})
	r.due.removeCandidates(r.isDayCount)
}

// isDayCount reports whether c is a small whole number without a currency that is followed by a word, as in "due
// in 15 days".
func (r *Reader) isDayCount(c page.Scored) bool {
	rw := r.page.Layout.Rows[c.Row]
	return c.Decimals == 0 && c.Currency == "" && len(c.Raw) <= len("365") && c.At.To > 0 && c.At.To < rw.CellOf(c.At.To-1).To &&
		value.HasLetters(rw.Tokens[c.At.To].Text, len("day"))
}

// preferDueAsTotal uses the amount due as the invoice total if that is the better guess. The amount due must be
// the document's largest amount and score higher than the current total. An amount due rarely exceeds the total;
// the exception, a previous balance, is handled by the sum checks.
func (r *Reader) preferDueAsTotal() {
	total, due := r.total.best(), r.due.best()
	if len(r.total.list) > 0 && total.Method != page.ByScorer && due.Largest && r.due.isConfident() && due.Score > total.Score && total.Minor() >= 0 && total.Minor() <= due.Minor() {
		r.total.removeCandidates(func(c page.Scored) bool { return c.Value == due.Value })
		r.total.pushFront(due)
	}
}

// isRepeatedBelow reports whether the amount total is printed again after the row of last.
func (r *Reader) isRepeatedBelow(total, last page.Candidate) bool {
	return slices.ContainsFunc(r.page.Places(doc.Money, total.Value), func(c page.Candidate) bool { return c.Row > last.Row })
}

// isBelowLineItems reports whether c is below every line item amount on its page.
func (r *Reader) isBelowLineItems(c page.Candidate) bool {
	return !slices.ContainsFunc(r.items.Entries(), func(row []doc.Field) bool {
		cell := validate.Cell(row, "line_total")
		return cell != nil && cell.Box != nil && cell.Page == r.page.PageNumber(c.Page) && cell.Box[3] > c.Box[1]
	})
}

// LaterThan reports whether the row of the amount c has a date after date (YYYY-MM-DD). Such an amount is an
// instalment, not a prepayment.
func (r *Reader) LaterThan(date string, c page.Candidate) bool {
	return date != "" && slices.ContainsFunc(r.page.CandidatesOnRow(c.Row, doc.Date), func(d page.Candidate) bool { return d.Value > date })
}

// leastPaid is the smallest credible prepayment, in hundredths. A smaller difference is rounding.
const leastPaid = 100

// applyPaymentLine sets the prepaid amount to the difference between the total and the amount due, if it is printed with
// a payment method outside the totals, such as "Visa XXXX1162 330.20" among a hotel's charges.
func (r *Reader) applyPaymentLine() {
	paid := r.total.minor() - r.due.minor()
	if r.paid.proven || !r.total.isConfident() || !r.due.isConfident() || paid < leastPaid {
		return
	}
	for _, c := range taxes.WithCents(r.page.Candidates) {
		if c.Row != r.total.best().Row && value.Abs(c.Minor()) == paid && paymentMethod.MatchString(r.rowText(c)) {
			r.setExactly(r.paid, withoutSign(c))
			return
		}
	}
}

// applyLabelledPayment picks the prepaid amount from several labelled payments, if no sum has confirmed one. It
// picks the payment that leads from the total to the amount due, or else a payment that exceeds the total by an
// amount that is printed as negative. If the amount due has no label, it may be the remainder on the next row.
func (r *Reader) applyLabelledPayment() {
	if r.paid.proven || !r.total.isConfident() || r.total.minor() <= 0 {
		return
	}
	for _, c := range r.labelled(r.checks.Paid) {
		paid := withoutSign(c.Candidate)
		rest := r.total.minor() - paid.Minor()
		leadsToDue := (r.due.isConfident() || r.due.best().Label == 1) && r.due.best().Relation != page.NoLabel &&
			r.sameAfterRounding(rest, r.due.minor())
		if paid.Minor() >= leastPaid && c.Label == 1 && (leadsToDue || !r.due.isConfident() && rest < 0 && r.page.LastAmount(rest) != nil) {
			r.setExactly(r.paid, paid)
			return
		}
		if paid.Minor() < leastPaid || paid.Row+1 == len(r.page.ByRow) {
			continue
		}
		next, ok := r.lastAmountOnRow(paid.Row + 1)
		if ok && rest < 0 && next.Minor() == rest { // deriveCredit sets the amount due
			r.setExactly(r.paid, paid)
			return
		}
		if ok && rest > 0 && next.Minor() == rest && len(r.LabelledDue()) == 0 && !r.LaterThan(r.fieldWithRole(doc.RoleIssueDate).best().Value, next) {
			r.setExactly(r.paid, paid)
			r.setExactly(r.due, next)
			r.Payment = Inferred
			return
		}
	}
}

// deriveCredit sets a negative amount due if the prepaid amount exceeds the total and the difference is printed,
// with a minus sign or as a refund.
func (r *Reader) deriveCredit() {
	left := r.total.minor() - r.paid.minor()
	if !r.due.proven && r.total.isConfident() && r.paid.hasValue() && r.total.minor() > 0 && left < 0 && (r.promoteAmount(r.due, left) || r.promoteAmount(r.due, -left)) {
		r.due.list[0].Value = r.page.FormatAmount(left)
		r.paid.proven, r.due.proven = true, true
	}
}

// dropClaimedAmounts stops the field target from using an amount that already belongs to another field. It removes
// target's candidates that are the confirmed value of one of otherFields. The same value printed elsewhere is
// removed too, unless it has a clear label of its own.
func dropClaimedAmounts(target *amountField, otherFields ...*amountField) {
	previous := target.best().Value
	for _, f := range otherFields {
		if claimed := f.best(); f.proven && len(f.list) > 0 {
			target.removeCandidates(func(c page.Scored) bool {
				return samePosition(c.Candidate, claimed.Candidate) || c.Value == claimed.Value && claimed.Minor() != 0 && (c.Relation == page.NoLabel || c.Label < 1)
			})
		}
	}
	target.proven = target.proven && target.best().Value == previous // the new first candidate is unconfirmed
}
