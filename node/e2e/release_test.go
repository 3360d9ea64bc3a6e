package e2e_test

import (
	"bytes"
	"context"
	"encoding/json"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// Each of the three nodes tests the waiting documents, and they all finish.
func TestWaitingDocumentsFinishAfterTwoApprovals(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, ctx := nodetest.Start(t, 3), t.Context()
	m := site.Members[0]
	var typ doc.Type
	if err := json.Unmarshal([]byte(noteType), &typ); err != nil {
		t.Fatal(err)
	}
	if err := m.PutType(ctx, typ); err != nil {
		t.Fatal(err)
	}
	var ids []doc.ID
	for n := range 6 {
		content, _ := note(n)
		receipt, err := m.Submit(ctx, "note.pdf", bytes.NewReader(content), int64(len(content)), client.SubmitOptions{Type: typ.Name})
		if err != nil {
			t.Fatal(err)
		}
		if r, err := m.Wait(ctx, receipt.ID, nil); err != nil || r.State != doc.StateReview {
			t.Fatalf("document %d is %s before any approval: %v", n, r.State, err)
		}
		ids = append(ids, receipt.ID)
	}
	for i, id := range ids[:2] {
		if _, err := site.Members[i].Review(ctx, id, doc.Correction{Approve: true}); err != nil {
			t.Fatal(err)
		}
	}
	for n, id := range ids[2:] {
		var r doc.Record
		site.Until("the waiting document finishes", func(ctx context.Context) bool {
			r, _ = site.Members[2].Get(ctx, id)
			return r.State == doc.StateDone
		})
		if _, want := note(n + 2); r.Review != nil || r.Result.Field("note_no").Value != want["note_no"] {
			t.Errorf("document %d has the review %+v and the fields %+v", n+2, r.Review, r.Result.Fields)
		}
	}
}
