package record

import (
	"context"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// watchers are those who are told of changes: the event stream of the API, and
// whoever waits for one document. Revisions come from the log, which every member
// follows, so that a watcher on any member sees them.
type watchers struct {
	mu    sync.Mutex
	subs  map[*subscriber]struct{}
	ended context.Context
	end   context.CancelFunc
	told  sync.WaitGroup
}

// subscriber is one watcher. Revisions of a document replace each other while
// they wait, so that a slow watcher misses steps between but never the last one.
type subscriber struct {
	only    doc.ID
	sees    func(*doc.Event) bool // applies the access scope to an event; nil: unlimited
	wake    chan struct{}
	pending []doc.Event
}

// maxPending bounds what a watcher may be behind; progress is dropped first.
const maxPending = 512

func newWatchers() *watchers {
	w := &watchers{subs: map[*subscriber]struct{}{}}
	w.ended, w.end = context.WithCancel(context.Background())
	return w
}

// stop ends all subscriptions and waits for them.
func (w *watchers) stop() {
	w.end()
	w.told.Wait()
}

// publish never blocks.
func (w *watchers) publish(e doc.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for s := range w.subs {
		if s.only != "" && s.only != e.ID {
			continue
		}
		s.add(e)
		select {
		case s.wake <- struct{}{}:
		default:
		}
	}
}

func (s *subscriber) add(e doc.Event) {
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

// subscribe delivers events of one document, or of all when only is empty, until
// ctx ends; then the channel is closed.
func (w *watchers) subscribe(ctx context.Context, only doc.ID, sees func(*doc.Event) bool) <-chan doc.Event {
	s := &subscriber{only: only, sees: sees, wake: make(chan struct{}, 1)}
	out := make(chan doc.Event)
	w.mu.Lock()
	w.subs[s] = struct{}{}
	w.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	ended := context.AfterFunc(w.ended, cancel)
	w.told.Go(func() {
		defer close(out)
		defer func() {
			ended()
			cancel()
			w.mu.Lock()
			delete(w.subs, s)
			w.mu.Unlock()
		}()
		for w.deliver(ctx, s, out) {
			select {
			case <-ctx.Done():
				return
			case <-s.wake:
			}
		}
	})
	return out
}

// deliver gives a subscriber what waits for it, and says whether ctx is still alive.
func (w *watchers) deliver(ctx context.Context, s *subscriber, out chan<- doc.Event) bool {
	for {
		w.mu.Lock()
		if len(s.pending) == 0 {
			w.mu.Unlock()
			return true
		}
		e := s.pending[0]
		s.pending = s.pending[1:]
		w.mu.Unlock()
		if s.sees != nil && !s.sees(&e) {
			continue
		}
		select {
		case out <- e:
		case <-ctx.Done():
			return false
		}
	}
}

// Subscribe delivers changes of one document, or of all when id is empty, until ctx
// ends; then the channel is closed. Who is too slow misses progress and steps between,
// never the last revision of a document.
func (l *Log) Subscribe(ctx context.Context, id doc.ID) (<-chan doc.Event, error) {
	var sees func(*doc.Event) bool
	if sight.Of(ctx).Limited() {
		sees = func(e *doc.Event) bool {
			r, err := l.Get(ctx, e.ID)
			e.Name = r.Name // which may be masked
			return err == nil
		}
	}
	return l.watchers.subscribe(ctx, id, sees), nil
}

// Settled answers with a document's record as soon as it is settled. When ctx ends
// before, it gives the record as it stands.
func (l *Log) Settled(ctx context.Context, id doc.ID) (doc.Record, error) {
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := l.watchers.subscribe(inner, id, nil) // before looking, so that nothing is missed between
	for {
		r, err := l.Get(ctx, id)
		if err == nil && r.State.Settled() {
			return r, nil
		}
		if _, there := l.get(id); err != nil && there == nil { // it came before, from somebody else, and is not for who asks
			return r, err
		}
		if _, open := <-changes; !open {
			return r, err
		}
	}
}
