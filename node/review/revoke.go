package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Register is the register of earlier documents, for duplicate detection, and of verified bank accounts.
type Register interface {
	// UndoDecision is called when a reviewer's decision is revoked, with the revisions before and after.
	UndoDecision(ctx context.Context, before, after doc.Record) error
	// RestoreDisplaced restores, through audit, the documents that were rejected in favour of r, if r is now rejected.
	RestoreDisplaced(ctx context.Context, r doc.Record, audit func(id doc.ID, change func() error) error) error
	// UnconfirmedAccount returns the account to which r orders a transfer if nobody has confirmed it, and otherwise "".
	UnconfirmedAccount(r doc.Record) string
}

// notifyRevoked notifies the register of duplicates and bank accounts, if there is one, that a reviewer's decision
// was revoked between the revisions before and after.
func (s *Service) notifyRevoked(ctx context.Context, before, after doc.Record) error {
	if s.Books == nil {
		return nil
	}
	return s.Books.UndoDecision(ctx, before, after)
}

// hasDecisions reports whether r has a decision that clearDecisions removes.
func hasDecisions(r doc.Record) bool {
	isAnswered := func(d doc.Duplicate) bool { return d.Answer != "" && d.Answer != doc.TwinBeside }
	return r.Paid != nil || len(r.Looks) > 0 || slices.ContainsFunc(r.Twins, isAnswered) ||
		r.Safeguards != nil && len(r.Safeguards.Acknowledged)+len(r.Safeguards.Overruled) > 0
}

// clearDecisions removes a reviewer's document-level decisions from r (payment account, approvals, acknowledged
// safeguards and duplicates), so that they are requested again.
func clearDecisions(r *doc.Record) {
	r.Paid, r.Looks, r.Twins = nil, nil, slices.Clone(r.Twins)
	if r.Safeguards != nil {
		kept := *r.Safeguards
		kept.Acknowledged, kept.Overruled = nil, nil
		r.Safeguards = &kept
	}
	for i := range r.Twins {
		if r.Twins[i].Answer == doc.TwinBeside {
			continue // not a reviewer's decision
		}
		r.Twins[i].Answer, r.Twins[i].By, r.Twins[i].At = "", "", nil
	}
}
