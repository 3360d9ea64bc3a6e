package webhook

import (
	"net/http"
	"testing"
)

func TestPausedWebhookShowsItsBacklog(t *testing.T) {
	t.Parallel()
	s := start(t)
	s.add(t, "erp", receive(t, func(string) int { return http.StatusOK }))
	if err := s.Pause(t.Context(), "erp", true); err != nil {
		t.Fatal(err)
	}
	s.Stop()
	if waiting := s.Statuses(t.Context())[0].Waits; waiting != nil {
		t.Errorf("without changes, the backlog is %v", waiting)
	}
	s.log.done(1, 1)
	s.log.done(2, 1)
	if waiting := s.Statuses(t.Context())[0].Waits; waiting == nil || waiting.Count != 2 {
		t.Errorf("the backlog is %v, want 2 changes", waiting)
	}
}
