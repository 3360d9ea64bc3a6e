package review

import (
	"context"
	"log/slog"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// dryRuns is a Reader that counts extractions, and asks for a review until accepts is set.
type dryRuns struct {
	*memory
	accepts bool
	count   int
}

func (d *dryRuns) Answers(context.Context, doc.Record, doc.Reading, []lesson.Knowledge) ([]doc.Result, error) {
	d.count++
	if d.accepts {
		return []doc.Result{{Type: slipType.Name, Fields: []doc.Field{
			{Name: "company", Value: "Papier GmbH", Accepted: true}, {Name: "amount", Value: "12.50", Accepted: true},
		}}}, nil
	}
	return []doc.Result{{Route: doc.RouteReview}}, nil
}

func TestReleaserQueuesOnlyUntouchedDocumentsThatWouldFinish(t *testing.T) {
	desk, records, ids := openDesk(6)
	for _, id := range ids {
		r := &records.revisions[id][0]
		r.State, r.By, r.ReviewReasons = doc.StateReview, "worker", []doc.ReviewReason{{Code: doc.ReasonUnverifiedField}}
	}
	plain, claimed := ids[0], ids[1]
	records.revisions[ids[2]][0].By = "user:anna" // reopened
	records.revisions[ids[3]][0].Review = &doc.Review{}
	records.revisions[ids[4]][0].Assigned = &doc.Assignment{To: "ben"}
	records.revisions[ids[5]][0].ReviewReasons = []doc.ReviewReason{{Code: doc.ReasonUnverifiedField}, {Code: doc.ReasonCancelled}}
	reader, known := &dryRuns{memory: records}, map[string]lesson.Knowledge{}
	desk.Reader = reader
	releaser := &Releaser{Dispatcher: desk, Knowledge: func() map[string]lesson.Knowledge { return known }, Logger: slog.New(slog.DiscardHandler)}
	learn := func() {
		samples := &template.Set{}
		samples.Add(&template.Sample{ID: "approved"})
		known[slipType.Name] = lesson.Knowledge{Memory: &lesson.Memory{Templates: samples}}
	}
	expectQueued := func(when string, want ...doc.ID) {
		t.Helper()
		releaser.Run(t.Context())
		for i, id := range ids {
			if queued := len(records.revisions[id]) > 1; queued != (i < len(want)) {
				t.Errorf("%s: %s has %d revisions; want only %v queued", when, id, len(records.revisions[id]), want)
			}
		}
	}

	learn()
	expectQueued("the documents would keep waiting")
	expectQueued("nothing new was learned")
	if reader.count != 2 {
		t.Errorf("%d extractions, want one for each of the two untouched documents", reader.count)
	}
	anna := Reviewer{By: "user:anna"}
	if _, err := desk.ClaimDocument(t.Context(), claimed, anna); err != nil {
		t.Fatal(err)
	}
	reader.accepts = true
	learn()
	expectQueued("one document is claimed", plain)
	desk.Release(t.Context(), claimed, anna)
	expectQueued("the claim has ended", plain, claimed)
}

func TestReleaserEndsAPassWhoseMemoryIsOutdated(t *testing.T) {
	desk, records, ids := openDesk(3)
	for _, id := range ids {
		r := &records.revisions[id][0]
		r.State, r.By, r.ReviewReasons = doc.StateReview, "worker", []doc.ReviewReason{{Code: doc.ReasonUnverifiedField}}
	}
	reader, samples := &dryRuns{memory: records}, &template.Set{}
	desk.Reader = reader
	samples.Add(&template.Sample{ID: "approved"})
	memories := []*lesson.Memory{{Templates: samples}, {Templates: samples}} // before and after the first extraction
	releaser := &Releaser{Dispatcher: desk, Knowledge: func() map[string]lesson.Knowledge {
		return map[string]lesson.Knowledge{slipType.Name: {Memory: memories[min(reader.count, 1)]}}
	}}
	for _, want := range []int{1, 1 + len(ids)} {
		if releaser.Run(t.Context()); reader.count != want {
			t.Errorf("%d extractions, want %d", reader.count, want)
		}
	}
}

func TestOnlyTheClaimantHasADocumentEvaluatedAgain(t *testing.T) {
	desk, records, ids := openDesk(1)
	r := &records.revisions[ids[0]][0]
	r.State, r.By, r.ReviewReasons = doc.StateReview, "worker", []doc.ReviewReason{{Code: doc.ReasonUnverifiedField}}
	desk.Reader = &dryRuns{memory: records, accepts: true}
	if _, err := desk.ClaimDocument(t.Context(), r.ID, Reviewer{By: "user:anna"}); err != nil {
		t.Fatal(err)
	}
	if err := desk.requeueIfOutdated(t.Context(), r.ID, lesson.Knowledge{}, "user:ben"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("another reviewer gets %v, want a conflict", err)
	}
	if err := desk.requeueIfOutdated(t.Context(), r.ID, lesson.Knowledge{}, "user:anna"); err != nil || len(records.revisions[r.ID]) != 2 {
		t.Errorf("the claimant gets %v and %d revisions, want 2", err, len(records.revisions[r.ID]))
	}
}

func TestHasOtherValues(t *testing.T) {
	waiting := func(value string, asked ...doc.LLMValue) doc.Result {
		return doc.Result{Route: doc.RouteReview, Fields: []doc.Field{{Name: "number", Value: value}}, Asked: asked}
	}
	for name, c := range map[string]struct {
		stored doc.Result
		want   bool
	}{
		"same value": {waiting("7"), false}, "other value": {waiting("Page"), true}, "no value": {doc.Result{}, true},
		"value from an LLM": {waiting("8", doc.LLMValue{}), false},
	} {
		if got := hasOtherValues(waiting("7"), c.stored); got != c.want {
			t.Errorf("%s: hasOtherValues = %t, want %t", name, got, c.want)
		}
	}
}
