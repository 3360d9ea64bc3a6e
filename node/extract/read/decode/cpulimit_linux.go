package decode

import (
	"time"

	"golang.org/x/sys/unix"
)

// threadTime returns a function that reports the CPU time used by the calling thread since this call. The function
// may be called from any thread.
func threadTime() func() time.Duration {
	const perThread, scheduled = 4, 2 // bits of the kernel's per-thread clock ID
	clock := int32(^unix.Gettid()<<3 | perThread | scheduled)
	now := func() time.Duration {
		var t unix.Timespec
		if unix.ClockGettime(clock, &t) != nil {
			return 0 // the wall-clock limit still applies
		}
		return time.Duration(t.Nano())
	}
	start := now()
	return func() time.Duration { return now() - start }
}
