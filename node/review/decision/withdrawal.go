package decision

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// OrdersPayment reports whether r is an invoice that has an amount to transfer or to be collected once it is done.
func OrdersPayment(r doc.Record) bool {
	p := payment.Proposed(r.Result)
	isOwed := p.Method != "" && p.Method != doc.PayNothing && value.Hundredths(p.Amount) >= 0
	return isOwed && !r.PaymentUnchecked && !r.Result.Facts().Credit
}

// Withdrawals returns the reasons that withdraw the payment of the finished invoice r, such as an account that has since
// been rejected as fraud. They are the findings that would hold r if it were decided now.
func (d *Decider) Withdrawals(r doc.Record) []doc.ReviewReason {
	if r.State != doc.StateDone || !OrdersPayment(r) || !d.Payments.Pays() {
		return nil
	}
	return slices.DeleteFunc(slices.Concat(d.questions(r), d.OpenFindings(r)), func(f doc.ReviewReason) bool { return !withdraws(f) })
}

// DecideWithdrawal is Decide for next, which returns the finished invoice prev to review because of its Withdrawals.
func (d *Decider) DecideWithdrawal(ctx context.Context, prev doc.Record, next *doc.Record) error {
	s := safeguardsOf(*next)
	s.Withdrawn = true
	setSafeguards(next, s)
	return d.Decide(ctx, prev, next, Request{})
}

// endWithdrawal removes the mark of a withdrawal from the decided revision r if no reason for one is left.
func endWithdrawal(r *doc.Record) {
	if s := safeguardsOf(*r); s.Withdrawn && !slices.ContainsFunc(r.ReviewReasons, withdraws) {
		s.Withdrawn = false
		setSafeguards(r, s)
	}
}

func withdraws(reason doc.ReviewReason) bool { return reason.Code.WithdrawsPayment() }
