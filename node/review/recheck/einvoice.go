package recheck

import (
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// lacksPaymentParts reports whether res is an e-invoice that was stored without payment parts, which its file may have.
func lacksPaymentParts(res *doc.Result) bool {
	return res.Field(payment.FieldParts) == nil && slices.ContainsFunc(res.Fields, func(f doc.Field) bool { return f.Source == doc.FromXML })
}

// withPaymentParts returns a copy of r with the payment parts of data, the e-invoice as it is read now, and with the amount
// due that follows from them. It keeps the stored instruction, and returns a fault if that one differs.
func withPaymentParts(r doc.Record, data []doc.Field) (doc.Record, []accounting.Fault) {
	stored, current := payment.Proposed(r.Result), *r.Result
	current.Fields = slices.Clone(current.Fields)
	for _, f := range data {
		if slices.Contains([]string{payment.FieldParts, totals.FieldDue, "due_adjustment"}, f.Name) && current.Field(f.Name) == nil {
			current.Fields = append(current.Fields, f)
		}
	}
	totals.Store(&current)
	r.Result = &current
	now := payment.Proposed(&current)
	if now.TransferAmount() == stored.TransferAmount() || stored.Method == doc.PayByDirectDebit && payment.Judge(&current).Method == "" {
		return r, nil // the final check asks about a method that is in question
	}
	reason := fmt.Sprintf("The e-invoice has %s to pay (%s), and the stored invoice has %s (%s). Check what was paid, and reprocess it.",
		now.Amount, now.Method, stored.Amount, stored.Method)
	return r, []accounting.Fault{{Kind: accounting.FinalCheck, Field: totals.FieldDue, Stored: stored.Amount, Reason: reason}}
}
