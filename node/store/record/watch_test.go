package record

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestWatchers_SlowWatcherSeesTheLastRevision(t *testing.T) {
	t.Parallel()
	w := newWatchers()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ch := w.subscribe(ctx, "", nil)
	const last = 2000
	for i := range last {
		w.publish(doc.Event{ID: "a", Revision: uint64(i + 1)})
		w.publish(doc.Event{ID: "a", Revision: uint64(i + 1), Stage: "ocr"}) // progress never hides a revision
	}
	var seen uint64
	for e := range ch {
		if e.Revision < seen {
			t.Fatalf("revision %d after %d", e.Revision, seen)
		}
		if seen = e.Revision; seen == last {
			break
		}
	}
	cancel()
	for range ch { // closed when the subscriber's context ends
	}
}

func TestWatchers_OneDocumentOnly(t *testing.T) {
	t.Parallel()
	w := newWatchers()
	ch := w.subscribe(t.Context(), "b", nil)
	w.publish(doc.Event{ID: "a", Revision: 1})
	w.publish(doc.Event{ID: "b", Revision: 7})
	if e := <-ch; e.ID != "b" || e.Revision != 7 {
		t.Errorf("got %+v", e)
	}
}

func TestWatchers_StopEndsSubscriptions(t *testing.T) {
	t.Parallel()
	w := newWatchers()
	idle, busy := w.subscribe(t.Context(), "", nil), w.subscribe(t.Context(), "", nil)
	w.publish(doc.Event{ID: "a", Revision: 1})
	if e := <-busy; e.Revision != 1 {
		t.Errorf("got %+v", e)
	}
	w.stop()
	for range idle { // what was on its way may come or not; the channel ends
	}
	if _, open := <-busy; open {
		t.Error("a subscription goes on after the stop")
	}
}

// Who does not see a document does not hear of it either.
func TestWatchersHearOfWhatTheySee(t *testing.T) {
	t.Parallel()
	w := newWatchers()
	defer w.stop()
	ch := w.subscribe(t.Context(), "", func(e *doc.Event) bool { return e.ID != "a" })
	for _, id := range []doc.ID{"a", "b"} {
		w.publish(doc.Event{ID: id, Revision: 1})
	}
	if e := <-ch; e.ID != "b" {
		t.Errorf("heard of %s", e.ID)
	}
}
