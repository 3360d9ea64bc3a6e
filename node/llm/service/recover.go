package service

import (
	"context"

	"github.com/recto-edge/recto/node/llm/provider"
)

// recheckFailingModels repeats the sample request of each enabled model that has an outage: when it is due, and after a
// change of the settings. Only the leader does so.
func (s *Service) recheckFailingModels(ctx context.Context) {
	_, done, isLeader := s.acquireLeadership(ctx)
	defer done()
	settings, err := s.Settings().Get()
	if !isLeader || err != nil || s.Settings().Stopped() != nil {
		return
	}
	isChanged := s.recheckedSettings.Swap(settings.Revision) != settings.Revision
	for _, p := range enabledModels(settings) {
		if _, isDown := s.models.BlockingOutage(p); isDown { // a sample may take as long as any request
			s.work.Go(func(ctx context.Context) { s.models.Recheck(ctx, p, isChanged) })
		}
	}
}

// applyRateLimits applies the current rate limits to the requests that wait for a permit.
func (s *Service) applyRateLimits(context.Context) {
	settings, _ := s.Settings().Get() // unreadable settings name no model
	for _, p := range enabledModels(settings) {
		s.models.Pacer.Configure(provider.PacedModel(p))
	}
}
