package record

import (
	"context"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// watchers fans out document changes to subscribers: the API's event stream and callers that wait for one
// document. Revisions come from the log, which every node follows, so a subscriber on any node sees them.
type watchers struct {
	mu    sync.Mutex
	subs  map[*subscriber]struct{}
	ended context.Context
	end   context.CancelFunc
	wg    sync.WaitGroup
	parts map[doc.ID]partProgress
}

// subscriber is one subscription. Pending events of the same document are coalesced, so a slow subscriber may miss
// intermediate revisions but never the latest.
type subscriber struct {
	// the only document of interest; empty: all documents
	only       doc.ID
	applyScope func(*doc.Event) bool // applies the access scope to an event; nil: unlimited
	wake       chan struct{}
	pending    []doc.Event
}

// maxPending is the number of pending events from which a subscriber's new progress events are dropped.
const maxPending = 512

func newWatchers() *watchers {
	w := &watchers{subs: map[*subscriber]struct{}{}, parts: map[doc.ID]partProgress{}}
	w.ended, w.end = context.WithCancel(context.Background())
	return w
}

// stop ends all subscriptions and waits for them.
func (w *watchers) stop() {
	w.end()
	w.wg.Wait()
}

// publish queues e for every matching subscriber. It never blocks.
func (w *watchers) publish(e doc.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.recordPart(e)
	for s := range w.subs {
		if s.only != "" && s.only != e.ID {
			continue
		}
		s.enqueue(e)
		select {
		case s.wake <- struct{}{}:
		default:
		}
	}
}

// enqueue adds e to the pending events, replacing a pending event of the same document.
func (s *subscriber) enqueue(e doc.Event) {
	for i := range s.pending {
		if s.pending[i].ID != e.ID {
			continue
		}
		if e.Stage != "" && s.pending[i].Stage == "" {
			return // progress never replaces a revision
		}
		s.pending[i] = e
		return
	}
	if len(s.pending) >= maxPending && e.Stage != "" {
		return
	}
	s.pending = append(s.pending, e)
}

// subscribe returns a channel of the events of the document id, or of all documents if id is empty. If applyScope
// is not nil, it may modify each event, and drops it by returning false. The channel is closed when ctx is done.
func (w *watchers) subscribe(ctx context.Context, id doc.ID, applyScope func(*doc.Event) bool) <-chan doc.Event {
	s := &subscriber{only: id, applyScope: applyScope, wake: make(chan struct{}, 1)}
	out := make(chan doc.Event)
	w.mu.Lock()
	w.subs[s] = struct{}{}
	w.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	ended := context.AfterFunc(w.ended, cancel)
	w.wg.Go(func() {
		defer close(out)
		defer func() {
			ended()
			cancel()
			w.mu.Lock()
			delete(w.subs, s)
			w.mu.Unlock()
		}()
		for w.flushPending(ctx, s, out) {
			select {
			case <-ctx.Done():
				return
			case <-s.wake:
			}
		}
	})
	return out
}

// flushPending sends a subscriber's pending events to out. It returns false if ctx is done first.
func (w *watchers) flushPending(ctx context.Context, s *subscriber, out chan<- doc.Event) bool {
	for {
		w.mu.Lock()
		if len(s.pending) == 0 {
			w.mu.Unlock()
			return true
		}
		e := s.pending[0]
		s.pending = s.pending[1:]
		w.mu.Unlock()
		if s.applyScope != nil && !s.applyScope(&e) {
			continue
		}
		select {
		case out <- e:
		case <-ctx.Done():
			return false
		}
	}
}

// Subscribe returns a channel of the changes of one document, or of all documents if id is empty. The channel is
// closed when ctx is done. A slow receiver may miss progress events and intermediate revisions, but never a
// document's latest revision.
func (l *Log) Subscribe(ctx context.Context, id doc.ID) (<-chan doc.Event, error) {
	var applyScope func(*doc.Event) bool
	if accessscope.FromContext(ctx).IsRestricted() {
		applyScope = func(e *doc.Event) bool {
			r, err := l.Get(ctx, e.ID)
			e.Name = r.Name // which may be masked
			return err == nil
		}
	}
	return l.watchers.subscribe(ctx, id, applyScope), nil
}

// WaitProcessed waits until a document's processing has ended and returns its record. If ctx is done first, it returns
// the current record.
func (l *Log) WaitProcessed(ctx context.Context, id doc.ID) (doc.Record, error) {
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := l.watchers.subscribe(inner, id, nil) // subscribe first, so that no change is missed
	for {
		r, err := l.Get(ctx, id)
		if err == nil && r.IsProcessed() {
			return r, nil
		}
		if _, lookupErr := l.getUnscoped(id); err != nil && lookupErr == nil { // it exists, from another sender, but is outside the caller's access scope
			return r, err
		}
		if _, open := <-changes; !open {
			return r, err
		}
	}
}
