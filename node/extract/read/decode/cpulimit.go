package decode

import (
	"context"
	"runtime"
	"sync"
	"time"
)

// wallClockFactor is the wall-clock limit as a multiple of the CPU time limit. It is generous so that a busy node,
// on which every page is slow, does not reject pages.
const wallClockFactor = 10

// cpuLimitError is the cancellation cause when a cpuBudget is exhausted.
type cpuLimitError struct{}

func (cpuLimitError) Error() string { return "CPU time limit exceeded" }

// Reason classifies the error in the same way as engine errors.
func (cpuLimitError) Reason() string { return "timeout" }

// cpuBudget limits the CPU time of one goroutine.
type cpuBudget struct {
	limit  time.Duration
	began  time.Time
	spent  func() time.Duration // CPU time used so far
	cancel context.CancelCauseFunc

	mu    sync.Mutex
	timer *time.Timer
	over  bool
}

// withCPULimit returns a context that is cancelled when the calling goroutine has used limit of CPU time, or after
// wallClockFactor times limit of wall-clock time. The same goroutine must call stop on the returned budget.
func withCPULimit(ctx context.Context, limit time.Duration) (context.Context, *cpuBudget) {
	runtime.LockOSThread() // CPU time is measured per thread
	b := &cpuBudget{limit: limit, began: time.Now(), spent: threadTime()}
	ctx, b.cancel = context.WithCancelCause(ctx)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.timer = time.AfterFunc(limit, b.checkLimit)
	return ctx, b
}

// checkLimit cancels the context if the budget is exhausted, and otherwise schedules the next check.
func (b *cpuBudget) checkLimit() {
	b.mu.Lock()
	defer b.mu.Unlock()
	left := min(b.limit-b.spent(), wallClockFactor*b.limit-time.Since(b.began))
	switch {
	case b.over:
	case left <= 0:
		b.cancel(cpuLimitError{})
	default:
		b.timer.Reset(max(left, time.Millisecond))
	}
}

// stop cancels the context, unlocks the thread and returns the CPU time used.
func (b *cpuBudget) stop() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.over = true
	b.timer.Stop()
	b.cancel(context.Canceled)
	defer runtime.UnlockOSThread()
	return b.spent()
}
