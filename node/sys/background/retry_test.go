package background_test

import (
	"math"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

func TestRetryDelay(t *testing.T) {
	for failures, seconds := range map[int]time.Duration{-1: 1, 0: 1, 1: 1, 2: 2, 3: 4, 6: 32, 7: 60, math.MaxInt: 60} {
		if got := background.RetryDelay(failures, time.Second, time.Minute); got != seconds*time.Second {
			t.Errorf("after %d failures: got %v, want %d seconds", failures, got, seconds)
		}
	}
}
