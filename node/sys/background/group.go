// Package background manages the goroutines of one component of a node. They are cancelled together, and closing
// the component waits for them.
package background

import (
	"context"
	"sync"
	"time"
)

// Group is a set of goroutines that are stopped together. The zero value is not usable; use New.
type Group struct {
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

// New returns an empty Group.
func New() *Group {
	g := &Group{}
	g.ctx, g.cancel = context.WithCancel(context.Background())
	return g
}

// Go runs fn in a new goroutine. fn must return promptly once its context is cancelled.
func (g *Group) Go(fn func(context.Context)) {
	g.wg.Go(func() { fn(g.ctx) })
}

// Every runs fn in a goroutine, immediately and then again one period after each return, until the group is
// stopped.
func (g *Group) Every(period time.Duration, fn func(context.Context)) {
	g.Go(func(ctx context.Context) {
		for {
			fn(ctx)
			if !Sleep(ctx, period) {
				return
			}
		}
	})
}

// Retry runs fn in a goroutine until it succeeds or the group is stopped. After each failure it calls onError and
// waits one second.
func (g *Group) Retry(fn func(context.Context) error, onError func(error)) {
	g.Go(func(ctx context.Context) {
		for {
			err := fn(ctx)
			if err == nil || ctx.Err() != nil {
				return
			}
			onError(err)
			if !Sleep(ctx, time.Second) {
				return
			}
		}
	})
}

// Stop cancels all goroutines and waits for them to return.
func (g *Group) Stop() {
	g.cancel()
	g.wg.Wait()
}

// Sleep sleeps for d and returns true, or returns false as soon as ctx is cancelled.
func Sleep(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}
