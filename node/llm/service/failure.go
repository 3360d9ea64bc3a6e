package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/modelstatus"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/sys/background"
)

// This file decides what follows when a job gets no answer. The document keeps its job unless it is itself at fault.

const (
	// maxFailures is how often a request fails while the model answers the sample, before its document is
	// at fault. A billed response gets one attempt less, and a provider that also fails by itself gets twice as many.
	maxFailures = 3
	// instabilityWindow is how long before a document's first failure the provider's own failures count.
	instabilityWindow = time.Minute
	// rateWindow is the period of providers' rate limits. A longer Retry-After for one document is not believed.
	rateWindow = time.Minute
	// stallGrace is how long after its first failure a document that is still being retried counts as stalled.
	stallGrace = 30 * time.Second

	// A request that the gate refuses is prepared again after a change of the settings, or else after this time.
	minRefusalPause    = 15 * time.Second
	refusalPausePerJob = time.Second
)

// failure is the reason why a job has no answer.
type failure struct {
	provider doc.Provider
	err      error
	verdict  provider.Verdict
}

// attempts holds what earlier deliveries of a job have found out.
type attempts struct {
	failures, throttles int
	firstFailure        time.Time
	failingSince        time.Time // of the first failure or rate limit
	lastError           string
	wasUnstable         bool // the provider has also failed by itself
	isLast              bool // another failure gives the request up
	// refusedUnder is the revision of the settings under which the gate has refused the last request, or 0.
	refusedUnder uint64
}

// noteFailure implements fill.Document.Failed.
func (j *job) noteFailure(p doc.Provider, err error) {
	verdict := provider.VerdictOf(err)
	hasNoLeader := doc.DetailOf(err) == doc.DetailCloudStopped && j.Settings().Stopped() == nil
	if hasNoLeader || errors.Is(err, egress.ErrErased) { // an erasure deletes the job
		verdict = provider.Paused
	}
	j.failures = append(j.failures, &failure{p, err, verdict})
}

// decisiveFailure returns the first failure that the document may have caused, or else the first of any kind, or nil.
func decisiveFailure(failures []*failure) *failure {
	if len(failures) == 0 {
		return nil
	}
	return failures[max(0, slices.IndexFunc(failures, func(f *failure) bool { return !f.isUnavailable() }))]
}

func (f *failure) isUnavailable() bool {
	return f.verdict == provider.Paused || f.verdict == provider.Blocked
}

// handleFailure delays the job, or gives its request up. result is what the models have made of the document so far.
func (j *job) handleFailure(ctx context.Context, result doc.Result) (time.Duration, error) {
	r, f := j.record, j.failure
	if current, err := j.Settings().Get(); err != nil || current.Revision != j.settings.Revision {
		return j.backlog.delayFor(r, shortDelay), nil // the request was prepared under other settings
	}
	if !f.isUnavailable() {
		j.turn.Withdraw(ctx)
		defer j.shareAttempts(ctx, r, f.message())
	}
	switch f.verdict {
	case provider.Paused, provider.Blocked:
		return j.awaitModel(ctx, result)
	case provider.Throttled:
		throttles := j.backlog.update(r, func(e *backlogEntry) { e.throttles++ }).throttles
		if throttles >= maxFailures && !isFollowUp(r) {
			return 0, j.store(ctx, j.followUpResult(result))
		}
		return min(provider.RetryAfter(f.err), rateWindow) + j.backlog.delayFor(r, background.RetryDelay(throttles, outageDelay, 16*outageDelay)), nil
	case provider.Failed, provider.Rejected, provider.Unusable:
		if delay, ok := j.countFailure(); ok {
			return delay, nil
		}
	case provider.Final:
	}
	isDown := func(other *failure) bool { return other.isUnavailable() && j.waitsForOutage(true, other.provider) }
	if i := slices.IndexFunc(j.failures, isDown); i >= 0 { // another model has yet to try
		j.failure, j.failures = j.failures[i], j.failures[i:i+1]
		return j.awaitModel(ctx, result)
	}
	result.Unanswered = "" // the warning stays, and package decision fails a document that nobody reviews
	return 0, j.store(ctx, result)
}

// countFailure counts a failure that the sample request has not shared. It returns the delay until the next attempt, or
// false if the document is at fault.
func (j *job) countFailure() (time.Duration, bool) {
	limit, shortest := maxFailures, shortDelay
	if j.failure.verdict == provider.Unusable {
		limit--
	}
	if j.failure.verdict == provider.Failed {
		shortest = outageDelay
	}
	first := cmp.Or(j.earlier.firstFailure, time.Now())
	wasUnstable := j.earlier.wasUnstable || j.models.WasUnstableSince(j.failure.provider, first.Add(-instabilityWindow))
	if wasUnstable {
		limit *= 2
	}
	failures := j.backlog.update(j.record, func(e *backlogEntry) {
		e.failures++
		e.firstFailure, e.isLast, e.wasUnstable = first, e.failures+1 >= limit, wasUnstable
	}).failures
	return j.backlog.delayFor(j.record, background.RetryDelay(failures, shortest, 4*shortest)), failures < limit
}

// awaitModel keeps the job of a document whose model is unavailable. Unless the wait is likely to be short, the document
// goes on to review meanwhile.
func (j *job) awaitModel(ctx context.Context, result doc.Result) (time.Duration, error) {
	s, r, f, revision := j.Service, j.record, j.failure, j.settings.Revision
	outage, isDown := s.models.BlockingOutage(f.provider)
	isRefused := f.verdict == provider.Blocked && doc.CodeOf(f.err) == doc.Forbidden
	isLong := f.verdict == provider.Blocked || isDown && time.Since(outage.Since) >= maxOutage
	inReview := isFollowUp(r)
	hasNewCause := inReview && (isLong || isDown) && !showsCause(r, modelstatus.CauseOf(f.err))
	if isLong && !inReview || hasNewCause || isRefused && failureReason(*r.Result) != f.message() {
		return 0, j.store(ctx, j.followUpResult(result))
	}
	pause := max(minRefusalPause, time.Duration(s.backlog.jobCount())*refusalPausePerJob)
	retryAt := time.Now().Add(min(pause, cmp.Or(provider.RetryAfter(f.err), pause)))
	var awaited []doc.Provider
	for _, other := range j.failures {
		if other.isUnavailable() {
			awaited = append(awaited, other.provider)
		}
	}
	wasStopped := s.Settings().Stopped() != nil
	s.backlog.update(r, func(e *backlogEntry) {
		if e.refusedUnder = 0; isRefused {
			e.refusedUnder = revision
		}
		e.isBlocked = func(context.Context) bool {
			switch settings, _ := s.Settings().Get(); {
			case settings.Revision != revision:
				return false
			case wasStopped:
				return s.Settings().Stopped() != nil
			case isRefused:
				return time.Now().Before(retryAt)
			}
			return s.keepsWaiting(r, awaited)
		}
	})
	return s.backlog.delayFor(r, outageDelay), nil
}

// keepsWaiting reports whether r stays as it is, because all the given models are down. A document in review that shows
// another cause does not, so that its job stores the current one.
func (s *Service) keepsWaiting(r doc.Record, models []doc.Provider) bool {
	return s.waitsForOutage(isFollowUp(r), models...) && (!isFollowUp(r) || s.showsOutage(r, models))
}

// waitsForOutage reports whether all the given models are down, and a document stays as it is meanwhile.
func (s *Service) waitsForOutage(inReview bool, models ...doc.Provider) bool {
	return len(models) > 0 && !slices.ContainsFunc(models, func(p doc.Provider) bool {
		outage, isDown := s.models.BlockingOutage(p)
		return !isDown || !inReview && (!outage.IsTransient() || time.Since(outage.Since) >= maxOutage)
	})
}

// showsCause reports whether r shows the given cause for its missing answer. The two transient causes count as one, because
// an overloaded provider alternates between them, and each change costs every waiting document a revision.
func showsCause(r doc.Record, cause doc.ModelCause) bool {
	isTransient := func(c doc.ModelCause) bool { return c == doc.ModelUnavailable || c == doc.ModelRateLimited }
	status := modelstatus.Of(r)
	return status != nil && (status.Cause == cause || isTransient(status.Cause) && isTransient(cause))
}

// showsOutage reports whether r shows the cause of the outage of one of the given models.
func (s *Service) showsOutage(r doc.Record, models []doc.Provider) bool {
	return slices.ContainsFunc(models, func(p doc.Provider) bool {
		outage, isDown := s.models.BlockingOutage(p)
		return isDown && showsCause(r, outage.DocumentCause())
	})
}

// isFollowUp reports whether r has gone on to review without an answer, and its request is still to follow.
func isFollowUp(r doc.Record) bool { return r.AwaitsLocalModel() && r.Result.Unanswered != "" }

// followUpResult returns the result with which the document goes on to review before the model has answered. It shows
// the answers in partial if the next delivery extracts the document again.
func (j *job) followUpResult(partial doc.Result) doc.Result {
	result, p := j.extracted, j.failure.provider
	if j.record.Review == nil && result.Split == nil && partial.Type == result.Type && len(partial.Models) > len(result.Models) {
		result = partial
		result.RemoveWarnings(doc.WarnLLMFailed)
	}
	result.AddWarnings(modelstatus.NewWarning(p.Model, j.failure.message(), j.failure.err))
	if isLaterStep := hasAnswer(partial) && hasRoute(j.settings, partial.Type); isLaterStep || p.Confirms || len(j.docType.Schema) > 0 {
		result.AddHolds(doc.ReviewHold{Code: doc.HoldReadingPending})
	}
	result.Pending, result.Unanswered = p.Name, p.Name
	return result
}

func (f *failure) message() string {
	var e *doc.Error
	if errors.As(f.err, &e) {
		return e.Message
	}
	return f.err.Error()
}

// failureReason returns the reason in the warning of r about a failed request, or "".
func failureReason(r doc.Result) string {
	for _, w := range r.WarningDetails {
		if w.Code == doc.WarnLLMFailed {
			return w.Params["reason"]
		}
	}
	return ""
}
