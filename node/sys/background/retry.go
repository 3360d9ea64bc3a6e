package background

import (
	"time"

	"github.com/cenkalti/backoff/v7"
)

// RetryDelay returns the delay after the given number of failures, for a caller that stores that number. The delay is
// first after at most one failure, and doubles with each further failure up to limit.
func RetryDelay(failures int, first, limit time.Duration) time.Duration {
	delays := backoff.ExponentialBackOff{InitialInterval: first, MaxInterval: limit, Multiplier: 2}
	delay := delays.NextBackOff()
	for ; failures > 1 && delay < limit; failures-- {
		delay = delays.NextBackOff()
	}
	return delay
}
