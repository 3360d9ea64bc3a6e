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
