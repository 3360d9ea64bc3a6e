package review

import (
	"context"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// listCache caches a document list that is expensive to build and requested often. Only one caller rebuilds it at
// a time; callers that accept a stale list do not wait for the rebuild.
type listCache struct {
	mu    sync.Mutex // never held while blocking
	all   []doc.Summary
	begun time.Time     // when the build of all began; zero: a rebuild is needed
	at    uint64        // applied log sequence number at that time
	busy  chan struct{} // closed when the rebuild ends; nil: no rebuild is running
	since []listPatch   // patches made since the rebuild began
}

// listPatch updates a cached list for a change to one document. It returns false if it cannot.
type listPatch func([]doc.Summary) ([]doc.Summary, bool)

// get returns the list, rebuilding it with find if it is older than age. applied returns the applied log sequence
// number, and the list stays valid while that is unchanged. If applied is nil, only age counts.
func (l *listCache) get(ctx context.Context, age time.Duration, applied func() uint64, find func(context.Context) ([]doc.Summary, error)) ([]doc.Summary, error) {
	asked := time.Now()
	for {
		var at uint64
		if applied != nil {
			at = applied()
		}
		l.mu.Lock()
		all, busy := l.all, l.busy
		// A list whose build began after this call is fresh, whatever has happened since.
		fresh := asked.Sub(l.begun) < age || applied != nil && at == l.at
		if !l.begun.IsZero() && (fresh || busy != nil && age > 0) {
			l.mu.Unlock()
			return all, nil
		}
		if busy == nil {
			l.busy, l.since = make(chan struct{}), nil
			l.mu.Unlock()
			return l.rebuild(ctx, at, find)
		}
		l.mu.Unlock()
		select {
		case <-busy:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// rebuild builds the list with find and applies the patches made in the meantime. The caller must have set l.busy.
func (l *listCache) rebuild(ctx context.Context, at uint64, find func(context.Context) ([]doc.Summary, error)) ([]doc.Summary, error) {
	begun := time.Now()
	all, err := find(ctx)
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, amend := range l.since {
		if next, ok := amend(all); ok {
			all = next
		}
	}
	if err == nil {
		l.all, l.begun, l.at = all, begun, at
	}
	close(l.busy)
	l.busy = nil
	return all, err
}

// patch applies how to the cached list. If that fails, the list is rebuilt on the next request.
func (l *listCache) patch(how listPatch) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.busy != nil {
		l.since = append(l.since, how)
	}
	if next, ok := how(l.all); ok {
		l.all = next
	} else {
		l.begun = time.Time{}
	}
}
