package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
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

// resolveDeduction picks the total of an invoice without tax that prints an amount, deductions and the remainder in
// one column. After discounts, the remainder is the total. After a payment, the first amount is the total, because a
// payment reduces only the amount due.
func (r *Reader) resolveDeduction() {
	if r.checks.Due < 0 || r.tax.hasValue() && r.tax.minor() != 0 && r.taxes.HasKeywordFor(r.tax.best().Candidate) {
		return
	}
	all := func(s subtraction, is func(text string) bool) bool {
		return s.rest.Minor() > 0 && !slices.ContainsFunc(s.deductions, func(c page.Candidate) bool { return !is(r.rowText(c)) })
	}
	for _, s := range r.findSubtractions(r.total.minor()) {
		if all(s, taxes.TakenStart.MatchString) && r.isBelowLineItems(s.deductions[0]) && !r.isRepeatedBelow(s.from, s.rest) {
			r.total.removeCandidates(func(c page.Scored) bool { return c.Value == s.from.Value })
			r.setToSum(r.total, s.rest)
			return
		}
	}
	for _, s := range r.findSubtractions(r.net.minor()) {
		if s.rest.Minor() == r.total.minor() && all(s, func(text string) bool { return locale.Has("paid stamps", text) }) {
			r.setToSum(r.total, s.from)
			return
		}
	}
}

// restWithin is the maximum number of amounts between a total and the remaining amount due.
const restWithin = 5

// deriveAmountDue finds the amount still due by arithmetic, whatever its label. It looks below the total for
// deductions followed by what remains, such as 100.00, 30.00, 70.00. A breakdown of the total into parts looks the
// same. So, unless a minus sign or keyword confirms the deductions, r.Payment is set to Inferred.
func (r *Reader) deriveAmountDue() {
	total, due := r.total.best().Candidate, r.due.best()
	if !r.total.isConfident() || r.due.isConfident() && due.Relation != page.NoLabel && due.Row > total.Row { // already found by its own label
		return
	}
	remaining, allDeductions := total.Minor(), true
	for k, c := range r.amountsBelow(total) {
		n, text := value.Abs(c.Minor()), r.rowText(c)
		taxed := r.taxes.HasKeywordNear(c.Row, 0) || c.Value == r.net.best().Value || c.Value == r.tax.best().Value // net and tax also add up to the total
		if locale.Has("thereof", text) || n != remaining && (mentionsCashDiscount(text) || r.LaterThan(r.fieldWithRole(doc.RoleIssueDate).best().Value, c)) ||
			taxed && (n != remaining || n == 0) {
			return
		}
		if k > 0 && n == remaining {
			confirmed := allDeductions || locale.Has("left to pay", text) && !locale.Has("left to pay", r.page.Layout.Rows[c.Row-1].Text)
			if (confirmed || n > 0 && r.isClosingTotal(total, c)) && r.promoteAmount(r.due, n) {
				r.due.list[0].Candidate = c
				if !confirmed {
					r.Payment = Inferred
				}
			}
			return
		}
		allDeductions = allDeductions && (c.Minor() < 0 || (locale.Has("less", text) || MentionsWithholding(text) || paymentMethod.MatchString(text)) && !namesDeferredPayment(text))
		if remaining -= n; remaining < 0 || n == 0 || k == restWithin {
			return
		}
	}
}

// isClosingTotal reports whether total is the final total of an invoice, and not a summary that is followed by its
// parts. Many bills start with such a summary. A final total is below the line items. It is also not printed again
// below last, the last of the amounts that follow it.
func (r *Reader) isClosingTotal(total, last page.Candidate) bool {
	return r.isBelowLineItems(total) && !r.isRepeatedBelow(total, last)
}

// isRepeatedBelow reports whether the amount total is printed again after the row of last.
func (r *Reader) isRepeatedBelow(total, last page.Candidate) bool {
	return slices.ContainsFunc(r.page.Places(doc.Money, total.Value), func(c page.Candidate) bool { return c.Row > last.Row })
}

// isBelowLineItems reports whether c is below every line item amount on its page.
func (r *Reader) isBelowLineItems(c page.Candidate) bool {
	return !slices.ContainsFunc(r.items.Entries(), func(row []doc.Field) bool {
		cell := check.Cell(row, "line_total")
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

// derivePrepaid sets the prepaid amount to the difference between the total and the amount due, if payments
// printed between the two, one per row, add up to that difference.
func (r *Reader) derivePrepaid() {
	from, to := r.total.best().Candidate, r.due.best().Candidate
	before := from.Minor() - to.Minor()
	if r.paid.proven || !r.total.isConfident() || !r.due.isConfident() || before < leastPaid || from.Page != to.Page || from.Row >= to.Row {
		return
	}
	var parts []page.Candidate
	for _, c := range slices.Backward(taxes.WithCents(slices.Concat(r.page.ByRow[from.Row+1 : to.Row]...))) {
		if !r.inColumn(to, c) {
			continue
		}
		if !r.isBelowLineItems(c) || MentionsWithholding(r.rowText(c)) || taxes.Sum(parts) == before { // a total of the payments may follow them
			break
		}
		parts = append([]page.Candidate{withoutSign(c)}, parts...)
	}
	if taxes.Sum(parts) != before {
		parts = r.findPaymentLine(from, before)
	}
	parts = slices.DeleteFunc(parts, func(c page.Candidate) bool { return slices.Contains(r.page.RoundedBy, -c.Minor()) })
	if len(parts) > 0 {
		r.setFromParts(r.paid, parts...)
		r.paid.proven = true
	}
}

// findPaymentLine looks for a payment that is printed with its payment method, such as "Visa XXXX1162 330.20"
// among a hotel's charges. amount is the payment to look for, in hundredths. The row of the invoice's total is
// skipped. The result has one element, or is nil if there is no such payment.
func (r *Reader) findPaymentLine(total page.Candidate, amount int64) []page.Candidate {
	for _, c := range taxes.WithCents(r.page.Candidates) {
		if c.Row != total.Row && value.Abs(c.Minor()) == amount && paymentMethod.MatchString(r.rowText(c)) {
			return []page.Candidate{withoutSign(c)}
		}
	}
	return nil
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
