package migrate

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

// Releases up to 0.13.0 stored no payment instruction. It follows from the repaired values, which need the type of the
// document, so it cannot be added when a revision is decoded.

// lacksPayment reports whether r is an invoice without a payment instruction.
func lacksPayment(r *doc.Result) bool {
	return r != nil && r.Type == doc.TypeBooked && r.Payment == nil
}

// WithPayment returns r with a payment instruction, if it is an invoice. It does not modify r.
func WithPayment(r doc.Record) doc.Record {
	if lacksPayment(r.Result) {
		payment.Update(&r)
	}
	return r
}

// IsSummaryIncomplete reports whether s lacks a payment instruction that WithPayment adds to its record.
func IsSummaryIncomplete(s doc.Summary) bool { return s.Type == doc.TypeBooked && s.Payment == nil }

// hasFinishedUnread reports whether r is an invoice that 0.16.0 has finished although nobody had read its wording, and so
// lacks Record.PaymentUnchecked. Samples finish unread in every release.
func hasFinishedUnread(r doc.Record) bool {
	return r.State == doc.StateDone && !r.PaymentUnchecked && r.Result != nil && r.Result.Wording.IsUnread() &&
		r.Channel != sample.Channel && !lifecycle.IsContainer(r)
}
