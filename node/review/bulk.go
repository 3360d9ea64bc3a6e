package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// ApproveUnopened approves a document directly from the document list, where the approver sees neither its pages
// nor its findings. by is the approver's name. The approval must either finish the document or be the first of two
// required approvals. Otherwise it is refused and nothing changes. It confirms no value, so it teaches only the
// document's type. Errors: NotFound, Conflict, Unavailable.
func (s *Service) ApproveUnopened(ctx context.Context, id doc.ID, by string) (doc.Record, error) {
	rec, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Record{}, err
	}
	if rec.State != doc.StateReview || rec.Result == nil {
		return doc.Record{}, doc.Errorf(doc.Conflict, "the document is not awaiting review")
	}
	t, err := s.Types.Get(ctx, rec.Result.Type)
	if err != nil {
		return doc.Record{}, err
	}
	var labels map[string]string
	if rec.Review != nil && rec.Review.Type == t.Name {
		labels = rec.Review.Stands()
	}
	anomalies, err := s.Decider.OpenAnomalies(ctx, rec)
	if err != nil {
		return doc.Record{}, err
	}
	switch {
	case rec.HasUnresolvedDuplicate():
		return doc.Record{}, doc.Errorf(doc.Conflict, "the document may be a duplicate: open it to decide")
	case id.Sampled() && rec.Review == nil: // spot checks measure accuracy
		return doc.Record{}, doc.Errorf(doc.Conflict, "the document is a spot check: check its values one by one")
	case t.Open(rec.Result.Fields, labels):
		return doc.Record{}, doc.Errorf(doc.Conflict, "some values are unverified: open the document to check them")
	case rec.HasReason(doc.ReasonLayoutChanged):
		return doc.Record{}, doc.Errorf(doc.Conflict, "the document differs from the approved documents in its layout: open it to check the change")
	case slices.ContainsFunc(rec.Result.Fields, HasInconsistentRows):
		return doc.Record{}, doc.Errorf(doc.Conflict, "the corrected rows do not add up: open the document to check them")
	case len(anomalies) > 0:
		return doc.Record{}, doc.Errorf(doc.Conflict, "the invoice is the supplier's first or differs from its earlier invoices: open it to check its values")
	}
	approval := doc.Correction{Approve: true, Revision: rec.Revision, Seen: []string{}, Acknowledge: []doc.ReasonCode{}}
	return s.review(ctx, id, approval, by, func(next doc.Record) error {
		switch {
		case next.State == doc.StateDone:
			return nil
		case len(next.ReviewReasons) != 1 || !next.HasReason(doc.ReasonSecondApproval):
			return doc.Errorf(doc.Conflict, "the document has an unresolved finding: open it to resolve it")
		case rec.ApprovedBy(by) || !next.ApprovedBy(by):
			return doc.Errorf(doc.Conflict, "the document needs two approvals: another signed-in person has to approve it")
		}
		return nil
	})
}
