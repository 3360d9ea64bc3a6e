package worker

import (
	"context"
	"sync"
)

// keyedMutex is a set of locks by name. A caller that had to wait should check whether its work is still needed.
type keyedMutex struct {
	mu   sync.Mutex
	done map[string]chan struct{}
}

func newKeyedMutex() *keyedMutex { return &keyedMutex{done: map[string]chan struct{}{}} }

// lock acquires the lock for name, or fails when ctx is done. Calling end releases it.
func (f *keyedMutex) lock(ctx context.Context, name string) (end func(), err error) {
	for {
		f.mu.Lock()
		before, busy := f.done[name]
		if !busy {
			mine := make(chan struct{})
			f.done[name] = mine
			f.mu.Unlock()
			return func() {
				f.mu.Lock()
				delete(f.done, name)
				f.mu.Unlock()
				close(mine)
			}, nil
		}
		f.mu.Unlock()
		select {
		case <-before:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}
