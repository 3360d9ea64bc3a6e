// Package readcheck lets concurrent requests share the check that a node has applied every acknowledged change.
//
// A request only ever relies on a check that started after the request arrived. Timeouts decide when to give up, and
// never that a node is current.
package readcheck

import (
	"context"
	"sync"
	"time"
)

// Config holds the check and its timing.
type Config struct {
	// Check returns nil once the node has applied every change that was acknowledged before the call.
	Check func(context.Context) error
	// Changed is called when the node falls behind, with the cause, and with nil when it has caught up.
	Changed func(cause error)

	Timeout    time.Duration // of one check
	RetryDelay time.Duration // after a failed check
	IdlePeriod time.Duration // between checks that no request waits for
}

// Checker runs one check at a time, and collects the requests for the next. It is safe for concurrent use.
type Checker struct {
	cfg  Config
	wake chan struct{}

	mu       sync.Mutex
	pending  *round // the next check; nil if no request waits for it
	isBehind bool   // the last check failed
}

// round is one check and the requests that wait for it.
type round struct {
	done chan struct{}
	err  error // valid once done is closed
}

// New returns a Checker, which checks nothing until Run is called.
func New(cfg Config) *Checker { return &Checker{cfg: cfg, wake: make(chan struct{}, 1)} }

// HasFailed reports whether the last check failed.
func (c *Checker) HasFailed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isBehind
}

// CatchUp reports whether the node has applied every change that was acknowledged before the call. It waits for the
// next check, unless the last one failed.
func (c *Checker) CatchUp(ctx context.Context) bool { return !c.HasFailed() && c.Await(ctx) == nil }

// Await returns the result of the next check, or an error as soon as the running check fails.
func (c *Checker) Await(ctx context.Context) error {
	c.mu.Lock()
	if c.pending == nil {
		c.pending = &round{done: make(chan struct{})}
		select {
		case c.wake <- struct{}{}:
		default:
		}
	}
	r := c.pending
	c.mu.Unlock()
	select {
	case <-r.done:
		return r.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Run performs checks until ctx is done.
func (c *Checker) Run(ctx context.Context) {
	for ctx.Err() == nil {
		delay := c.cfg.IdlePeriod
		if c.check(ctx) != nil {
			delay = c.cfg.RetryDelay
		}
		select {
		case <-ctx.Done():
		case <-c.wake:
		case <-time.After(delay):
		}
	}
}

// check performs one check for the pending requests. It releases them at the timeout, even if Config.Check is still
// blocked, for example by a disk that hangs.
func (c *Checker) check(ctx context.Context) error {
	c.mu.Lock()
	r := c.pending
	c.pending = nil
	select {
	case <-c.wake: // sent for r
	default:
	}
	c.mu.Unlock()

	limited, cancel := context.WithTimeout(ctx, c.cfg.Timeout)
	defer cancel()
	expired := make(chan struct{})
	stop := context.AfterFunc(limited, func() {
		defer close(expired)
		c.finish(r, context.Cause(limited))
	})
	err := c.cfg.Check(limited)
	if !stop() {
		<-expired
		r = nil
	}
	c.finish(r, err)
	return err
}

// finish passes the result of a check to the requests in r, which may be nil. A failure also releases those that wait
// for the next check.
func (c *Checker) finish(r *round, err error) {
	c.mu.Lock()
	wasBehind, released := c.isBehind, []*round{r}
	if c.isBehind = err != nil; err != nil {
		released, c.pending = append(released, c.pending), nil
	}
	c.mu.Unlock()
	for _, r := range released {
		if r != nil {
			r.err = err
			close(r.done)
		}
	}
	if wasBehind != (err != nil) {
		c.cfg.Changed(err)
	}
}
