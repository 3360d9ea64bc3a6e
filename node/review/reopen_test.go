package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// reopenCase is a document that finished without review, and whose amount was then corrected twice.
type reopenCase struct {
	*Dispatcher
	t      *testing.T
	memory *memory
	id     doc.ID
}

func newReopenCase(t *testing.T) reopenCase {
	t.Parallel()
	d, m, ids := openDesk(1)
	m.revisions[ids[0]][0].State = doc.StateDone
	c := reopenCase{d, t, m, ids[0]}
	for _, amount := range []string{"9.00", "8.00"} {
		c.expect("correction", doc.StateDone, amount)(d.Review(t.Context(), c.id, doc.Correction{Approve: true, Fields: map[string]*string{"amount": &amount}}, "anna"))
	}
	return c
}

// expect returns a function that checks the outcome of an action, and returns its revision number.
func (c reopenCase) expect(action string, state doc.State, amount string) func(doc.Record, error) uint64 {
	return func(r doc.Record, err error) uint64 {
		c.t.Helper()
		if err != nil {
			c.t.Fatalf("%s: %v", action, err)
		}
		if got := r.Result.Field("amount").Value; r.State != state || got != amount {
			c.t.Fatalf("after the %s, the document is %s with %s, want %s with %s", action, r.State, got, state, amount)
		}
		return r.Revision
	}
}

func TestReopen_KeepsCorrectionsAndWaitsForAnApproval(t *testing.T) {
	c := newReopenCase(t)
	ctx, anna := t.Context(), ActionRequest{By: "anna"}
	first := c.expect("reopening", doc.StateReview, "8.00")(c.Reopen(ctx, c.id, anna))
	if repeated := c.expect("repeated reopening", doc.StateReview, "8.00")(c.Reopen(ctx, c.id, anna)); repeated != first || len(c.memory.forgot) > 0 {
		t.Errorf("the revisions are %d and %d, and the lessons of %v were discarded", first, repeated, c.memory.forgot)
	}
	c.expect("undo of the second correction", doc.StateReview, "9.00")(c.UndoLastDecision(ctx, c.id, anna))
	c.expect("correction", doc.StateReview, "7.00")(c.Review(ctx, c.id, doc.Correction{Fields: map[string]*string{"amount": new("7")}}, "anna"))
	c.expect("approval", doc.StateDone, "7.00")(c.Review(ctx, c.id, doc.Correction{Approve: true}, "anna"))
	c.expect("undo of the approval", doc.StateReview, "7.00")(c.UndoLastDecision(ctx, c.id, anna))
	c.expect("review without an approval", doc.StateReview, "7.00")(c.Review(ctx, c.id, doc.Correction{}, "anna"))
	c.expect("bulk approval", doc.StateDone, "7.00")(c.ApproveUnopened(ctx, c.id, "anna"))
}

func TestReopen_ARejectedDocumentWaitsAlthoughItWasDone(t *testing.T) {
	c := newReopenCase(t)
	ctx, anna := t.Context(), ActionRequest{By: "anna"}
	c.expect("rejection", doc.StateFailed, "8.00")(c.Reject(ctx, c.id, anna, "other", ""))
	c.expect("undo", doc.StateDone, "8.00")(c.UndoLastDecision(ctx, c.id, anna))
	c.expect("rejection", doc.StateFailed, "8.00")(c.Reject(ctx, c.id, anna, "other", ""))
	c.expect("reopening", doc.StateReview, "8.00")(c.Reopen(ctx, c.id, anna))
}

func TestUndoLastDecision_ARepeatedRequestChangesNothing(t *testing.T) {
	c := newReopenCase(t)
	ctx := t.Context()
	first := c.expect("undo", doc.StateDone, "9.00")(c.UndoLastDecision(ctx, c.id, ActionRequest{By: "anna"}))
	c.expect("repeated undo", doc.StateDone, "9.00")(c.UndoLastDecision(ctx, c.id, ActionRequest{By: "anna"}))
	for range 2 {
		if got := c.expect("further undo", doc.StateDone, "12.50")(c.UndoLastDecision(ctx, c.id, ActionRequest{By: "anna", Revision: first})); got != first+1 {
			t.Errorf("the revision is %d, want %d", got, first+1)
		}
	}
}
