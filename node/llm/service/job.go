package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/burst"
	"github.com/recto-edge/recto/node/llm/internal/pace"
	"github.com/recto-edge/recto/node/llm/provider"
)

// A revision that awaits a model is a job in the document log, which any node may run. DESIGN.md describes the jobs.

const (
	// JobSlots is the number of jobs on one node that may be preparing their request or waiting for its permit.
	JobSlots = 8
	// slotsPerModel is how many of the JobSlots one model may take while others are enabled. Urgent jobs get two more.
	slotsPerModel = 4

	// maxOutage is the duration of an outage from which its documents go on to review.
	maxOutage = 5 * time.Minute
	// maxFailures is how often a job's request may fail on one node, each time with up to two billed attempts.
	maxFailures = 3

	shortDelay  = 2 * time.Second // for a free slot, or for the reading of another document of the same layout
	outageDelay = 5 * time.Second
)

// MayHaveJobs reports whether fetching from the queue for model requests is worthwhile.
func (s *Service) MayHaveJobs() bool {
	settings, _ := s.Settings().Get()
	return len(enabledModels(settings)) > 0 || s.backlog.hasJobs()
}

func enabledModels(settings doc.LLMSettings) []doc.Provider {
	return slices.DeleteFunc(slices.Clone(settings.Providers), func(p doc.Provider) bool { return !p.On })
}

// RunJob sends the requests of r, a revision that awaits a model, and stores the result. If the requests have to wait,
// it returns the delay after which to call it again. onPermit is called when the first request is permitted.
func (s *Service) RunJob(ctx context.Context, r doc.Record, onPermit func()) (delay time.Duration, err error) {
	settings, err := s.effectiveSettings()
	if err != nil {
		return 0, err
	}
	if kind := waitKindOf(r); kind == forSchedule || kind == forBudget {
		return s.runDeferredJob(ctx, r, settings)
	}
	if s.waitsForOutage(r, enabledModels(settings)...) {
		return s.backlog.delayFor(r, outageDelay), nil
	}
	if isBlocked := s.backlog.update(r, nil).isBlocked; isBlocked != nil && isBlocked(ctx) {
		return s.backlog.delayFor(r, shortDelay), nil
	}
	leave, ok := s.admit(r, settings)
	if !ok {
		return s.backlog.delayFor(r, shortDelay), nil
	}
	defer leave()
	ctx = pace.WithCaller(ctx, pace.Caller{
		Priority: cmp.Or(r.Priority, doc.Normal), Since: r.ReceivedAt, IsQueued: true, OnPermit: sync.OnceFunc(func() { leave(); onPermit() }),
	})
	j := &job{Service: s, record: r, settings: settings, turn: s.bursts.NewTurn(r)}
	delay, err = j.run(ctx)
	if doc.CodeOf(err) == doc.Conflict { // the new revision has its own job if it needs one, and the response is cached
		return 0, nil
	}
	return delay, err
}

// admit takes one of the slots of the model that r waits for, so that a slow model does not block the jobs of another.
// The external models share their slots, because the second is asked only if the first fails.
func (s *Service) admit(r doc.Record, settings doc.LLMSettings) (leave func(), ok bool) {
	model, limit := "", slotsPerModel
	if r.AwaitsLocalModel() {
		model = r.Result.Pending
	}
	if r.Priority == doc.Priorities[0] {
		limit += 2
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.admitted[model] >= limit && len(enabledModels(settings)) > 1 {
		return nil, false
	}
	s.admitted[model]++
	return sync.OnceFunc(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.admitted[model]--
	}), true
}

// waitsForOutage reports whether all the given models are down, and document r stays as it is meanwhile.
func (s *Service) waitsForOutage(r doc.Record, models ...doc.Provider) bool {
	return len(models) > 0 && s.Settings().Stopped() == nil && !slices.ContainsFunc(models, func(p doc.Provider) bool {
		outage, _ := s.models.CurrentOutage(p)
		return !outage.HoldsQueue(time.Now()) || time.Since(outage.Since) >= maxOutage && !isFollowUp(r)
	})
}

// isFollowUp reports whether r has gone on to review during an outage, and its request is still to follow.
func isFollowUp(r doc.Record) bool { return r.AwaitsLocalModel() && r.Result.Unanswered != "" }

// job is one delivery of a document whose request is due.
type job struct {
	*Service
	record   doc.Record
	settings doc.LLMSettings
	turn     *burst.Turn

	extracted doc.Result // without any model's answer
	docType   doc.Type
	deferral  *doc.Error // why the request is deferred
	delayed   *delayedRequest
}

// delayedRequest is a failure that may end by itself.
type delayedRequest struct {
	provider doc.Provider
	err      error
	kind     provider.Delay
}

func (j *job) run(ctx context.Context) (delay time.Duration, err error) {
	for {
		if j.extracted, err = j.localResult(ctx); err != nil {
			return 0, j.handleExtractionError(ctx, err)
		}
		if j.docType, err = j.cfg.Types.Get(ctx, j.extracted.Type); doc.CodeOf(err) == doc.NotFound {
			return 0, j.store(ctx, j.extracted)
		} else if err != nil {
			return 0, err
		}
		began := time.Now()
		result := j.ask(ctx)
		switch {
		case ctx.Err() != nil:
			return 0, context.Cause(ctx)
		case j.turn.IsBlocked(ctx):
			j.backlog.update(j.record, func(e *backlogEntry) { e.isBlocked = j.turn.IsBlocked })
			return j.backlog.delayFor(j.record, shortDelay), nil
		case j.turn.MustWait():
			j.turn.Advance(ctx)
			continue
		case j.delayed != nil && result.Unanswered != "" && j.deferral == nil:
			return j.handleDelay(ctx, result)
		case j.deferral != nil && j.record.State != doc.StateReading && result.Usage.LocalTokens > 0:
			return 0, j.requeueDocument(ctx, j.record, doc.ByModels) // the worker finds the local response in the cache, and holds the document
		}
		if result.Usage.Questions > 0 {
			result.TimingsMS = withStage(result.TimingsMS, stageAsking, time.Since(began))
		}
		return 0, j.store(ctx, result)
	}
}

// localResult returns the result that the models are to complete. An earlier document in the queue may have taught the
// layout, so the document is extracted again, unless a reviewer has worked on its stored result.
func (j *job) localResult(ctx context.Context) (doc.Result, error) {
	r := j.record
	if r.State == doc.StateReading {
		result, err := j.extractAgain(ctx, r)
		result.Cached = result.Cached && r.Result != nil // the worker has only just put it into the cache
		return result, err
	}
	stored := *r.Result
	if r.Review == nil && stored.Split == nil {
		again, err := j.extractAgain(ctx, r)
		if err != nil {
			j.cfg.Logger.Info("cannot extract the document again; continuing with its earlier result", "id", r.ID, "error", err)
		} else if isFollowUp(r) || !slices.Equal(again.Models, stored.Models) {
			return again, nil
		}
	}
	if isFollowUp(r) {
		stored.RemoveWarnings(doc.WarnLLMFailed)
	}
	stored.Pending, stored.Unanswered = "", ""
	return stored, nil
}

// extractAgain returns the local extraction of r with everything that has been learned by now.
func (s *Service) extractAgain(ctx context.Context, r doc.Record) (doc.Result, error) {
	select {
	case s.extracting <- struct{}{}:
	case <-ctx.Done():
		return doc.Result{}, context.Cause(ctx)
	}
	defer func() { <-s.extracting }()
	return s.cfg.Reader.Extract(ctx, r)
}

// handleExtractionError hands a document that can no longer be extracted back to the workers, which record the reason.
func (j *job) handleExtractionError(ctx context.Context, err error) error {
	if code := doc.CodeOf(err); ctx.Err() != nil || code == doc.Unavailable || code == doc.Full {
		return err
	}
	j.cfg.Logger.Warn("cannot extract the document for its LLM request; processing it again", "id", j.record.ID, "error", err)
	return j.requeueDocument(ctx, j.record, doc.ByModels)
}

// ask sends the requests, and returns the completed result.
func (j *job) ask(ctx context.Context) doc.Result {
	j.deferral, j.delayed = nil, nil
	processed := j.record
	processed.Result = &j.extracted // pages are turned upright only for a document that has a result
	d := j.storedDocument(processed, j.docType)
	d.Record, d.Failed, d.Waits = j.record, j.noteFailure, func(reason *doc.Error) { j.deferral = reason }
	d.Await = func(ctx context.Context, words doc.Reading, readings int) bool {
		return j.turn.Claim(ctx, j.extracted, words, readings)
	}
	return j.classifyAndFill(ctx, j.filler, d)
}

// noteFailure remembers the first failure that may end by itself.
func (j *job) noteFailure(p doc.Provider, err error) {
	kind := provider.DelayOf(err)
	switch {
	case j.Settings().Stopped() != nil: // no test request can end an outage during an emergency stop
		return
	case doc.DetailOf(err) == doc.DetailCloudStopped: // the cluster has no leader
		kind = provider.Paused
	}
	if kind != provider.NoDelay && j.delayed == nil {
		j.delayed = &delayedRequest{p, err, kind}
	}
}

// handleDelay decides what follows a failure that may end by itself. result is what remains if the request is given up.
func (j *job) handleDelay(ctx context.Context, result doc.Result) (time.Duration, error) {
	s, r, p, revision := j.Service, j.record, j.delayed.provider, j.settings.Revision
	waiting := doc.Record{State: r.State, Reason: r.Reason} // all that the entry needs to retain
	if r.AwaitsLocalModel() {
		waiting.Result = &doc.Result{Pending: r.Result.Pending, Unanswered: r.Result.Unanswered}
	}
	failures := j.backlog.update(r, func(e *backlogEntry) {
		if j.delayed.kind != provider.Paused {
			e.failures++
		}
		e.isBlocked = func(context.Context) bool {
			settings, _ := s.Settings().Get()
			return settings.Revision == revision && s.waitsForOutage(waiting, p)
		}
	}).failures
	outage, isDown := j.models.CurrentOutage(p)
	switch {
	case failures >= maxFailures && j.delayed.kind == provider.Failed: // it fails although the model answers others
		return 0, j.store(ctx, result)
	case !isFollowUp(r) && (failures >= maxFailures || isDown && time.Since(outage.Since) >= maxOutage):
		return 0, j.store(ctx, j.followUpResult())
	}
	return j.backlog.delayFor(r, min(outageDelay<<min(failures, 6), maxOutage)), nil
}

// followUpResult returns the result with which the document goes on to review before the model has answered.
func (j *job) followUpResult() doc.Result {
	result, p := j.extracted, j.delayed.provider
	result.AddWarnings(doc.NewWarning(doc.WarnLLMFailed, p.Model, j.delayed.err.Error()))
	if p.Confirms || len(j.docType.Schema) > 0 {
		result.AddHolds(doc.ReviewHold{Code: doc.HoldReadingPending})
	}
	result.Pending, result.Unanswered = p.Name, p.Name
	return result
}

func (j *job) store(ctx context.Context, result doc.Result) error {
	return j.cfg.Reader.StoreLLMResult(context.WithoutCancel(ctx), j.record, j.extracted, result, j.deferral)
}

// withStage returns a copy of a result's timings with the duration of one more stage.
func withStage(timings map[string]int, stage string, d time.Duration) map[string]int {
	out := map[string]int{}
	maps.Copy(out, timings)
	out[stage] = int(d.Milliseconds())
	return out
}
