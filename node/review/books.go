package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Books knows what came before, and which accounts are right.
type Books interface {
	// TakenBack tells that a person's answer does not hold any more: now follows before.
	TakenBack(ctx context.Context, before, now doc.Record) error
}

// takenBack is Books.TakenBack, where there are books.
func (s *Service) takenBack(ctx context.Context, before, now doc.Record) error {
	if s.Books == nil {
		return nil
	}
	return s.Books.TakenBack(ctx, before, now)
}

// unanswer takes back what a person said of a document as a whole: they are asked again.
func unanswer(r *doc.Record) {
	r.Paid, r.Looks, r.Twins = nil, nil, slices.Clone(r.Twins)
	if r.Safeguards != nil {
		kept := *r.Safeguards
		kept.Acknowledged = nil
		r.Safeguards = &kept
	}
	for i := range r.Twins {
		if r.Twins[i].Answer == doc.TwinBeside {
			continue // nobody said that
		}
		r.Twins[i].Answer, r.Twins[i].By, r.Twins[i].At = "", "", nil
	}
}
