package plan_test

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/membership/plan"
)

func TestPace(t *testing.T) {
	t.Parallel()
	var p plan.ETA
	start := time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		after time.Duration
		left  int
		want  time.Duration
	}{
		{0, 100, 0}, {time.Second, 100, 0}, {10 * time.Second, 80, 40 * time.Second}, {20 * time.Second, 40, 40 * time.Second / 3},
		{25 * time.Second, 0, 0}, {30 * time.Second, 50, 0}, {40 * time.Second, 25, 10 * time.Second},
		{50 * time.Second, 1000, 0}, {51 * time.Second, 990, 0}, {60 * time.Second, 900, 90 * time.Second},
	} {
		if got := p.Remaining(start.Add(c.after), c.left); got != c.want {
			t.Errorf("after %s with %d left: %s, want %s", c.after, c.left, got, c.want)
		}
	}
}
