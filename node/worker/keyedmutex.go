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

// lock acquires the lock for name, or fails when ctx is done. Calling unlock releases it.
func (f *keyedMutex) lock(ctx context.Context, name string) (unlock func(), err error) {
	for {
		f.mu.Lock()
		held, busy := f.done[name]
		if !busy {
			released := make(chan struct{})
			f.done[name] = released
			f.mu.Unlock()
			return func() {
				f.mu.Lock()
				delete(f.done, name)
				f.mu.Unlock()
				close(released)
			}, nil
		}
		f.mu.Unlock()
		select {
		case <-held:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}
