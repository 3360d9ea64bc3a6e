package audit

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestIntentAndOutcomeAreOneEvent(t *testing.T) {
	t.Parallel()
	j := open(t, objects{}, "n1")
	feed, at := j.Follow(Cursor{}), time.Now().UTC()
	event := func(id doc.ID, status int) doc.AuditEvent {
		return doc.AuditEvent{At: at, By: "user:anna", Action: "document.erase", Document: id, Status: status}
	}
	want := []doc.AuditEvent{event("done", http.StatusOK), event("refused", http.StatusConflict), event("interrupted", http.StatusProcessing)}
	for _, d := range []doc.AuditEvent{event("done", http.StatusProcessing), want[0], event("refused", http.StatusProcessing), want[1], want[2]} {
		if err := j.Write(t.Context(), d); err != nil {
			t.Fatal(err)
		}
	}
	matches := func(got []doc.AuditEvent) bool { // events of one instant have no order
		return len(got) == len(want) && !slices.ContainsFunc(want, func(d doc.AuditEvent) bool { return !slices.Contains(got, d) })
	}
	read, _, err := j.Read(t.Context(), doc.AuditQuery{Limit: 10})
	if err != nil || !matches(read) {
		t.Errorf("Read: %+v, %v", read, err)
	}
	if fed, _, err := feed.Next(t.Context()); err != nil || !matches(fed) {
		t.Errorf("Feed: %+v, %v", fed, err)
	}
}

func TestCancelledIntentLeavesNoEvent(t *testing.T) {
	t.Parallel()
	intent := doc.AuditEvent{At: time.Now().UTC(), By: "user:anna", Action: "user.second", Status: http.StatusProcessing}
	cancellation := CancelIntent(intent)
	if n := countOutcomes([]doc.AuditEvent{intent, cancellation}); n != 0 {
		t.Errorf("counted %d events, want none", n)
	}
	if events := dropCompletedIntents([]doc.AuditEvent{intent, cancellation}); len(events) != 0 {
		t.Errorf("a reader gets %+v", events)
	}
	// A feed that has already delivered the intent must deliver its end, but not under the intended action.
	if events := dropCompletedIntents([]doc.AuditEvent{cancellation}); len(events) != 1 || events[0].Action == intent.Action {
		t.Errorf("a feed gets %+v", events)
	}
}
