package decision

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// An anomaly is a difference between an invoice and its supplier's history that suggests a misread value, such as
// missing tax. It holds the invoice even if extraction accepted every value. Unlike a finding, it needs no
// acknowledgement: it ends when a reviewer approves the invoice or enters the value.

// openAnomalies returns the anomalies of r that no reviewer has resolved, including those that have outlasted a change
// of type. r must have a result. Errors: Unavailable.
func (d *Decider) openAnomalies(ctx context.Context, r doc.Record) ([]doc.ReviewReason, error) {
	if !d.usesLedger(r) || lifecycle.IsContainer(r) {
		return nil, nil
	}
	anomalies, err := d.unresolved(ctx, r, d.Ledger.Anomalies(r))
	for _, former := range safeguardsOf(r).FormerTypes {
		for _, f := range former.Findings {
			if f.Code.Hold().IsAnomaly() && !r.IsApproved() && !containsFinding(anomalies, f) {
				anomalies = append(anomalies, f)
			}
		}
	}
	return withoutUnasked(r, anomalies), err
}

// unresolved returns those of the given anomalies of r that its review has not cleared.
func (d *Decider) unresolved(ctx context.Context, r doc.Record, anomalies []doc.ReviewReason) ([]doc.ReviewReason, error) {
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
	// Entering every required value counts as an approval.
	allReviewed := !slices.ContainsFunc(t.Fields, func(s doc.FieldSpec) bool {
		return s.Type != doc.Table && t.RequiresVerified(s.Name) && !isReviewed(s.Name)
	})
	return slices.DeleteFunc(anomalies, func(a doc.ReviewReason) bool {
		hold := a.Code.Hold()
		return allReviewed && hold.IsClearedBy(doc.ClearedByApproval) || isReviewed(a.Field) && hold.IsClearedBy(doc.ClearedByCorrection)
	}), nil
}
