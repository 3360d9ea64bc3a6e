package record

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/testmode"
)

const (
	pendingPeriod      = 10 * time.Second // the shortest pause between two listings of the pending erasures
	listingPauseFactor = 20               // the pause is at least this multiple of the listing's duration
	maxCompletionPause = 24 * time.Hour   // between two attempts to complete an erasure
	completionsPerPass = 100
)

// pendingErasure is what a listing shows of a stored remainder.
type pendingErasure struct {
	key    string
	until  time.Time // zero if unknown
	stored time.Time
}

// nextAttempt returns when to try again after an attempt at the time now. That is at the end of the lock, and also at
// growing intervals, because an administrator can shorten a lock or grant a permission.
func (p pendingErasure) nextAttempt(now time.Time) time.Time {
	since := p.stored
	if p.until.After(since) && !p.until.After(now) {
		since = p.until
	}
	next := now.Add(min(now.Sub(since)/2, maxCompletionPause))
	if p.until.After(now) && p.until.Before(next) {
		return p.until
	}
	return next
}

// pendingErasures is this node's copy of the list of pending erasures.
type pendingErasures struct {
	mu    sync.Mutex
	byID  map[doc.ID]pendingErasure
	added map[doc.ID]pendingErasure // by this node, since the current listing began
	cause string                    // of one erasure without a known end
}

func newPendingErasures() *pendingErasures {
	return &pendingErasures{byID: map[doc.ID]pendingErasure{}, added: map[doc.ID]pendingErasure{}}
}

func (p *pendingErasures) get(id doc.ID) (pendingErasure, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	e, ok := p.byID[id]
	return e, ok
}

func (p *pendingErasures) set(id doc.ID, e pendingErasure) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.byID[id], p.added[id] = e, e
}

func (p *pendingErasures) remove(id doc.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.byID, id)
	delete(p.added, id)
}

// replace adopts the result of a listing, which may have missed what this node added meanwhile.
func (p *pendingErasures) replace(listed map[doc.ID]pendingErasure, cause string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.byID, p.cause = maps.Clone(listed), cause
	maps.Copy(p.byID, p.added)
	clear(p.added)
}

// ErasureSummary counts the erasures that are not complete.
type ErasureSummary struct {
	Locked int       // wait for the end of a lock
	Until  time.Time // the end of the last of those locks
	// Blocked is the number that have no known end, and Cause is the cause and remedy for one of them.
	Blocked int
	Cause   string
}

// ErasureSummary returns the incomplete erasures of the cluster, as of a few seconds ago. It does not block.
func (l *Log) ErasureSummary() ErasureSummary {
	l.pending.mu.Lock()
	defer l.pending.mu.Unlock()
	s := ErasureSummary{Cause: l.pending.cause}
	for _, e := range l.pending.byID {
		switch {
		case !e.until.IsZero():
			if s.Locked++; e.until.After(s.Until) {
				s.Until = e.until
			}
		case s.Cause != "": // otherwise it is counted after the next listing
			s.Blocked++
		}
	}
	return s
}

// PendingReason returns why the erasure of a document was not complete a few seconds ago, or nil. It does not block.
func (l *Log) PendingReason(id doc.ID) *doc.Error {
	switch e, pending := l.pending.get(id); {
	case !pending:
		return nil
	case e.until.IsZero():
		return pendingReason(e.until, "the erasure is not complete: objects remain in the bucket, and recto health shows why")
	default:
		return pendingReason(e.until, "the erasure is not complete: the bucket locks objects until %s UTC, and Recto deletes them then", e.until.Format(time.DateTime))
	}
}

// IncompleteErasures asks the bucket for the documents whose erasure is not complete. It returns the end of each
// document's last lock, or the zero time if that is unknown.
func (l *Log) IncompleteErasures(ctx context.Context) (map[doc.ID]time.Time, error) {
	listed, err := l.listPending(ctx)
	until := make(map[doc.ID]time.Time, len(listed))
	for id, e := range listed {
		until[id] = e.until
	}
	return until, err
}

// listPending lists the stored remainders. Of several for one document, it returns the one that ends last.
func (l *Log) listPending(ctx context.Context) (map[doc.ID]pendingErasure, error) {
	listed := map[doc.ID]pendingErasure{}
	if !l.hasBucket() {
		return listed, nil
	}
	err := l.cfg.Store.List(ctx, blob.PendingErasures, "", func(i blob.Info) error {
		folder, name, _ := strings.Cut(strings.TrimPrefix(i.Key, blob.PendingErasures), "/")
		digits, _, _ := strings.Cut(name, "_")
		id, e := doc.ID(folder), pendingErasure{key: i.Key, stored: i.Modified}
		if seconds, err := strconv.ParseInt(digits, 10, 64); err == nil && seconds > 0 {
			e.until = time.Unix(seconds, 0).UTC()
		}
		if other, seen := listed[id]; id.Valid() && (!seen || !other.until.IsZero() && e.until.After(other.until)) {
			listed[id] = e
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list the pending erasures: %w", err)
	}
	return listed, nil
}

// refreshPending updates this node's copy of the pending erasures, and returns them.
func (l *Log) refreshPending(ctx context.Context) (map[doc.ID]pendingErasure, error) {
	listed, err := l.listPending(ctx)
	if err != nil {
		return nil, err
	}
	var blocked string // the lowest key, so that the cause does not change with every listing
	for _, e := range listed {
		if e.until.IsZero() && (blocked == "" || e.key < blocked) {
			blocked = e.key
		}
	}
	var sample remainder
	if blocked != "" {
		if sample, err = l.readRemainder(ctx, blocked); err != nil {
			sample.Cause = err.Error()
		}
	}
	l.pending.replace(listed, sample.Cause)
	return listed, nil
}

// followPendingErasures keeps this node's copy of the pending erasures current until ctx is done. On the leader, it
// also completes them.
func (l *Log) followPendingErasures(ctx context.Context) {
	attemptAt := map[doc.ID]time.Time{} // empty after a restart, so that each erasure is tried at once
	for pause := time.Duration(0); background.Sleep(ctx, pause); {
		began := time.Now()
		listed, err := l.refreshPending(ctx)
		pause = max(testmode.Interval(pendingPeriod), listingPauseFactor*time.Since(began))
		if err != nil { // the health checks report an unreachable bucket
			pause = pendingPeriod
			l.log.Debug("cannot list the pending erasures; retrying", "error", err)
			continue
		}
		maps.DeleteFunc(attemptAt, func(id doc.ID, _ time.Time) bool { return listed[id].key == "" })
		if len(listed) > 0 {
			l.completeErasures(ctx, listed, attemptAt)
		}
	}
}

// completeErasures repeats the deletions of the pending erasures that are due, if this node is the leader. attemptAt
// holds when each is due, and is updated.
func (l *Log) completeErasures(ctx context.Context, listed map[doc.ID]pendingErasure, attemptAt map[doc.ID]time.Time) {
	ctx, done, isLeader := l.cfg.Members.LeaderContext(ctx)
	defer done()
	if !isLeader {
		return
	}
	due := slices.DeleteFunc(slices.Collect(maps.Keys(listed)), func(id doc.ID) bool { return attemptAt[id].After(time.Now()) })
	slices.SortFunc(due, func(a, b doc.ID) int { return listed[a].until.Compare(listed[b].until) })
	for _, id := range due[:min(len(due), completionsPerPass)] {
		began := time.Now()
		var err error
		if tombstone, erased := l.Tombstone(id); erased { // otherwise the index lags
			_, err = l.purgeStore(ctx, tombstone)
		}
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			l.log.Warn("cannot complete an erasure; retrying", "document", id, "error", err)
		}
		current, pending := l.pending.get(id) // the attempt may have found another end of the lock
		if !pending {
			current = listed[id]
		}
		attemptAt[id] = current.nextAttempt(began)
		if doc.CodeOf(err) == doc.Unavailable { // the others would fail too
			return
		}
	}
}
