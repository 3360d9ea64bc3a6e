package service

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/sys/background"
)

// A local model may need a minute for a document, so no worker waits for it. The worker stores its result with
// Result.Pending, and the leader sends the requests, one document at a time. The stored results are the durable
// queue; localQueue only avoids searching them.

const (
	localQueuePoll = time.Second // between checks for leadership, and after an error
	// maxInteractiveLatency is the usual latency up to which a user waits for a local model.
	maxInteractiveLatency = 10 * time.Second
)

// localQueue holds the documents that await a local model. It is safe for concurrent use.
type localQueue struct {
	mu        sync.Mutex
	documents map[doc.ID]queuedDocument
	added     chan struct{} // signals that a document was added
}

// queuedDocument holds what determines a document's place in the localQueue.
type queuedDocument struct {
	held       bool
	receivedAt time.Time
}

// before reports whether d is sent before other. Held documents come first, because they have a deadline.
func (d queuedDocument) before(other queuedDocument) bool {
	if d.held != other.held {
		return d.held
	}
	return d.receivedAt.Before(other.receivedAt)
}

func newLocalQueue() *localQueue {
	return &localQueue{documents: map[doc.ID]queuedDocument{}, added: make(chan struct{}, 1)}
}

// update adds document r to the queue or removes it, according to its latest revision.
func (q *localQueue) update(r doc.Record) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !r.AwaitsLocalModel() {
		delete(q.documents, r.ID)
		return
	}
	q.documents[r.ID] = queuedDocument{r.State == doc.StateHeld, r.ReceivedAt}
	select {
	case q.added <- struct{}{}:
	default:
	}
}

// pop removes and returns the next document, or returns "" if the queue is empty.
func (q *localQueue) pop() (next doc.ID) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for id, d := range q.documents {
		if next == "" || d.before(q.documents[next]) {
			next = id
		}
	}
	delete(q.documents, next)
	return next
}

// ObserveRevision tracks whether a document awaits a local model, and wakes the documents that wait for its reading.
// Call it for each new revision in the log, after the learner has received the revision.
func (s *Service) ObserveRevision(r doc.Record) {
	s.local.update(r)
	s.bursts.ObserveRevision(r)
}

// runLocalQueue sends the queued documents to the local models whenever this node is the leader, until ctx ends.
func (s *Service) runLocalQueue(ctx context.Context) {
	for {
		leaderCtx, done, isLeader := s.acquireLeadership(ctx)
		if isLeader {
			// Unavailable means that the index is being built or the log has no quorum.
			if err := s.drainLocalQueue(leaderCtx); leaderCtx.Err() == nil && doc.CodeOf(err) != doc.Unavailable {
				s.cfg.Logger.Warn("cannot process the documents that await a local model; retrying", "error", err)
			}
		}
		done()
		if !background.Sleep(ctx, localQueuePoll) {
			return
		}
	}
}

// drainLocalQueue fills the queue from the stored documents and then processes it until an error occurs or ctx ends.
func (s *Service) drainLocalQueue(ctx context.Context) error {
	if err := s.loadLocalQueue(ctx); err != nil {
		return err
	}
	for ctx.Err() == nil {
		id := s.local.pop()
		if id == "" {
			select {
			case <-s.local.added:
			case <-ctx.Done():
			}
		} else if err := s.readWithLocalModel(ctx, id); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// loadLocalQueue adds the stored documents that await a local model to the queue.
func (s *Service) loadLocalQueue(ctx context.Context) error {
	for _, state := range []doc.State{doc.StateHeld, doc.StateReview} {
		err := s.scan(ctx, doc.Query{State: state}, func(r doc.Record) bool {
			if r.AwaitsLocalModel() { // an outdated record must not remove a document
				s.local.update(r)
			}
			return true
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// readWithLocalModel sends the LLM requests of a queued document and stores the result. If the document changes
// meanwhile, its new revision decides whether it is queued again; the response is then cached.
func (s *Service) readWithLocalModel(ctx context.Context, id doc.ID) error {
	r, err := s.cfg.Documents.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound || err == nil && !r.AwaitsLocalModel() {
		return nil
	}
	if err != nil {
		return err
	}
	result := *r.Result
	if r.Review == nil && result.Split == nil { // an earlier document in the queue may have taught the layout
		if again := s.extractAgain(ctx, r, result); !slices.Equal(again.Models, result.Models) {
			result = again
		}
	}
	result.Pending = ""
	t, err := s.cfg.Types.Get(ctx, result.Type)
	if err == nil {
		began, deferred := time.Now(), false
		d := s.storedDocument(r, t)
		d.Result, d.Waits = result, func(*doc.Error) { deferred = true }
		result = s.classifyAndFill(ctx, s.filler, d)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if deferred && result.Usage.LocalTokens > 0 { // the worker finds the local response in the cache and holds the document
			return s.requeueDocument(ctx, r, doc.ByModels)
		}
		if result.Unanswered != "" {
			s.recordOutage(ctx)
		}
		result.TimingsMS = withStage(result.TimingsMS, stageAsking, time.Since(began))
	} else if doc.CodeOf(err) != doc.NotFound {
		return err
	}
	return s.storeResult(ctx, r, result)
}

// withStage returns a copy of a result's timings with the duration of one more stage.
func withStage(timings map[string]int, stage string, d time.Duration) map[string]int {
	out := map[string]int{}
	maps.Copy(out, timings)
	out[stage] = int(d.Milliseconds())
	return out
}

// storeResult appends the revision of r that has the given result. A concurrent change is not an error.
func (s *Service) storeResult(ctx context.Context, r doc.Record, result doc.Result) error {
	if err := s.cfg.Reader.StoreLLMResult(ctx, r, result); doc.CodeOf(err) != doc.Conflict {
		return err
	}
	return nil
}

// releaseUnchecked ends the wait of document r, which is held for a local model, if its deadline has passed.
func (s *Service) releaseUnchecked(ctx context.Context, r doc.Record) error {
	if r.Reason.Until != nil && time.Now().Before(*r.Reason.Until) {
		return nil
	}
	result := *r.Result
	result.AddWarnings(doc.NewWarning(doc.WarnLLMTimeout, result.Pending))
	result.Pending = ""
	return s.storeResult(ctx, r, result)
}

// crossCheckHold returns the reason for holding document r, which would otherwise be done, until the named local
// model has read it.
func crossCheckHold(r doc.Record, model string) *doc.Error {
	until := r.ReceivedAt.Add(fill.CrossCheckWindow)
	return &doc.Error{Code: doc.Unavailable, Detail: doc.DetailCloudWait, Until: &until, Message: fmt.Sprintf("waiting for %s to cross-check the document of a new supplier", model)}
}

// hasSlowLocalModel reports whether an enabled local model is too slow for a user to wait for.
func (s *Service) hasSlowLocalModel() bool {
	settings, err := s.Settings().Get()
	return err == nil && slices.ContainsFunc(settings.Providers, func(p doc.Provider) bool {
		return p.On && p.LAN && s.models.latency.usualLatency(p) > maxInteractiveLatency
	})
}
