package queue

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/recto-edge/recto/node/doc"
)

// requeueCount records how often a queued document was put back in the queue without using up a processing
// attempt. The broker counts every delivery, so this count is stored separately. It survives restarts.
type requeueCount struct {
	// log sequence number of the queued revision
	Sequence uint64 `json:"seq"`
	Count    int    `json:"count"`
}

// unsavedRequeues holds the requeue counts that the broker could not store yet. On a full disk a document is
// requeued many times, and that must not use up its attempts.
type unsavedRequeues struct {
	mu         sync.Mutex
	byDocument map[doc.ID]requeueCount
}

// add changes a document's in-memory requeue count by n, which may be negative, and returns the new count. seq is
// the log sequence number of the queued revision. A count that belongs to another revision is reset first.
func (u *unsavedRequeues) add(id doc.ID, seq uint64, n int) int {
	u.mu.Lock()
	defer u.mu.Unlock()
	r := u.byDocument[id]
	if r.Sequence != seq {
		r = requeueCount{Sequence: seq}
	}
	if r.Count += n; r.Count <= 0 {
		delete(u.byDocument, id)
		return 0
	}
	u.byDocument[id] = r
	return r.Count
}

// forget drops the count of a document whose processing has ended.
func (u *unsavedRequeues) forget(id doc.ID) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.byDocument, id)
}

// requeue schedules the job for redelivery after d without counting an attempt.
func (w *worker) requeue(ctx context.Context, m *nats.Msg, id doc.ID, d time.Duration) {
	if meta, err := m.Metadata(); err == nil && id != "" && !w.cfg.Models {
		w.countRequeue(context.WithoutCancel(ctx), id, meta.Sequence.Stream)
	}
	w.later(m, id, d)
}

// countRequeue increments the stored requeue count of the revision at seq. If the broker cannot store it, the
// count is kept in memory.
func (w *worker) countRequeue(ctx context.Context, id doc.ID, seq uint64) {
	unsaved := w.q.unsaved.add(id, seq, 1)
	saved, err := w.loadRequeues(ctx, id, seq)
	if err == nil {
		err = w.saveRequeues(ctx, id, requeueCount{Sequence: seq, Count: saved + unsaved})
	}
	if err != nil {
		w.q.log.Debug("cannot store requeue count; keeping it in memory", "document", id, "error", err)
		return
	}
	w.q.unsaved.add(id, seq, -unsaved)
}

// totalRequeues returns how often a document was put back in the queue without using up a processing attempt. seq
// is the log sequence number of the queued revision.
func (w *worker) totalRequeues(ctx context.Context, id doc.ID, seq uint64) (int, error) {
	saved, err := w.loadRequeues(ctx, id, seq)
	return saved + w.q.unsaved.add(id, seq, 0), err
}

// loadRequeues returns the requeue count that the state stream holds for the revision at seq.
func (w *worker) loadRequeues(ctx context.Context, id doc.ID, seq uint64) (int, error) {
	e, err := w.q.get(ctx, stateStream, getRequest{Last: subjectGiven + string(id)})
	if errors.Is(err, errNone) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("read requeue count: %w", err)
	}
	var r requeueCount
	if err := json.Unmarshal(e.body, &r); err != nil || r.Sequence != seq {
		return 0, nil // left from an earlier time that the document was queued
	}
	return r.Count, nil
}

// saveRequeues writes a document's requeue count to the state stream.
func (w *worker) saveRequeues(ctx context.Context, id doc.ID, r requeueCount) error {
	body, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("save requeue count: %w", err)
	}
	m := nats.NewMsg(subjectGiven + string(id))
	m.Data = body
	_, err = w.q.publish(ctx, m)
	return err
}
