package remote

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/worker"
)

// TestPool_GivesUpWorkers: a document whose worker never began is offered again, one whose worker fell silent counts as
// an attempt, and what such a worker says later is nobody's.
func TestPool_GivesUpWorkers(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := New(Config{})
		for _, began := range []bool{false, true} {
			got := make(chan *lease, 1)
			go func() {
				got <- p.awaitLease(t.Context(), pollRequest{WorkerMachine: doc.WorkerMachine{Name: "w", Slots: 1}})
			}()
			free := p.ReserveWorker(t.Context())
			_, err := p.Read(t.Context(), worker.PagesRequest{SHA256: "a"}, func(string) {
				free()
				if l := <-got; began {
					if _, err := p.renewLease(l.id); err != nil {
						t.Error(err)
					}
					got <- l
				}
			})
			if again := doc.CodeOf(err) == doc.Unavailable; again == began || errors.Is(err, errWorkerLost) != began {
				t.Errorf("began %v: %v", began, err)
			}
			if began {
				if _, err := p.renewLease((<-got).id); doc.CodeOf(err) != doc.NotFound {
					t.Errorf("a worker that was given up may go on: %v", err)
				}
			}
		}
	})
}

// TestPool_TakesNoMoreThanThereAreWorkers: one worker that waits is one slot, until the document has found it.
func TestPool_TakesNoMoreThanThereAreWorkers(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := New(Config{})
		ctx, leave := context.WithCancel(t.Context())
		go p.awaitLease(ctx, pollRequest{WorkerMachine: doc.WorkerMachine{Name: "w", Slots: 1}})
		p.ReserveWorker(t.Context())
		more := make(chan bool)
		waiting, stop := context.WithCancel(t.Context())
		go func() { p.ReserveWorker(waiting); more <- waiting.Err() == nil }()
		synctest.Wait()
		select {
		case <-more:
			t.Error("a second document was taken for one worker")
		default:
		}
		stop()
		if <-more {
			t.Error("a slot was given when the wait for it had ended")
		}
		leave()
		synctest.Wait()
		if _, err := p.Read(t.Context(), worker.PagesRequest{}, func(string) {}); doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("a document for a worker that left: %v", err)
		}
	})
}

func TestPool_RefusesAnUnsupportedWorker(t *testing.T) {
	t.Parallel()
	p := New(Config{Version: "0.16.0", Takes: func() bool { return false }})
	for version, want := range map[string]int{
		"0.14.0+23bd8164": http.StatusForbidden, "": http.StatusForbidden, "nightly": http.StatusForbidden,
		"0.15.0+db427644b": http.StatusServiceUnavailable,
	} {
		w := httptest.NewRecorder()
		p.handlePoll(w, httptest.NewRequest(http.MethodPost, pathWorker, strings.NewReader(`{"name":"attic","version":"`+version+`"}`)))
		if namesRemedy := strings.Contains(w.Body.String(), "to 0.15.0 first"); w.Code != want || namesRemedy != (want == http.StatusForbidden) {
			t.Errorf("version %q: status %d, want %d: %s", version, w.Code, want, w.Body)
		}
	}
}
