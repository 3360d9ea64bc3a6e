package service

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// waitKind is what a document in the backlog waits for.
type waitKind int

const (
	notWaiting  waitKind = iota
	forRequest           // its request is due or in progress
	forSchedule          // a deferral rule or a batch job
	forBudget
	forRetry // its request has failed, and only an administrator repeats it
)

func waitKindOf(r doc.Record) waitKind {
	switch {
	case !r.AwaitsModel():
		if r.State == doc.StateReview && r.Review == nil && r.Result != nil && r.Result.Unanswered != "" {
			return forRetry
		}
		return notWaiting
	case r.State != doc.StateHeld || r.AwaitsLocalModel():
		return forRequest
	case r.Reason.Detail == doc.DetailCloudCap:
		return forBudget
	}
	return forSchedule
}

// backlogEntry describes a document in the backlog.
type backlogEntry struct {
	kind     waitKind
	revision uint64
	priority doc.Priority
	since    time.Time
	deadline time.Time // of a document that is held for a cross-check; otherwise zero
	hasJob   bool      // the revision is known to be a job in the queue

	// These are what this node's earlier deliveries of the job have found out.

	failures  int
	isBlocked func(context.Context) bool // if not nil, reports whether the reason for the last delay persists
}

// backlog is this node's view of the documents that wait for a model. The jobs themselves are in the document log, so
// the backlog only serves statistics, deadlines and retries. It is safe for concurrent use.
type backlog struct {
	mu         sync.Mutex
	entries    map[doc.ID]*backlogEntry
	byPriority map[doc.Priority]int // the number of entries that have a job
	// observed holds the documents that have changed while the stored ones are being loaded. Afterwards it is nil.
	observed map[doc.ID]bool
}

func newBacklog() *backlog {
	return &backlog{entries: map[doc.ID]*backlogEntry{}, byPriority: map[doc.Priority]int{}, observed: map[doc.ID]bool{}}
}

// has reports whether a document waits for a model, or for the retry of its request.
func (b *backlog) has(id doc.ID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.entries[id] != nil
}

// ObserveRevision updates the backlog. Call it for each new revision in the log.
func (s *Service) ObserveRevision(r doc.Record) {
	b := s.backlog
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.observed != nil {
		b.observed[r.ID] = true
	}
	b.apply(r)
}

// apply adds, replaces or removes the entry of r. The caller holds b.mu.
func (b *backlog) apply(r doc.Record) {
	next := &backlogEntry{kind: waitKindOf(r), revision: r.Revision, priority: r.Priority, since: r.UpdatedAt, hasJob: r.State == doc.StateReading}
	if earlier := b.entries[r.ID]; earlier != nil {
		if earlier.revision > r.Revision {
			return
		}
		if earlier.kind == next.kind {
			next.since = earlier.since
		}
		if delete(b.entries, r.ID); earlier.kind != forRetry {
			b.byPriority[earlier.priority]--
		}
	}
	if next.kind == notWaiting {
		return
	}
	if next.kind == forRequest && r.State == doc.StateHeld && r.Reason.Until != nil {
		next.deadline = *r.Reason.Until
	}
	if b.entries[r.ID] = next; next.kind != forRetry {
		b.byPriority[r.Priority]++
	}
}

// loadBacklog adds the stored documents to the backlog.
func (s *Service) loadBacklog(ctx context.Context) error {
	b := s.backlog
	for _, state := range []doc.State{doc.StateReading, doc.StateHeld, doc.StateReview} {
		err := s.scan(ctx, doc.Query{State: state}, func(r doc.Record) bool {
			b.mu.Lock()
			defer b.mu.Unlock()
			if !b.observed[r.ID] {
				b.apply(r)
			}
			return true
		})
		if err != nil {
			return err
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.observed = nil
	return nil
}

func (b *backlog) isLoaded() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.observed == nil
}

// hasJobs reports whether any document awaits a model.
func (b *backlog) hasJobs() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, n := range b.byPriority {
		if n > 0 {
			return true
		}
	}
	return false
}

// update calls change, if it is not nil, with the entry of revision r, and returns a copy of the entry. If this node
// has not indexed r yet, the change is lost, which costs at most another attempt.
func (b *backlog) update(r doc.Record, change func(*backlogEntry)) backlogEntry {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.entries[r.ID]
	if e == nil || e.revision != r.Revision {
		e = &backlogEntry{}
	}
	if change != nil {
		change(e)
	}
	return *e
}

// find returns the documents whose entries match.
func (b *backlog) find(matches func(*backlogEntry) bool) (ids []doc.ID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for id, e := range b.entries {
		if matches(e) {
			ids = append(ids, id)
		}
	}
	return ids
}

// count returns the number of documents of each kind, and how long the oldest has waited for its request.
func (b *backlog) count() (counts [forRetry + 1]int, oldest time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	for _, e := range b.entries {
		if counts[e.kind]++; e.kind == forRequest {
			oldest = max(oldest, now.Sub(e.since))
		}
	}
	return counts, oldest
}

const (
	// delayPerJob limits the redeliveries of delayed jobs to about 20 a second, however many there are.
	delayPerJob = 50 * time.Millisecond
	maxDelay    = 40 * time.Minute // with its jitter, at most queue.MaxModelSnooze
)

// delayFor returns the time after which the delayed job of r is to be delivered again. It is about shortest or longer.
func (b *backlog) delayFor(r doc.Record, shortest time.Duration) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	d := min(max(shortest, time.Duration(b.byPriority[r.Priority])*delayPerJob), maxDelay)
	return d/2 + rand.N(d)
}

// Backlog returns the number of documents in the queue for model requests, and the age of the oldest.
func (s *Service) Backlog() doc.LLMBacklog {
	counts, oldest := s.backlog.count()
	return doc.LLMBacklog{Waiting: counts[forRequest], OldestSeconds: int(oldest.Seconds()), Deferred: counts[forSchedule] + counts[forBudget]}
}

// DeferredCounts counts the documents that await a model, for a metric. The key "an answer" counts those that wait for
// a response, and "money" those that wait for budget. It returns nil on nodes other than the cluster's leader.
func (s *Service) DeferredCounts() map[string]float64 {
	_, done, isLeader := s.acquireLeadership(context.Background())
	if done(); !isLeader {
		return nil
	}
	counts, _ := s.backlog.count()
	return map[string]float64{"an answer": float64(counts[forRequest] + counts[forSchedule]), "money": float64(counts[forBudget])}
}
