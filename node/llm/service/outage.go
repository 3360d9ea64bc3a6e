package service

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Documents for which a model gave no response go to review with their local extraction result. Once the model is
// available again, one call retries all such documents that have not been reviewed.

const (
	outageKind           = "model-outage" // shared state: the period in which requests went unanswered
	outageKey            = "last"
	outageLookback       = time.Hour // how long before its extraction a document may have been uploaded
	maxUnanswered        = 5000      // documents counted or retried at a time
	unansweredCountTTL   = 30 * time.Second
	outageUpdateInterval = time.Minute
	outageExpiry         = 10 * time.Minute // applies once all documents of the outage are reviewed
	releasePollInterval  = time.Second      // between checks whether released documents are processed
)

// outage is the period during which LLM requests went unanswered.
type outage struct {
	Since time.Time `json:"since"`
	Last  time.Time `json:"last"` // approximate time of the latest unanswered request
}

// recordOutage notes in the cluster's shared state that a document just got no LLM response. It starts an outage
// period, or extends the current one. It writes at most once per outageUpdateInterval.
func (s *Service) recordOutage(ctx context.Context) {
	now := time.Now().UTC()
	o, ok := s.storedOutage().Lookup()
	if ok && now.Sub(o.Last) < outageUpdateInterval {
		return
	}
	err := s.storedOutage().Update(context.WithoutCancel(ctx), func(o outage, version uint64, decodeErr error) (outage, error) {
		if version == 0 || decodeErr != nil {
			o.Since = now
		}
		o.Last = now
		return o, nil
	})
	if err != nil {
		s.cfg.Logger.Info("cannot record LLM outage; will retry with the next document", "error", err)
	}
}

// storedOutage returns the handle for the shared state entry that records the period in which LLM requests went
// unanswered.
func (s *Service) storedOutage() setting.Setting[outage] {
	return setting.New[outage](s.cfg.Gate.State, outageKind, outageKey)
}

// unansweredDocuments returns the unreviewed documents that got no LLM response during the recorded outage, newest
// first.
func (s *Service) unansweredDocuments(ctx context.Context) ([]doc.Record, error) {
	o, ok := s.storedOutage().Lookup()
	if !ok {
		return nil, nil
	}
	var out []doc.Record
	for q := (doc.Query{State: doc.StateReview, Since: o.Since.Add(-outageLookback), Limit: 500, CountTo: 1}); ctx.Err() == nil && len(out) < maxUnanswered; {
		page, err := s.cfg.Documents.List(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, d := range page.Documents {
			r, err := s.cfg.Documents.Get(ctx, d.ID)
			if err == nil && r.State == doc.StateReview && r.Review == nil && r.Result != nil && r.Result.Unanswered != "" {
				out = append(out, r)
			}
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	return out, ctx.Err()
}

// cachedCount is a number of documents and the time at which they were counted.
type cachedCount struct {
	n  int
	at time.Time
}

// countUnanswered returns the number of unreviewed documents that got no LLM response during the recorded outage.
// The count is cached for unansweredCountTTL. Once no such documents remain and the outage has expired, the record
// of the outage is deleted.
func (s *Service) countUnanswered(ctx context.Context) int {
	s.mu.Lock()
	cached := s.unansweredCount
	s.mu.Unlock()
	if time.Since(cached.at) < unansweredCountTTL {
		return cached.n
	}
	found, err := s.unansweredDocuments(ctx)
	if o, ok := s.storedOutage().Lookup(); err == nil && ok && len(found) == 0 && time.Since(o.Last) > outageExpiry {
		err = s.storedOutage().Delete(ctx) // otherwise each count would scan ever more documents
	}
	if err != nil {
		return cached.n
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unansweredCount = cachedCount{len(found), time.Now()}
	return len(found)
}

// RetryUnanswered retries, in the background and a few at a time, all unreviewed documents that got no LLM response, and
// returns their number. It returns Conflict if no model is available or a retry is already running.
func (s *Service) RetryUnanswered(ctx context.Context) (out doc.LLMRetryResult, err error) {
	settings, err := s.Settings().Get()
	if err != nil {
		return out, err
	}
	for _, p := range settings.Providers {
		if t, ok := s.models.CurrentOutage(p); ok && t.HasUnusableResponses() { // the retry shows whether that has been fixed
			s.models.ClearOutage(ctx, p)
		}
	}
	reason := "no model is enabled: see recto llm"
	for _, c := range s.availability(ctx) {
		if c.State == doc.ConnectionOK {
			reason = ""
			break
		}
		reason = c.Cause.Error()
	}
	if reason != "" {
		return out, doc.Errorf(doc.Conflict, "no model is available: %s", reason)
	}
	found, err := s.unansweredDocuments(ctx)
	if err != nil {
		return out, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.retrying {
		return out, doc.Errorf(doc.Conflict, "these documents are already being retried")
	}
	s.retrying = true
	s.work.Go(func(ctx context.Context) {
		if err := s.reprocessThrottled(ctx, found, doc.ByModels); err != nil && ctx.Err() == nil {
			s.cfg.Logger.Warn("cannot retry all documents without an LLM response", "error", err)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		s.retrying, s.unansweredCount = false, cachedCount{}
	})
	return doc.LLMRetryResult{Documents: len(found)}, nil
}

// reprocessThrottled queues records for processing again, keeping only a few in progress at a time. actor is
// recorded in each document's history.
func (s *Service) reprocessThrottled(ctx context.Context, records []doc.Record, actor string) error {
	for _, r := range records {
		for s.countInProgress(ctx) >= maxReleased {
			if !background.Sleep(ctx, s.releasePoll) {
				return ctx.Err()
			}
		}
		if err := s.requeueDocument(ctx, r, actor); err != nil {
			return err
		}
	}
	return nil
}
