package record

import (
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
	since map[doc.ID]time.Time
}

func newPendingDocs() *pendingDocs { return &pendingDocs{since: map[doc.ID]time.Time{}} }

// observe updates the set of pending documents with the new revision r. If the document's processing has ended, it
// is removed. Otherwise its time of last change is set to now.
func (w *pendingDocs) observe(r doc.Record, now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if r.State.Settled() && !r.AwaitsModel() {
		delete(w.since, r.ID)
	} else {
		w.since[r.ID] = now
	}
}

// oldest returns up to n pending documents whose last change was before cutoff, longest unchanged first.
func (w *pendingDocs) oldest(cutoff time.Time, n int) []doc.ID {
	w.mu.Lock()
	defer w.mu.Unlock()
	var out []doc.ID
	for id, since := range w.since {
		if since.Before(cutoff) {
			out = append(out, id)
		}
	}
	slices.SortFunc(out, func(a, b doc.ID) int { return w.since[a].Compare(w.since[b]) })
	return out[:min(n, len(out))]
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
