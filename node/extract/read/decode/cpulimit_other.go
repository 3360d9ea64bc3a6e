//go:build !linux

package decode

import "time"

// threadTime returns a function that reports elapsed wall-clock time, for platforms without per-thread CPU clocks.
func threadTime() func() time.Duration {
	start := time.Now()
	return func() time.Duration { return time.Since(start) }
}
