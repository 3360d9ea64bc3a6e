package service

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
)

// A model that was unreachable or missing is probed while idle, so that its error clears once the problem is over.
// A model that was reachable but did not respond gets the test request, which contains no document data. Key and
// account errors are left for an administrator to fix.

const (
	minRecheckInterval = 5 * time.Second // the interval grows with the duration of the error
	maxRecheckInterval = 5 * time.Minute
)

// recheckFailingModels probes the enabled models that have a transient error, and clears the error of each model
// that works again. Only the leader does so.
func (s *Service) recheckFailingModels(ctx context.Context) {
	ctx, done, isLeader := s.acquireLeadership(ctx)
	defer done()
	settings, err := s.Settings().Get()
	if !isLeader || err != nil || s.Settings().Stopped() != nil {
		return
	}
	for _, p := range settings.Providers {
		t, ok := s.models.CurrentOutage(p)
		absent := slices.Contains([]string{"model_away", "model_unknown", "model_strange"}, t.Cause.Code)
		unresponsive := t.IsRateLimit() || slices.Contains([]string{"model_failed", "model_slow"}, t.Cause.Code)
		if !p.On || !ok || time.Now().Before(t.Until) || !absent && (!unresponsive || s.models.latency.hasInFlight(p)) {
			continue
		}
		if t.IsRateLimit() && s.Backlog().Waiting > 0 {
			continue // a rate limit does not hold the queue, so the next document shows when it has ended
		}
		pause := min(max(time.Since(t.Since)/20, minRecheckInterval), maxRecheckInterval)
		if time.Since(s.lastProbe[p.Name]) < pause {
			continue
		}
		s.lastProbe[p.Name] = time.Now()
		if unresponsive {
			s.work.Go(func(ctx context.Context) { // may take as long as any request
				ctx, cancel := context.WithTimeout(ctx, p.RequestTimeout())
				defer cancel()
				_, _ = s.models.Test(ctx, p, egress.ConnectionTestRequest()) // the outcome is recorded like that of any request
			})
			continue
		}
		raw, err := s.CallBatchAPI(ctx, p, http.MethodGet, "/models", nil, "check whether the model is available again")
		if err == nil && listsModel(raw, p) {
			s.models.ClearOutage(ctx, p)
		}
	}
}

// listsModel reports whether the server of provider p offers the configured model. raw is the server's JSON list
// of models. For Azure any listed model counts, because the listed names differ from those used in requests.
func listsModel(raw []byte, p doc.Provider) bool {
	var got struct {
		Data []struct {
			ID string `json:"id"`
		} `json:"data"`
	}
	if json.Unmarshal(raw, &got) != nil {
		return false
	}
	for _, m := range got.Data {
		if m.ID == p.Model || m.ID == p.Model+":latest" || p.Kind == doc.ProviderAzure {
			return true
		}
	}
	return false
}
