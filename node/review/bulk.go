package review

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

// HeldError is the Conflict with which a bulk approval refuses a document.
type HeldError struct {
	// Holds lists the holds that a bulk approval does not clear, the most serious first. Each text occurs once.
	Holds []doc.ReviewHold
}

// Error returns the texts of the holds.
func (e *HeldError) Error() string {
	texts := make([]string, len(e.Holds))
	for i, h := range e.Holds {
		texts[i] = h.Text
	}
	return strings.Join(texts, " ")
}

// Unwrap returns the Conflict error.
func (e *HeldError) Unwrap() error { return &doc.Error{Code: doc.Conflict, Message: e.Error()} }

// refuseHolds returns a HeldError with those of holds that a bulk approval does not clear, or nil if there are none.
func refuseHolds(holds []doc.ReviewHold) error {
	var refused []doc.ReviewHold
	for _, h := range holds {
		isListed := slices.ContainsFunc(refused, func(other doc.ReviewHold) bool { return other.Text == h.Text })
		if !isListed && !h.IsClearedBy(doc.ClearedByBulkApproval) {
			refused = append(refused, h)
		}
	}
	if len(refused) == 0 {
		return nil
	}
	return &HeldError{Holds: refused}
}

// ApproveUnopened approves a document directly from the document list, where the approver sees neither its pages
// nor its findings. by is the approver's name. The table of holds must allow a bulk approval for every open hold, and
// the approval must either finish the document or be the first of two required approvals. Otherwise it is refused
// with a [HeldError], and nothing changes. It confirms no value, so it teaches only the document's type.
// Errors: NotFound, Conflict, Unavailable.
func (s *Service) ApproveUnopened(ctx context.Context, id doc.ID, by string) (doc.Record, error) {
	rec, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Record{}, err
	}
	if rec.State != doc.StateReview || rec.Result == nil {
		return doc.Record{}, doc.Errorf(doc.Conflict, "the document is not awaiting review")
	}
	holds, err := s.Decider.OpenHolds(ctx, rec)
	if err != nil {
		return doc.Record{}, err
	}
	if slices.ContainsFunc(rec.Result.Fields, HasInconsistentRows) {
		holds = append(holds, doc.ReviewHold{Code: doc.HoldInconsistentRows, Text: doc.HoldInconsistentRows.Sentence()})
	}
	if err := refuseHolds(holds); err != nil {
		return doc.Record{}, err
	}
	approval := doc.Correction{Approve: true, Revision: rec.Revision, Seen: []string{}, Acknowledge: []doc.ReasonCode{}}
	return s.review(ctx, id, approval, by, func(next doc.Record) error {
		var remaining []doc.ReviewHold // deciding may have found another cause, such as a duplicate that has just finished
		for _, reason := range next.ReviewReasons {
			remaining = append(remaining, decision.HoldFor(reason))
		}
		if err := refuseHolds(remaining); err != nil || next.State == doc.StateDone {
			return err
		}
		if next.State != doc.StateReview { // an earlier answer rules the document out
			return next.Reason
		}
		if rec.ApprovedBy(by) || !next.ApprovedBy(by) {
			return &HeldError{Holds: remaining}
		}
		return nil
	})
}
