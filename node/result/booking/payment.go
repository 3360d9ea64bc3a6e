package booking

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// PaymentField returns the field of r by which outputs mark a member of the payment instruction as unverified.
func PaymentField(r *doc.Result, member string) string { return payment.Of(r).SourceField(r, member) }

// MethodBasis returns the evidence for the payment method of b, or "" if b is a refund, to which no method applies.
func (b Booking) MethodBasis() doc.MethodBasis {
	if strings.HasPrefix(b.Payment.Amount, "-") {
		return ""
	}
	return b.Payment.MethodBasis
}

// applyPayment makes b agree with its payment instruction, which may include a reviewer's decisions.
func (b *Booking) applyPayment() {
	if b.Payment.Method == doc.PayNothing && b.Due() != 0 {
		b.Prepaid += b.Due()
	}
	if b.Payment.TaxTreatment == "" || b.Problem != "" {
		return
	}
	isReversed, isStated := b.Payment.TaxTreatment == doc.TaxReverseCharge, slices.ContainsFunc(b.Lines, Line.BuyerOwesTax)
	var lines []Line
	for _, l := range b.Lines {
		switch {
		case isReversed && !isStated && l.Rate == ZeroRate:
			l.Category = totals.ReverseChargeCategory
		case !isReversed && l.Category == totals.ReverseChargeCategory:
			l.Category = ""
		}
		lines = totals.Merge(lines, l)
	}
	if b.Lines = lines; isReversed && !slices.ContainsFunc(lines, Line.BuyerOwesTax) {
		b.Problem = TaxedReverseCharge
	}
}
