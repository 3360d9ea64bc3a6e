package review

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/store/lineage"
)

// This file keeps an edit of pages, or its undo, from discarding a reviewer's decision about a document that had the pages.

// ownRevision is the last revision in which a document had its pages itself. Its Record is zero if there is none.
type ownRevision struct {
	doc.Record
	// isReopened reports that the document waits for review after it had been done or rejected.
	isReopened bool
}

func (o ownRevision) hasDecision() bool { return o.isReopened || decision.HasDecision(o.Record) }

// lastOwnRevision returns the latest processed revision of the document id that is neither replaced nor a container.
func (s *Service) lastOwnRevision(ctx context.Context, id doc.ID) (last ownRevision, err error) {
	revisions, err := s.Records.Revisions(ctx, id)
	wasFinished := false
	for _, r := range revisions {
		switch {
		case lifecycle.IsReplaced(r):
		case r.Result == nil || !r.State.Settled() || lifecycle.IsContainer(r):
			wasFinished = false
		default:
			last = ownRevision{r, wasFinished && r.State == doc.StateReview}
			wasFinished = wasFinished || r.State == doc.StateDone || r.State == doc.StateFailed
		}
	}
	return last, err
}

// decisionsSince returns a hold for each other document that has had pages of r after the time since, and that carries a
// reviewer's decision.
func (s *Service) decisionsSince(ctx context.Context, r doc.Record, since time.Time) (holds []doc.ReviewHold, err error) {
	if s.Lineage == nil {
		return nil, nil
	}
	ctx = accessscope.Unrestricted(ctx)
	relatives, err := lineage.Relatives(ctx, s.Lineage, r.ID)
	if err != nil {
		return nil, err
	}
	for _, relative := range relatives {
		last, err := s.lastOwnRevision(ctx, relative.ID)
		if err != nil {
			return nil, err
		}
		if last.UpdatedAt.After(since) && last.hasDecision() {
			holds = append(holds, decision.EarlierDecision(last.Record, r))
		}
	}
	return holds, nil
}

// holdRestoredFile holds next, in which a file that had parts in the revision before is one document again, if a reviewer
// has decided about those parts. Processing also discards the file's own rejection or reopening, so these hold it too.
func (s *Service) holdRestoredFile(ctx context.Context, before doc.Record, next *doc.Record) error {
	if len(pageedit.Parts(before)) == 0 || next.Result == nil || lifecycle.IsContainer(*next) {
		return nil
	}
	own, err := s.lastOwnRevision(accessscope.Unrestricted(ctx), before.ID)
	if err != nil {
		return err
	}
	holds, err := s.decisionsSince(ctx, before, own.UpdatedAt)
	if err != nil {
		return err
	}
	if own.isReopened || own.Reason.AsRejection().Code != "" || slices.ContainsFunc(own.OpenHolds(), decision.IsEarlierDecision) {
		holds = append(holds, decision.EarlierDecision(own.Record, before))
	}
	decision.HoldRestored(next, holds)
	return nil
}
