package worker

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// batchLog is a log with the revisions of one batch.
type batchLog struct {
	Log
	revisions []doc.Record
}

func (l batchLog) Latest(context.Context, doc.ID) (doc.Record, uint64, error) {
	return l.revisions[len(l.revisions)-1], 1, nil
}

func (l batchLog) Revisions(context.Context, doc.ID) ([]doc.Record, error) { return l.revisions, nil }

func TestOnlyAutomaticSplitsAreKeptAndQuestioned(t *testing.T) {
	t.Parallel()
	split := &doc.Split{Documents: []doc.SplitDocument{{Pages: []int{1}}, {Pages: []int{2, 3}}}}
	whole := doc.Record{State: doc.StateReview, Result: &doc.Result{}}
	automatic, edited := doc.Record{State: doc.StateDone, Result: &doc.Result{Split: split}}, doc.Record{State: doc.StateDone, Cut: &doc.Cut{}}
	edited.Result = automatic.Result
	reading := doc.Record{State: doc.StateReading, Result: automatic.Result}
	for name, c := range map[string]struct {
		revisions       []doc.Record
		isKept, mayHold bool
	}{
		"first processing": {[]doc.Record{{State: doc.StateReading}}, false, true},
		"reprocessing":     {[]doc.Record{automatic, reading}, true, true},
		"edited":           {[]doc.Record{automatic, edited}, false, false},
		"edit undone":      {[]doc.Record{whole, edited, reading}, false, true},
	} {
		s := &surroundings{}
		w, file := s.open(t), s.keep([]byte("%PDF-1.7"))
		w.cfg.Log = batchLog{s, c.revisions}
		batch, part := c.revisions[len(c.revisions)-1], file
		batch.Arrival, part.Channel, part.Parent = file.Arrival, fromBatch, "batch"
		in, done, err := w.extractionInput(t.Context(), batch)
		if err != nil {
			t.Fatal(err)
		}
		if done(); (in.EarlierSplit == split) != c.isKept {
			t.Errorf("%s: the earlier split is %+v", name, in.EarlierSplit)
		}
		if in, done, err = w.extractionInput(t.Context(), part); err != nil {
			t.Fatal(err)
		}
		if done(); in.IsPart != c.mayHold || in.Whole == c.mayHold {
			t.Errorf("%s: the part has IsPart %v and Whole %v", name, in.IsPart, in.Whole)
		}
	}
}
