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

// get returns the cached list, and calls build to rebuild the list if it is stale. The list is fresh if it is
// younger than maxAge. It is also fresh if the document log has not advanced since the list was built. applied
// returns the last log sequence number that this node has applied; if applied is nil, only maxAge counts.
func (l *listCache) get(ctx context.Context, maxAge time.Duration, applied func() uint64, build func(context.Context) ([]doc.Summary, error)) ([]doc.Summary, error) {
	calledAt := time.Now()
	for {
		var seq uint64
		if applied != nil {
			seq = applied()
		}
		l.mu.Lock()
		all, busy := l.all, l.busy
		// A list whose build began after this call is fresh, whatever has happened since.
		fresh := calledAt.Sub(l.begun) < maxAge || applied != nil && seq == l.at
		if !l.begun.IsZero() && (fresh || busy != nil && maxAge > 0) {
			l.mu.Unlock()
			return all, nil
		}
		if busy == nil {
			l.busy, l.since = make(chan struct{}), nil
			l.mu.Unlock()
			return l.rebuild(ctx, seq, build)
		}
		l.mu.Unlock()
		select {
		case <-busy:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// rebuild builds the list with build, applies the patches made in the meantime and caches the result as of the log
// sequence number seq. The caller must have set l.busy.
func (l *listCache) rebuild(ctx context.Context, seq uint64, build func(context.Context) ([]doc.Summary, error)) ([]doc.Summary, error) {
	begun := time.Now()
	all, err := build(ctx)
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, patch := range l.since {
		if next, ok := patch(all); ok {
			all = next
		}
	}
	if err == nil {
		l.all, l.begun, l.at = all, begun, seq
	}
	close(l.busy)
	l.busy = nil
	return all, err
}

// patch applies update to the cached list. If that fails, the list is rebuilt on the next request.
func (l *listCache) patch(update listPatch) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.busy != nil {
		l.since = append(l.since, update)
	}
	if next, ok := update(l.all); ok {
		l.all = next
	} else {
		l.begun = time.Time{}
	}
}
