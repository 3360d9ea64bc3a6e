package worker

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// mayHideBoundaries reports whether r is a part that may consist of several documents: Recto has split it from a batch by
// itself, or its pages come from several files, which may be the fronts and backs of a whole stack.
func (w *Worker) mayHideBoundaries(ctx context.Context, r doc.Record) (bool, error) {
	if r.Channel != fromBatch || r.Split == doc.SplitNever {
		return false, nil
	}
	if a := r.Assembly; a != nil && a.By != "" {
		return !pageedit.IsCutByPerson(r), nil
	}
	batch, _, err := w.cfg.Log.Latest(ctx, r.Parent)
	if doc.CodeOf(err) == doc.NotFound {
		return true, nil
	}
	return batch.Cut == nil, err
}

// findEarlierSplit returns how Recto has split r by itself before, or nil. A split by other rules would add documents with
// the same pages, and would bring back those of an erased document.
func (w *Worker) findEarlierSplit(ctx context.Context, r doc.Record) (*doc.Split, error) {
	isBatch := func(r doc.Record) bool {
		return r.Cut == nil && r.Result != nil && r.Result.Split != nil && len(r.Result.Split.Documents) > 0
	}
	if !isBatch(r) {
		return nil, nil
	}
	// After an undo, r still has the result of the edit that was undone.
	revisions, err := w.cfg.Log.Revisions(ctx, r.ID)
	if err != nil {
		return nil, err
	}
	for _, before := range slices.Backward(revisions) {
		if before.Cut != nil || before.State != doc.StateDone && before.State != doc.StateReview {
			continue
		}
		if isBatch(before) {
			return before.Result.Split, nil
		}
		break
	}
	return nil, nil
}
