package record

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The broker also stores the workers' positions, and after a change of leader it may skip a document that was in
// flight. So the leader checks that documents that have waited a long time are still pending with their consumer.

const (
	stalledCheckPeriod = 30 * time.Second
	// maxStalledPerCheck is how many waiting documents are checked each time, longest stalled first.
	maxStalledPerCheck = 16
)

// pendingDocs tracks the time of the last change of each document that is queued, is being processed or awaits a model.
type pendingDocs struct {
	mu    sync.Mutex
	since map[doc.ID]pendingDoc
}

type pendingDoc struct {
	changed time.Time
	// modelLane is the priority of a document that awaits a model. Such documents may rightly wait for hours, and must
	// not keep the others from being checked.
	modelLane doc.Priority
}

func newPendingDocs() *pendingDocs { return &pendingDocs{since: map[doc.ID]pendingDoc{}} }

// observe updates the set of pending documents with the new revision r. If the document's processing has ended, it
// is removed. Otherwise its time of last change is set to now.
func (w *pendingDocs) observe(r doc.Record, now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case r.AwaitsModel():
		w.since[r.ID] = pendingDoc{now, cmp.Or(r.Priority, doc.Normal)}
	case r.State.Settled():
		delete(w.since, r.ID)
	default:
		w.since[r.ID] = pendingDoc{changed: now}
	}
}

// oldest returns the pending documents whose last change was before cutoff, longest unchanged first: up to n that wait
// for a worker, and up to n of each model lane.
func (w *pendingDocs) oldest(cutoff time.Time, n int) (out []doc.ID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	byLane := map[doc.Priority][]doc.ID{}
	for id, d := range w.since {
		if !d.changed.Before(cutoff) {
			continue
		}
		ids := byLane[d.modelLane]
		if len(ids) == n && !d.changed.Before(w.since[ids[n-1]].changed) {
			continue
		}
		i, _ := slices.BinarySearchFunc(ids, d.changed, func(other doc.ID, at time.Time) int { return w.since[other].changed.Compare(at) })
		ids = slices.Insert(ids, i, id)
		byLane[d.modelLane] = ids[:min(n, len(ids))]
	}
	for _, ids := range byLane {
		out = append(out, ids...)
	}
	return out
}

// requeueStalled redelivers waiting documents that no node is working on. It is a leader task.
func (l *Log) requeueStalled(ctx context.Context) {
	q := l.queue.Load()
	waiting := l.waiting.oldest(time.Now().Add(-redeliverAfter), maxStalledPerCheck)
	if q == nil || len(waiting) == 0 {
		return
	}
	ctx, done, isLeader := l.cfg.Members.LeaderContext(ctx)
	if !isLeader {
		return
	}
	defer done()
	ctx, cancel := context.WithTimeout(ctx, stalledCheckPeriod)
	defer cancel()
	redelivered, err := q.Reoffer(ctx, waiting)
	if err != nil {
		l.log.Debug("cannot check stalled documents; retrying", "error", err)
	} else if len(redelivered) > 0 {
		l.log.Warn("redelivered stalled documents", "documents", redelivered)
	}
}
