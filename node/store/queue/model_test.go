package queue_test

import (
	"context"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// appendAwaitingModel appends the revisions with which a worker hands document n to a model, and returns the last.
func appendAwaitingModel(t *testing.T, q *queue.Queue, n int, priority doc.Priority) doc.Record {
	t.Helper()
	rec := record(n)
	rec.Priority = priority
	appendOK(t, q, rec)
	rec = next(t, rec, doc.StateReading, "worker")
	appendOK(t, q, rec)
	rec = next(t, rec, doc.StateReading, "worker")
	rec.Reason = &doc.Error{Code: doc.Unavailable, Detail: doc.DetailLLMQueued}
	appendOK(t, q, rec)
	return rec
}

func TestModelJobs(t *testing.T) {
	q, _ := open(t, t.TempDir(), nil)
	snoozed, erased := appendAwaitingModel(t, q, 1, doc.Batch), appendAwaitingModel(t, q, 2, doc.Batch)
	last, urgent := appendAwaitingModel(t, q, 3, doc.Batch), appendAwaitingModel(t, q, 4, doc.High)
	appendOK(t, q, next(t, erased, doc.StateErased, "admin"))
	for id, want := range map[doc.ID]bool{snoozed.ID: true, erased.ID: false, record(5).ID: false} {
		if got, err := q.HasModelJob(timeout(t), id); got != want || err != nil {
			t.Errorf("%s has a model job: %t, %v", id, got, err)
		}
	}
	work(t, q, quick(1), func(_ context.Context, job queue.Job) error {
		t.Errorf("a worker got %s again", job.Record.ID)
		return nil
	})
	settled(t, q)

	jobs := make(chan doc.Record, 8)
	work(t, q, queue.WorkConfig{Models: true}, func(_ context.Context, job queue.Job) error {
		if jobs <- job.Record; job.Record.ID == snoozed.ID {
			return queue.Snooze(time.Hour)
		}
		return nil
	})
	for _, want := range []doc.Record{urgent, snoozed, last} {
		if got := receive(t, jobs); got.ID != want.ID || got.Revision != want.Revision {
			t.Errorf("got revision %d of %s, want %d of %s", got.Revision, got.ID, want.Revision, want.ID)
		}
	}
	if again, err := q.Reoffer(timeout(t), []doc.ID{snoozed.ID}); len(again) > 0 || err != nil {
		t.Errorf("a snoozed job counts as lost: %v, %v", again, err)
	}
}
