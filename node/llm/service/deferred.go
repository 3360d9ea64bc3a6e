package service

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/provider"
)

// Documents with deferred LLM requests are in the held state, with a reason and a deadline. A leader task handles
// them for the whole cluster: it submits their requests in batches if the provider supports that, and otherwise
// releases a few documents at a time, which then send their own requests.

const (
	deferredScanInterval = 15 * time.Second
	maxReleased          = 8    // documents reprocessed concurrently
	maxDuePerRound       = 200  // overdue documents released per round, regardless of maxReleased
	maxInspectedPerRound = 200  // documents whose requests are built per round
	maxHeldPerRound      = 2000 // documents scanned per round; the next round continues after them
)

// Start starts the background tasks that probe models and handle queued and deferred documents. Call it once the documents
// are available.
func (s *Service) Start() {
	s.work.Every(deferredScanInterval, s.runLeaderTask)
	s.work.Every(probeInterval, s.probeLocalServers)
	s.work.Every(deferredScanInterval, s.resumeReprocessing)
	s.work.Go(s.runLocalQueue)
}

// DeferredCounts counts the documents whose LLM requests are postponed. The key "an answer" counts those that wait for a
// response, and "money" those that wait for budget. It returns nil on nodes other than the cluster's leader.
func (s *Service) DeferredCounts() map[string]float64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.waiting
}

// runLeaderTask rechecks failing and confirming models and advances deferred documents, if this node holds the leader task.
func (s *Service) runLeaderTask(ctx context.Context) {
	leaderCtx, done, isLeader := s.acquireLeadership(ctx)
	defer done()
	if !isLeader {
		s.setWaitingCounts(nil)
		return
	}
	s.recheckFailingModels(leaderCtx)
	if err := s.measureConfirmingModels(leaderCtx); err != nil && leaderCtx.Err() == nil {
		s.cfg.Logger.Warn("cannot apply the measured accuracy of a confirming model; retrying", "error", err)
	}
	if err := s.bursts.DeleteExpired(leaderCtx); err != nil {
		s.cfg.Logger.Debug("cannot delete expired layout claims; retrying", "error", err)
	}
	waiting, err := s.nextDeferred(leaderCtx)
	if err == nil {
		err = s.advanceDeferred(leaderCtx, waiting)
	}
	if err != nil && ctx.Err() == nil && doc.CodeOf(err) != doc.Unavailable { // Unavailable: the index is being built
		s.cfg.Logger.Warn("cannot advance documents with deferred LLM requests; retrying", "error", err)
	}
}

// acquireLeadership checks whether this node is the one that does the cluster's background LLM work; the bool
// reports that. The returned context is for that work, and the function cancels the context. If no Duty function
// is configured, the node always counts as the leader.
func (s *Service) acquireLeadership(ctx context.Context) (context.Context, func(), bool) {
	if s.cfg.Gate.Duty == nil {
		return ctx, func() {}, true
	}
	return s.cfg.Gate.Duty(ctx)
}

// setWaitingCounts stores the number of documents whose LLM requests are postponed, for Waiting to report. counts
// is keyed by what the documents wait for: "an answer" or "money".
func (s *Service) setWaitingCounts(counts map[string]float64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting = counts
}

// heldScan holds the progress of a scan over all documents that are on hold, such as those waiting for an LLM. The
// scan covers maxHeldPerRound documents at a time.
type heldScan struct {
	// cursor is the position in the document list at which the scan continues.
	cursor string
	// counts holds the number of waiting documents so far, by what they wait for.
	counts map[string]float64
}

// newHeldScan returns the state for a new scan over the documents that are on hold.
func newHeldScan() heldScan { return heldScan{counts: map[string]float64{"an answer": 0, "money": 0}} }

// nextDeferred returns the next group of documents that are on hold until their LLM requests can be sent. Each
// call continues the scan where the previous call stopped. At the end of the list it stores the counts that
// Waiting reports, and the next call starts again.
func (s *Service) nextDeferred(ctx context.Context) ([]doc.Record, error) {
	var out []doc.Record
	for seen := 0; seen < maxHeldPerRound && ctx.Err() == nil; {
		page, err := s.cfg.Documents.List(ctx, doc.Query{State: doc.StateHeld, Order: doc.Oldest, Cursor: s.deferredScan.cursor, Limit: 500, CountTo: 1})
		if err != nil {
			s.deferredScan = newHeldScan()
			return nil, err
		}
		for _, d := range page.Documents {
			r, err := s.cfg.Documents.Get(ctx, d.ID)
			if err != nil || r.State != doc.StateHeld || !r.Reason.Answering() {
				continue // already released, or held for a password
			}
			if r.Reason.Detail == doc.DetailCloudCap {
				s.deferredScan.counts["money"]++
			} else {
				s.deferredScan.counts["an answer"]++
			}
			out = append(out, r)
		}
		seen += len(page.Documents)
		if s.deferredScan.cursor = page.Next; page.Next == "" {
			s.setWaitingCounts(s.deferredScan.counts)
			s.deferredScan = newHeldScan()
			break
		}
	}
	return out, ctx.Err()
}

// advanceDeferred moves on the documents in waiting, whose LLM requests were postponed. It first checks the
// running batch jobs. It then queues a document for processing again if its deadline has passed or its scheduled
// time has come. Requests for providers that support batches are submitted as new batch jobs instead.
func (s *Service) advanceDeferred(ctx context.Context, waiting []doc.Record) error {
	inBatch, err := s.pollBatches(ctx)
	if err != nil || len(waiting) == 0 {
		return err
	}
	st, err := s.Gate.Status()
	if err != nil {
		return err
	}
	if st.Settings, err = s.effectiveSettings(); err != nil {
		return err
	}
	rd := deferralRound{st: st, now: time.Now(), inspectionsLeft: maxInspectedPerRound, toBatch: map[string][]deferredRequest{}}
	rd.batches = slices.ContainsFunc(st.Settings.Providers, func(p doc.Provider) bool { return p.On && supportsBatches(p) })
	free, due := maxReleased-s.countInProgress(ctx), maxDuePerRound
	for _, r := range waiting {
		if r.AwaitsLocalModel() {
			err = s.releaseUnchecked(ctx, r)
		} else if _, _, mayWait := fill.DeferralWindow(st.Settings.Wait, r, rd.now); !mayWait { // overdue: release even if the provider fails or egress is stopped
			if due > 0 {
				due--
				err = s.requeueDocument(ctx, r, doc.ByModels)
			}
		} else if !inBatch[r.ID] && st.Stopped == nil && (free > 0 || rd.batches) {
			var ready bool
			if ready, err = s.readyForRelease(ctx, &rd, r); ready && err == nil && free > 0 {
				free--
				err = s.requeueDocument(ctx, r, doc.ByModels)
			}
		}
		if err != nil {
			return err
		}
	}
	for _, qs := range rd.toBatch {
		for batch := range slices.Chunk(qs, maxBatchRequests) {
			if err := s.submitBatch(ctx, batch, st.Settings); err != nil {
				return err
			}
		}
	}
	return nil
}

// deferralRound holds the state of one pass over the documents whose LLM requests are postponed.
type deferralRound struct {
	// st holds the LLM settings and the spending at the start of the pass.
	st      doc.LLMStatus
	now     time.Time
	batches bool // an enabled provider supports batches
	// inspectionsLeft is how many more documents may have their request built in this pass.
	inspectionsLeft int
	// toBatch collects the requests to submit in batches, by provider name.
	toBatch map[string][]deferredRequest
}

// readyForRelease reports whether the postponed LLM request of document r can be sent now, ahead of its deadline.
// Its scheduled time must have come, and the budget must allow it. If the request is to go into a batch, it is
// added to round and the result is false.
func (s *Service) readyForRelease(ctx context.Context, round *deferralRound, r doc.Record) (bool, error) {
	from, _, _ := fill.DeferralWindow(round.st.Settings.Wait, r, round.now)
	overBudget := r.Reason.Detail == doc.DetailCloudCap
	switch {
	case round.now.Before(from):
		return false, nil
	case !round.batches && !overBudget:
		return true, nil
	case round.inspectionsLeft == 0:
		return false, nil
	}
	round.inspectionsLeft--
	requests, err := s.pendingRequests(ctx, r)
	if len(requests) == 0 || err != nil {
		return err == nil, err
	}
	var total int64
	for _, q := range requests {
		maxCost, err := s.maxRequestCost(q)
		if total += maxCost; err != nil || !withinBudget(round.st.Caps, r, total) {
			return false, err
		}
	}
	if !supportsBatches(requests[0].Provider) {
		return true, nil
	}
	for _, q := range requests {
		round.toBatch[q.Provider.Name] = append(round.toBatch[q.Provider.Name], deferredRequest{q, r.ID})
	}
	return false, nil
}

// maxRequestCost returns an upper bound on the cost of the LLM request q, in millionths of the currency unit.
func (s *Service) maxRequestCost(q fill.Request) (int64, error) {
	body, err := provider.RequestBody(q.Provider, q.LLMRequest)
	if err != nil {
		return 0, err
	}
	cost, err := budget.MaxCost(q.Provider, body)
	return cost.Micros, err
}

// withinBudget reports whether every spending limit that applies to the document r has at least micros (millionths
// of the currency unit) left.
func withinBudget(caps []doc.SpendingLimitUsage, r doc.Record, micros int64) bool {
	return !slices.ContainsFunc(caps, func(c doc.SpendingLimitUsage) bool {
		return (c.Type == "" || c.Type == r.Result.Type) && (c.Source == "" || c.Source == r.Channel) && c.Micros-c.Drawn < micros
	})
}

// supportsBatches reports whether p is an external provider with a batch API.
func supportsBatches(p doc.Provider) bool { return p.Abilities.Batch && !p.LAN }

// pendingRequests returns the LLM requests that document r is waiting for, which all go to one provider. There are none
// if the responses are cached or the document cannot be loaded.
func (s *Service) pendingRequests(ctx context.Context, r doc.Record) (requests []fill.Request, err error) {
	p, err := s.loadDocument(ctx, r.ID)
	if err != nil {
		return nil, nil // the type or document was deleted; processing reports that
	}
	var mu sync.Mutex // the parts of a long document may be requested concurrently
	p.Take = func(q fill.Request) {
		mu.Lock()
		defer mu.Unlock()
		requests = append(requests, q)
	}
	s.filler.Complete(ctx, p)
	return requests, ctx.Err()
}

// requeueDocument queues the document r to be processed again. It is extracted again, at no cost, and its LLM
// requests are sent. by names who caused this, for the document's history. A concurrent change to the document is
// not an error.
func (s *Service) requeueDocument(ctx context.Context, r doc.Record, by string) error {
	next, err := r.Next(doc.StateQueued, by, time.Now().UTC())
	if err != nil {
		return err
	}
	next.Attempts = 0
	_, err = s.cfg.Documents.Append(ctx, next)
	if doc.CodeOf(err) == doc.Conflict {
		return nil // the document was changed concurrently
	}
	if err == nil {
		s.mu.Lock()
		s.released[r.ID] = next.Revision
		s.mu.Unlock()
	}
	return err
}

// countInProgress returns how many of the documents that this service queued again for their LLM requests are
// still being processed. It stops tracking those that have finished.
func (s *Service) countInProgress(ctx context.Context) int {
	s.mu.Lock()
	released := maps.Clone(s.released)
	s.mu.Unlock()
	maps.DeleteFunc(released, func(id doc.ID, revision uint64) bool {
		r, err := s.cfg.Documents.Get(ctx, id)
		return err == nil && (r.Revision <= revision || !r.State.Settled())
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	for id := range released { // finished or deleted
		delete(s.released, id)
	}
	return len(s.released)
}
