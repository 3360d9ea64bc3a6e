package service

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// TestReadAgain: after a type was stored, what waits and may be of it is read again: not what somebody has looked at, nor
// what is done, nor what is of another type.
func TestReadAgain(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	set := func(n int, typeName string, state doc.State) doc.ID {
		r := s.add(n, "12.50")
		r.Result.Type, r.State = typeName, state
		s.mu.Lock()
		defer s.mu.Unlock()
		s.docs[r.ID] = r
		return r.ID
	}
	unknown, same, but := set(1, "generic", doc.StateReview), set(2, "receipt", doc.StateReview), set(3, "generic", doc.StateReview)
	other, done := set(4, "order", doc.StateReview), set(5, "receipt", doc.StateDone)
	looked := set(6, "receipt", doc.StateReview)
	s.review(s.document(looked), "12.50")
	n, err := s.Reprocess(t.Context(), "receipt", "user:anna", but)
	if err != nil || n != 2 {
		t.Fatalf("%d documents, %v", n, err)
	}
	for _, id := range []doc.ID{unknown, same} {
		for s.document(id).State != doc.StateQueued {
			select {
			case <-t.Context().Done():
				t.Fatalf("%s is not read again", id)
			case <-time.After(5 * time.Millisecond):
			}
		}
		if by := s.document(id).By; by != "user:anna" {
			t.Errorf("%s is read again by %q", id, by)
		}
	}
	for _, id := range []doc.ID{but, other, done, looked} {
		if s.document(id).State == doc.StateQueued {
			t.Errorf("%s is read again", id)
		}
	}
}

// A job that a stopped node left behind is finished once, and skips a document that has changed since.
func TestInterruptedReprocessingIsResumed(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	job := reprocessJob{By: "user:anna", Documents: map[doc.ID]uint64{}}
	var ids []doc.ID
	for n := range uint64(2) {
		r := s.add(int(n)+1, "12.50")
		r.State, r.Revision = doc.StateReview, 3
		s.mu.Lock()
		s.docs[r.ID] = r
		s.mu.Unlock()
		job.Documents[r.ID], ids = r.Revision-n, append(ids, r.ID)
	}
	if err := s.reprocessJobs().At("receipt").Set(t.Context(), job); err != nil {
		t.Fatal(err)
	}
	s.resumeReprocessing(t.Context())
	if first, second := s.document(ids[0]).State, s.document(ids[1]).State; first != doc.StateQueued || second != doc.StateReview {
		t.Errorf("the documents are %s and %s, want queued and review", first, second)
	}
	if s.reprocessJobs().At("receipt").Exists() {
		t.Error("the finished job is still stored")
	}
}
