package service

import (
	"cmp"
	"context"
	"maps"
	"math/rand/v2"
	"slices"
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
)

func waitKindOf(r doc.Record) waitKind {
	switch {
	case isLeftUnanswered(r):
		return forRequest
	case !r.AwaitsModel():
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
	model    string // see awaitedModel
	revision uint64
	priority doc.Priority
	since    time.Time
	deadline time.Time // of a document that is held for a cross-check; otherwise zero
	hasJob   bool      // the revision is known to be a job in the queue
	stall    string    // why the document's last request has failed or was refused; empty if none has

	attempts
	isBlocked func(context.Context) bool // if not nil, reports whether the reason for the last delay persists
}

// backlog is this node's view of the documents that wait for a model. The jobs themselves are in the document log, so
// the backlog only serves statistics, deadlines and retries. It is safe for concurrent use.
type backlog struct {
	mu         sync.Mutex
	entries    map[doc.ID]*backlogEntry
	byPriority map[doc.Priority]int // the number of entries
	// givenUp holds the documents that have left the queue because no model could read them. They wait for nothing.
	givenUp map[doc.ID]bool
	// observed holds the documents that have changed while the stored ones are being loaded. Afterwards it is nil.
	observed map[doc.ID]bool
}

func newBacklog() *backlog {
	return &backlog{
		entries: map[doc.ID]*backlogEntry{}, byPriority: map[doc.Priority]int{},
		givenUp: map[doc.ID]bool{}, observed: map[doc.ID]bool{},
	}
}

// has reports whether a document waits for a model, or was given up.
func (b *backlog) has(id doc.ID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.entries[id] != nil || b.givenUp[id]
}

// ObserveRevision updates the backlog. Call it for each new revision in the log.
func (s *Service) ObserveRevision(r doc.Record) {
	b := s.backlog
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.observed != nil {
		b.observed[r.ID] = true
	}
	b.apply(r, s.needsRetry(r))
}

// apply adds, replaces or removes the entry of r. The caller holds b.mu.
func (b *backlog) apply(r doc.Record, needsRetry bool) {
	next := &backlogEntry{kind: waitKindOf(r), revision: r.Revision, priority: r.Priority, since: r.UpdatedAt, hasJob: r.State == doc.StateReading}
	if earlier := b.entries[r.ID]; earlier != nil {
		if earlier.revision > r.Revision {
			return
		}
		if earlier.kind == next.kind {
			next.since = earlier.since
		}
		delete(b.entries, r.ID)
		b.byPriority[earlier.priority]--
	}
	if delete(b.givenUp, r.ID); needsRetry {
		b.givenUp[r.ID] = true
	}
	if next.kind == notWaiting {
		return
	}
	if next.model = awaitedModel(r); next.kind == forRequest && r.State == doc.StateHeld && r.Reason.Until != nil {
		next.deadline = *r.Reason.Until
	}
	if next.kind == forBudget {
		next.stall = r.Reason.Message
	} else if isFollowUp(r) || isLeftUnanswered(r) {
		next.stall = cmp.Or(failureReason(*r.Result), "the model did not respond: see recto llm")
	}
	b.entries[r.ID] = next
	b.byPriority[r.Priority]++
}

func (b *backlog) givenUpDocuments() []doc.ID {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Collect(maps.Keys(b.givenUp))
}

// loadBacklog adds the stored documents to the backlog.
func (s *Service) loadBacklog(ctx context.Context) error {
	b := s.backlog
	for _, state := range []doc.State{doc.StateReading, doc.StateHeld, doc.StateReview, doc.StateFailed} {
		err := s.scan(ctx, doc.Query{State: state}, func(r doc.Record) bool {
			b.mu.Lock()
			defer b.mu.Unlock()
			if !b.observed[r.ID] {
				b.apply(r, s.needsRetry(r))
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

// jobCount returns the number of documents that await a model.
func (b *backlog) jobCount() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.entries)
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
func (b *backlog) count() (counts [forBudget + 1]int, oldest time.Duration) {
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

// stalls returns the number of stalled documents, and the most frequent reason.
func (b *backlog) stalls() (count int, reason string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	byReason := map[string]int{}
	for _, e := range b.entries {
		if e.stall != "" {
			byReason[e.stall]++
		} else if e.lastError != "" && time.Since(e.failingSince) >= stallGrace {
			byReason[e.lastError]++
		}
	}
	for _, r := range slices.Sorted(maps.Keys(byReason)) {
		if count += byReason[r]; byReason[r] > byReason[reason] {
			reason = r
		}
	}
	return count, reason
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

// Backlog returns the number of documents in the queue for model requests, the age of the oldest, and why any are stalled.
func (s *Service) Backlog() doc.LLMBacklog {
	counts, oldest := s.backlog.count()
	out := doc.LLMBacklog{Waiting: counts[forRequest], OldestSeconds: int(oldest.Seconds()), Deferred: counts[forSchedule] + counts[forBudget]}
	for _, slot := range s.attemptSlots().List("") {
		s.backlog.mergeAttempts(slot.Value)
	}
	out.Stalled, out.Cause = s.backlog.stalls()
	if s.Settings().Stopped() != nil { // also those that wait for the end of an outage, which no sample can now detect
		out.Stalled = out.Waiting + out.Deferred
	}
	if settings, err := s.Settings().Get(); err == nil && len(enabledModels(settings)) == 0 {
		out.Stalled = out.Waiting + out.Deferred
	}
	if out.Stalled > 0 {
		out.Cause = cmp.Or(s.currentObstacle(), out.Cause) // the cause may have changed since the last request
	}
	return out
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
