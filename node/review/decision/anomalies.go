package decision

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// An anomaly is a difference between an invoice and its supplier's history that suggests a misread value, such as
// missing tax. It holds the invoice even if extraction accepted every value. Unlike a finding, it needs no
// acknowledgement: it ends when a reviewer approves the invoice or enters the value.

// OpenAnomalies returns the anomalies of r that no reviewer has resolved. r must have a result.
// Errors: Unavailable.
func (d *Decider) OpenAnomalies(ctx context.Context, r doc.Record) ([]doc.ReviewReason, error) {
	if !d.usesLedger(r) || isContainer(r) {
		return nil, nil
	}
	anomalies := d.Ledger.Anomalies(r)
	if len(anomalies) == 0 || r.Review == nil || r.Review.Type != r.Result.Type {
		return anomalies, nil
	}
	t, err := d.Types.Get(ctx, r.Result.Type)
	if err != nil {
		return nil, err
	}
	reviewed := r.Review.Stands()
	isReviewed := func(field string) bool {
		_, ok := reviewed[field]
		return ok
	}
	allReviewed := !slices.ContainsFunc(t.Fields, func(s doc.FieldSpec) bool {
		return s.Type != doc.Table && t.RequiresVerified(s.Name) && !isReviewed(s.Name)
	})
	// An anomaly without a field concerns the whole invoice.
	return slices.DeleteFunc(anomalies, func(a doc.ReviewReason) bool { return allReviewed || isReviewed(a.Field) }), nil
}

// IsAnomaly reports whether a reason for review comes from the comparison with the supplier's history, and ends
// with an approval.
func IsAnomaly(code doc.ReasonCode) bool {
	switch code {
	case doc.ReasonFirstInvoice, doc.ReasonMissingTax, doc.ReasonUnusualNumber, doc.ReasonUnusualAmounts:
		return true
	}
	return false
}
