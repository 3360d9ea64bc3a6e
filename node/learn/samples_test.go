package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
)

func TestSampleDocumentsTeachNothing(t *testing.T) {
	s := newSite()
	l := s.learner()
	r, _ := s.document(1, "Harbour Ltd", "Number 17")
	r.Channel = sample.Channel
	s.review(t, l, r, doc.Correction{Approve: true})
	l.mu.Lock()
	defer l.mu.Unlock()
	if state := l.stateOf(slipType.Name); len(state.memory.Teachers) > 0 || len(state.verdicts) > 0 || state.training.Reviews > 0 {
		t.Errorf("the review of a sample was learned: %+v", state)
	}
}
