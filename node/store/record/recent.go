package record

import (
	"context"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The broker stores the sinks' positions in the log. After a change of leader, a position may be ahead of the work
// done, and a revision that was in flight is silently skipped. So the leader verifies, after a delay, that recent
// revisions have reached each sink. Every node tracks recent revisions, because any node may become the leader.

const (
	recentPeriod = 5 * time.Second
	// verifyDelay is how long after its latest revision a document should be in a sink.
	verifyDelay = 30 * time.Second
	// recentTTL is how long a node that is not the leader tracks a recent revision.
	recentTTL = 10 * time.Minute
	// maxRecentDocs is the maximum number of documents tracked. Only a node that is catching up exceeds it, and
	// then runs a full comparison.
	maxRecentDocs = 1 << 16
)

// unverifiedSet tracks the documents that have not yet been verified in a sink, with the time of each one's latest
// revision.
type unverifiedSet struct {
	mu        sync.Mutex
	revisedAt map[doc.ID]time.Time
}

func newUnverifiedSet() *unverifiedSet { return &unverifiedSet{revisedAt: map[doc.ID]time.Time{}} }

// add schedules a document for verification. It returns false if the set is full.
func (r *unverifiedSet) add(id doc.ID, now time.Time) (added bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, known := r.revisedAt[id]; !known && len(r.revisedAt) >= maxRecentDocs {
		return false
	}
	r.revisedAt[id] = now
	return true
}

// olderThan returns the documents whose latest revision arrived before the given time, with their arrival times.
func (r *unverifiedSet) olderThan(before time.Time) map[doc.ID]time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[doc.ID]time.Time{}
	for id, arrived := range r.revisedAt {
		if arrived.Before(before) {
			out[id] = arrived
		}
	}
	return out
}

// markVerified removes a document from the set after it was found in the sink. arrived is the arrival time of the
// revision that was checked. If a newer revision has arrived since, the document stays in the set.
func (r *unverifiedSet) markVerified(id doc.ID, arrived time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.revisedAt[id].Equal(arrived) {
		delete(r.revisedAt, id)
	}
}

// checkRecent checks that recently changed documents have reached the sink, and delivers any revisions that are
// missing. Only the leader does this. Other nodes just discard old entries from their list of documents to check.
func (f *feed) checkRecent(ctx context.Context) {
	ctx, done, isLeader := f.leadsSink(ctx)
	defer done()
	if !isLeader {
		for id, arrived := range f.recent.olderThan(time.Now().Add(-recentTTL)) {
			f.recent.markVerified(id, arrived) // the leader has verified it
		}
		return
	}
	if err := f.verifyOlderThan(ctx, time.Now().Add(-verifyDelay)); err != nil && ctx.Err() == nil && !f.unhealthy.Load() { // already reported
		f.l.log.Warn("cannot check whether recent revisions were copied; retrying", "to", f.sink.Name(), "error", err)
	}
}

// verifyOlderThan checks that the sink has the documents whose latest revision arrived before the given time, and
// backfills those it lacks.
func (f *feed) verifyOlderThan(ctx context.Context, before time.Time) error {
	for id, arrived := range f.recent.olderThan(before) {
		latest, known := f.l.index().Head(id)
		if known {
			held, err := f.sink.Held(ctx, id)
			if err == nil && f.needsBackfill(held, latest) {
				err = f.backfill(ctx, id)
			}
			if err != nil {
				return err // if the sink is unreachable, the rest fail too
			}
		}
		f.recent.markVerified(id, arrived)
	}
	return nil
}
