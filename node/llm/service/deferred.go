package service

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/provider"
)

// A document whose requests are deferred is held, with a reason and a deadline. Its job is delayed until the requests
// may be sent, or until a batch has answered them. The document is then processed again.

// runDeferredJob queues the held document r again if its wait is over. Otherwise it returns the delay of its job.
func (s *Service) runDeferredJob(ctx context.Context, r doc.Record, settings doc.LLMSettings) (time.Duration, error) {
	now := time.Now()
	from, due, mayWait := fill.DeferralWindow(settings.Wait, r, now)
	if !mayWait { // also if the provider fails or all requests are stopped
		return 0, s.requeueDocument(ctx, r, doc.ByModels)
	}
	if now.Before(from) {
		return min(s.backlog.delayFor(r, upkeepInterval), from.Sub(now)), nil
	}
	if s.Settings().Stopped() == nil && !s.batching.contains(r.ID) {
		isReady, err := s.readyForRelease(ctx, r, settings)
		if err != nil {
			return 0, err
		}
		if isReady {
			return 0, s.requeueDocument(ctx, r, doc.ByModels)
		}
	}
	shortest := upkeepInterval
	if s.batching.contains(r.ID) { // by the next delivery, all nodes know the batch
		shortest = 6 * upkeepInterval
	}
	return min(s.backlog.delayFor(r, shortest), due.Sub(now)), nil
}

// readyForRelease reports whether the deferred requests of document r, whose scheduled time has come, can be sent now.
// The budget must allow them. If they are to go into a batch, they are collected for it, and the result is false.
func (s *Service) readyForRelease(ctx context.Context, r doc.Record, settings doc.LLMSettings) (bool, error) {
	overBudget := r.Reason.Detail == doc.DetailCloudCap
	if !overBudget && !slices.ContainsFunc(enabledModels(settings), supportsBatches) {
		return true, nil
	}
	st, err := s.Gate.Status()
	if err != nil || overBudget && slices.ContainsFunc(st.Caps, func(c doc.SpendingLimitUsage) bool { return c.Reached && limitApplies(c, r) }) {
		return false, err
	}
	requests, err := s.pendingRequests(ctx, r)
	if len(requests) == 0 || err != nil {
		return err == nil, err
	}
	var total int64
	for _, q := range requests {
		maxCost, err := s.maxRequestCost(q)
		if total += maxCost; err != nil || !withinBudget(st.Caps, r, total) {
			return false, err
		}
	}
	if !supportsBatches(requests[0].Provider) {
		return true, nil
	}
	s.batching.collect(r.ID, requests)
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
	return !slices.ContainsFunc(caps, func(c doc.SpendingLimitUsage) bool { return limitApplies(c, r) && c.Micros-c.Drawn < micros })
}

func limitApplies(c doc.SpendingLimitUsage, r doc.Record) bool {
	return (c.Type == "" || c.Type == r.Result.Type) && (c.Source == "" || c.Source == r.Channel)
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
