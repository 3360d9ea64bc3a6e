package webhook

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

func TestAwaits(t *testing.T) {
	t.Parallel()
	r, at, now := doc.Record{Arrival: doc.Arrival{ID: "a", Type: "invoice"}}, record.Position{Log: "log", Seq: 7}, time.Now()
	for name, c := range map[string]struct {
		change func(*storedSetting, *deliveryState)
		want   bool
	}{
		"delivered":            {func(*storedSetting, *deliveryState) {}, false},
		"not reached":          {func(_ *storedSetting, p *deliveryState) { p.At.Seq = 6 }, true},
		"another log":          {func(_ *storedSetting, p *deliveryState) { p.At.Log = "old" }, true},
		"another type":         {func(s *storedSetting, p *deliveryState) { s.Types, p.At.Seq = []string{"receipt"}, 0 }, false},
		"being retried":        {func(_ *storedSetting, p *deliveryState) { p.Waiting = []pendingMessage{{ID: "a"}} }, true},
		"another is retried":   {func(_ *storedSetting, p *deliveryState) { p.Waiting = []pendingMessage{{ID: "b"}} }, false},
		"abandoned":            {func(_ *storedSetting, p *deliveryState) { p.GivenUp, p.Abandoned = 1, []doc.ID{"a"} }, true},
		"another is abandoned": {func(_ *storedSetting, p *deliveryState) { p.GivenUp, p.Abandoned = 1, []doc.ID{"b"} }, false},
		"abandoned by 0.11.0":  {func(_ *storedSetting, p *deliveryState) { p.GivenUp = 1 }, true},
		"replay requested":     {func(s *storedSetting, _ *deliveryState) { s.Again = replayRequest{At: now, Since: &now} }, true},
	} {
		s, state := storedSetting{}, deliveryState{At: at}
		if c.change(&s, &state); awaits(s, state, r, at) != c.want {
			t.Errorf("%s: got %v, want %v", name, !c.want, c.want)
		}
	}
}
