package queue

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// On a busy machine, a call of several requests may always take longer than the first attempt's limit.
func TestRetry_FinishesASlowCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		q := &Queue{cfg: Config{Timeout: defaultWait}}
		err := q.retry(ctx, func(ctx context.Context) error {
			background.Sleep(ctx, 4500*time.Millisecond)
			return ctx.Err()
		})
		if err != nil {
			t.Error(err)
		}
	})
}
