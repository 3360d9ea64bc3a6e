package booking

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/learned/wording"
)

// This file is the gate between the proposal that an invoice stores and the payment that an output orders.

// WhyWithheld returns the reason why no output may order a payment for r, or "" if outputs may. A record without a state
// stands for a file that no node has checked, and must have its verdict.
func WhyWithheld(r doc.Record) Reason {
	switch {
	case r.PaymentUnchecked && r.Kind() == doc.TypeBooked && (r.State == "" || r.State == doc.StateDone):
		return PaymentUnchecked
	case r.State == "" && r.Verdict == doc.VerdictAccepted:
		return whyUnchecked(r.Result)
	case r.State == doc.StateFailed:
		return Rejected
	case r.HasUnresolvedDuplicate():
		return SuspectedDuplicate
	case r.State != doc.StateDone, r.Behind:
		return Waiting
	case len(r.Withdrawals) > 0:
		return Withdrawn
	case payment.IsSettlementOpen(r.Result): // a stored invoice may be done nevertheless
		return SettlementOpen
	}
	return ""
}

// whyUnchecked is WhyWithheld for an accepted result that no node has checked. Only a language model can have read it.
func whyUnchecked(r *doc.Result) Reason {
	if wording.NeedsReader(r) && (r.Wording == nil || r.Wording.ReadBy != doc.ReadByModel) {
		return Unread
	}
	return ""
}

// PaymentOf returns the payment instruction that outputs show for r, or nil unless r is an invoice that was not
// rejected. It has no amount if WhyWithheld gives a reason. With acceptedOnly, it also leaves out and lists the
// unverified members; r must then come from derive.ForExport.
func PaymentOf(r doc.Record, acceptedOnly bool) *doc.PaymentInstruction {
	p := payment.Of(r.Result)
	if p.Method == "" || r.State == doc.StateFailed {
		return nil
	}
	if acceptedOnly {
		p = p.WithoutUnverified(r.Result)
	}
	return gate(r, p)
}

// WithGatedResult returns r with a result whose instruction has no amount if WhyWithheld gives a reason. The result
// must not be stored.
func WithGatedResult(r doc.Record) doc.Record {
	if r.Result != nil && r.Result.Payment != nil {
		result := *r.Result
		result.Payment, r.Result = gate(r, *result.Payment), &result
	}
	return r
}

// WithGatedSummaries returns a copy of list whose instructions have an amount only for finished invoices. isBehind
// reports that the list may be outdated.
func WithGatedSummaries(list doc.List, isBehind bool) doc.List {
	list.Documents = slices.Clone(list.Documents)
	for i, s := range list.Documents {
		if s.Payment != nil {
			r := doc.Record{Arrival: doc.Arrival{Type: s.Type}, State: s.State, Behind: isBehind, PaymentUnchecked: s.PaymentUnchecked}
			list.Documents[i].Payment = gate(r, *s.Payment)
		}
	}
	return list
}

// gate returns p, the instruction of r, without its amount if WhyWithheld gives a reason.
func gate(r doc.Record, p doc.PaymentInstruction) *doc.PaymentInstruction {
	if WhyWithheld(r) == "" {
		return &p
	}
	if p.Amount = ""; !slices.Contains(p.Unverified, payment.MemberAmount) {
		p.Unverified = slices.Concat([]string{payment.MemberAmount}, p.Unverified)
	}
	return &p
}
