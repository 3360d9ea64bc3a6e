package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/page"
	"github.com/recto-edge/recto/internal/extract/find/sums"
	"github.com/recto-edge/recto/internal/extract/find/taxes"
	"github.com/recto-edge/recto/node/doc"
)

// amountDueConfirmed reports whether the extracted amount due is consistent with the total. The total must already
// be confirmed. due must equal total minus paid. If due equals
// total, nothing below the total may suggest a payment or a withheld amount.
func (r *reader) amountDueConfirmed(total, paid, due doc.Field) bool {
	switch {
	case !isConfirmed(total) || r.sums.Payment == sums.Inferred:
		return false
	case r.sums.Account != nil && r.sums.Account.Separated:
		return r.sums.Payment == sums.Unpaid && len(r.unexplainedAmountsBelow(due)) == 0 && !r.hasOtherDue(due)
	case minorUnits(total) == 0 && minorUnits(due) == 0 && due.Method != page.Derived:
		return !r.hasOtherDue(due)
	case r.sums.Payment == sums.Stamped && r.namesRemainder(total):
		return false
	case minorUnits(paid) != 0:
		return (minorUnits(total)-minorUnits(paid) == minorUnits(due) || r.dueIsRounded()) && paid.Box != nil && len(paid.FailedChecks) == 0
	case minorUnits(total) != minorUnits(due) && !r.dueIsRounded():
		return false
	case due.Box != nil && total.Box != nil && due.Page == total.Page && due.Box[1] > total.Box[1] && len(r.unexplainedAmountsBelow(due)) > 0 &&
		!slices.ContainsFunc(r.sums.LabelledDue(), func(c page.Scored) bool { return c.Value == due.Value && isBelow(c.Candidate, due) }):
		return false // the amount due stands in another column than the total
	}
	return r.sums.Payment == sums.Unpaid && !r.hasZeroBalance(total) && !r.suggestsPayment(r.closingAmount(total)) && !r.hasOtherDue(due)
}

// namesRemainder reports whether an unexplained amount below total is smaller than total, and so may be left to pay.
func (r *reader) namesRemainder(total doc.Field) bool {
	return slices.ContainsFunc(r.unexplainedAmountsBelow(total), func(c page.Candidate) bool {
		isConverted := c.Currency != "" && c.Currency != total.Currency
		isPart := c.Minor() >= currencyUnit && c.Minor() < minorUnits(total)
		return isPart && !isConverted && !r.isDetail(c, total)
	})
}

// paymentWords matches the words that make an amount a payment, a deduction or what remains after one.
var paymentWords = locale.NewPattern(`(?i){payments}|{advances}|{settled}|{paid stamps}|{money taken}|{payment methods}|{less}|` +
	`{kept back}|{credit notes}|{credit headings}|{balances}|{left to pay}`)

// suggestsPayment reports whether an unexplained amount below total may have been paid, withheld or credited. Without a
// word for a payment, two kinds of amounts are harmless: fees and conditions in a sentence, and the details of the total.
func (r *reader) suggestsPayment(total doc.Field) bool {
	return slices.ContainsFunc(r.unexplainedAmountsBelow(total), func(c page.Candidate) bool {
		text, cell := r.text(c), r.cellOf(c)
		switch {
		case c.Minor() < 0 || paymentWords.MatchString(text):
			return true
		case cell.To-cell.From >= minSentenceWords:
			return !locale.Has("fees", text) && !locale.Has("provisos", text)
		}
		return !r.isDetail(c, total)
	})
}

// isDetail reports whether the amount c below total is a part of total, as on a bill that opens with its total. Either
// the labelled total is repeated after c, or c is in an appendix.
func (r *reader) isDetail(c page.Candidate, total doc.Field) bool {
	source, ok := r.sourceAmount(total)
	if !ok || source.Row >= c.Row {
		return false
	}
	between := r.page.Layout.Rows[source.Row+1 : c.Row]
	if slices.ContainsFunc(between, func(row *layout.Row) bool { return !value.HasDigit(row.Text) && locale.HasPrefix("payments", row.Text) }) {
		return false
	}
	return slices.ContainsFunc(r.page.Totals(), func(t page.Candidate) bool { return t.Value == total.Value && t.Row > c.Row }) ||
		slices.ContainsFunc(between, func(row *layout.Row) bool { return locale.HasPrefix("appendices", row.Text) })
}

// isLateFee reports whether the amount c stands in a sentence about late payment, and is therefore not the amount due.
func (r *reader) isLateFee(c page.Candidate) bool {
	cell := r.cellOf(c)
	return cell.To-cell.From >= 2*minSentenceWords && locale.Has("late fees", r.text(c))
}

// closingAmount returns total at the position where the invoice last repeats it as the amount due, or unchanged if
// there is no such position. Amounts above that position have not been deducted.
func (r *reader) closingAmount(total doc.Field) doc.Field {
	if dues := r.sums.LabelledDue(); len(dues) > 0 {
		if last := dues[len(dues)-1]; last.Value == total.Value && isBelow(last.Candidate, total) {
			total.Box = &last.Box
		}
	}
	return total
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

// informationalAmount matches sentences below a total whose amounts do not change the total.
var informationalAmount = locale.NewPattern(`(?i){converted}|{cash discounts}|{discounts}|{thereof}|{late fees}|{stated capital}|{taxes}`)

// isInformational reports whether the sentence on row, which may begin in the row above, states a term that does not
// change the total.
func (r *reader) isInformational(row *layout.Row) bool {
	return informationalAmount.MatchString(row.Text) ||
		r.continuesSentence(row) && informationalAmount.MatchString(r.page.Layout.Rows[row.Index-1].Text)
}

// orderThreshold matches the text before an amount from which an offer applies: "free delivery on orders over".
var orderThreshold = locale.NewPattern(`(?i){thresholds}\s*$`)

// unexplainedAmountsBelow returns the amounts below total that belong to no extracted field. It looks in the total's
// column and in sentences. Instalments that add up to the total do not count.
func (r *reader) unexplainedAmountsBelow(total doc.Field) (amounts []page.Candidate) {
	known := map[string]bool{r.page.FormatAmount(0): true}
	for _, f := range r.found {
		known[f.Value] = true
	}
	for _, x := range r.taxes.Find() {
		known[x.Amount.Value], known[x.Basis.Value], known[r.page.FormatAmount(x.Basis.Minor()+x.Amount.Minor())] = true, true, true
	}
	for _, n := range r.page.RoundedBy {
		known[r.page.FormatAmount(n)] = true
	}
	rows, instalments, scheduled := r.page.Layout.Rows, []page.Candidate(nil), int64(0)
	for _, c := range taxes.WithCents(r.page.Candidates) {
		switch cell := r.cellOf(c); {
		case c.Minor() != 0 && c.Value == r.extractedField(r.checks.Tax).Value && isBelow(c, total) && locale.Has("kept back", r.text(c)):
			amounts = append(amounts, c) // tax is often withheld at the rate of the VAT
		case known[c.Value] || !isBelow(c, total) || r.page.IsRounding(c.Minor(), minorUnits(total)) || r.sums.Account.Explains(c):
		case c.Currency == "" && strings.Contains(c.Raw, ", ") && cell.To-cell.From >= minSentenceWords: // a list: "sections 13, 14"
		case c.Minor() > 0 && r.taxes.IsRateRow(c.Row) && !sums.MentionsAdvance(r.text(c)):
		case orderThreshold.MatchString(rows[c.Row].TextOf(layout.Span{From: cell.From, To: c.At.From})) && cell.To-cell.From >= minSentenceWords:
		case cell.To-cell.From >= minSentenceWords:
			if value.Abs(c.Minor()) < minorUnits(total) && !r.isInformational(rows[c.Row]) {
				amounts = append(amounts, c)
			}
		case value.Abs(c.Box[2]-total.Box[2]) > 2*r.page.Layout.Heights[c.Page] || locale.Has("converted", r.text(c)):
		case r.sums.LaterThan(r.fieldWithRole(doc.RoleIssueDate).Value, c):
			instalments, scheduled = append(instalments, c), scheduled+c.Minor()
		default:
			amounts = append(amounts, c)
		}
	}
	if scheduled != minorUnits(total) {
		amounts = append(amounts, instalments...)
	}
	return amounts
}

// maxBalanceDistance is the maximum distance, in text heights, from a total down to its balance.
const maxBalanceDistance = 5

// hasZeroBalance reports whether the document shows its total as already paid. This is the case if a line just
// below the total reads 0.00 and is not a tax, a rounding or a payment. The total must not be repeated further down.
func (r *reader) hasZeroBalance(total doc.Field) bool {
	return r.anyAmount(func(c page.Candidate) bool {
		return isBelow(c, total) && value.IsZeroAmount(c.Value) && c.Box[1]-total.Box[3] < maxBalanceDistance*r.page.Layout.Heights[c.Page] && !r.taxes.HasKeywordNear(c.Row, 0) &&
			len(r.page.CandidatesOnRow(c.Row, doc.Percent)) == 0 && !sums.IsZeroEntry(r.text(c))
	}) && !r.anyAmount(func(c page.Candidate) bool {
		return isBelow(c, total) && c.Value == total.Value && len(r.page.CandidatesOnRow(c.Row, doc.Percent)) == 0 // a tax line repeats its base amount
	})
}
