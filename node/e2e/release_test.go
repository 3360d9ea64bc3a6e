package e2e_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func TestWaitingDocumentsFinishAfterTwoApprovals(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/types/weighing_note", noteType, http.StatusOK, nil)
	var ids []doc.ID
	for n := range 4 {
		content, _ := note(n)
		rec := p.deliver(fmt.Sprintf("%d.pdf", n), "weighing_note", content)
		if ids = append(ids, rec.ID); rec.State != doc.StateReview {
			t.Fatalf("document %d is %s before any approval", n, rec.State)
		}
	}
	for _, id := range ids[:2] {
		p.review(id, `{"approve":true}`)
	}
	for _, id := range ids[2:] {
		p.until("the waiting document finishes", func() bool { return p.record(id).State == doc.StateDone })
	}
}
