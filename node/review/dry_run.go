package review

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/derive"
)

// DryRun is the outcome of a correction that is not stored.
type DryRun struct {
	Type          doc.Type
	Before, After doc.Record
}

// DryRun applies c to the revision that it names, as Review does, but neither decides nor stores the outcome. Errors:
// NotFound, Conflict, Invalid.
func (s *Service) DryRun(ctx context.Context, id doc.ID, c doc.Correction, by string) (DryRun, error) {
	rec, err := s.Records.Get(ctx, id)
	if err != nil {
		return DryRun{}, err
	}
	if rec, err = s.SeenRevision(ctx, rec, c.Revision); err != nil {
		return DryRun{}, err
	}
	if rec.Result == nil {
		return DryRun{}, notProcessedError(rec)
	}
	t, err := s.reviewedType(ctx, rec, "")
	if err != nil {
		return DryRun{}, err
	}
	words, err := s.Reader.PageText(ctx, rec)
	if err != nil && doc.DetailOf(err) != doc.DetailPassword {
		return DryRun{}, err
	}
	after, err := Correct(rec, t, words, c, by, time.Now().UTC())
	return DryRun{Type: t, Before: derive.ForDisplay(t, rec), After: derive.ForDisplay(t, after)}, err
}
