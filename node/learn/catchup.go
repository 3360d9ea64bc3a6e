package learn

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// A catch-up brings the teachers, verdicts and memory of all types up to date with the documents that have changed.
// One goroutine runs them, and documents are processed only when none is due.

const (
	indexPoll    = 100 * time.Millisecond // while the index is rebuilt
	catchUpPause = 2 * time.Second        // after a failure
)

// changes is what has changed since a catch-up began.
type changes struct {
	documents map[doc.ID]bool
	all       bool          // any document may have changed
	done      chan struct{} // closed once the changes are learned; nil if there are none
}

// Progress describes how far a node's layouts are up to date.
type Progress struct {
	// Behind means that catching up may take a while, so the node should leave documents to other nodes.
	Behind bool
	// Done and Total count the documents of a long catch-up. Total grows as further types are reached.
	Done, Total int
	// StoreError is why the words of a document cannot be loaded at present, or "".
	StoreError string
	// Unreadable is the number of teachers that are left out because their words cannot be loaded.
	Unreadable int
}

// IsBehind returns Progress().Behind, and is cheaper.
func (l *Learner) IsBehind() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.behind
}

// Progress returns how far this node's layouts are up to date.
func (l *Learner) Progress() Progress {
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.progress
	p.Behind = l.behind
	if !p.Behind {
		p.Unreadable = len(l.unreadableTeachers())
	}
	return p
}

// reportProgress marks the Learner as behind until the end of the catch-up, and applies update to its progress.
func (l *Learner) reportProgress(update func(*Progress)) {
	l.mu.Lock()
	l.behind = true
	update(&l.progress)
	l.mu.Unlock()
	l.cfg.Changed()
}

// WaitCurrent waits until all revisions that were visible on this node before the call are learned. It returns
// Unavailable if ctx ends first.
func (l *Learner) WaitCurrent(ctx context.Context) error {
	if l.cfg.WaitNotified != nil {
		l.cfg.WaitNotified()
	}
	l.mu.Lock()
	done := l.pending.done
	if done == nil {
		done = l.running
	}
	l.mu.Unlock()
	if done == nil {
		return nil
	}
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return doc.Errorf(doc.Unavailable, "this node is still relearning its layouts: try again later")
	}
}

// noteChange schedules a catch-up for one document.
func (l *Learner) noteChange(id doc.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.markChanged(id)
}

// markChanged is noteChange for a caller that holds mu.
func (l *Learner) markChanged(id doc.ID) {
	l.requestCatchUp()
	l.pending.documents[id] = true
}

// markAllChanged schedules a catch-up for all documents. The caller holds mu.
func (l *Learner) markAllChanged() {
	l.requestCatchUp()
	l.pending.all = true
}

// requestCatchUp makes a catch-up due. The caller holds mu.
func (l *Learner) requestCatchUp() {
	if l.pending.done == nil {
		l.pending = changes{documents: map[doc.ID]bool{}, done: make(chan struct{})}
	}
	notify(l.changed)
}

// followSettings schedules a catch-up whenever a layout is forgotten or a type is changed on any node, until ctx ends.
func (l *Learner) followSettings(ctx context.Context, forgotten, types <-chan struct{}) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-forgotten:
			l.markAllStale()
		case <-types:
			l.mu.Lock()
			l.markAllChanged()
			l.mu.Unlock()
		}
	}
}

// followChanges runs a catch-up whenever one is due, until ctx ends.
func (l *Learner) followChanges(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-l.changed:
			l.catchUp(ctx)
		}
	}
}

// catchUp learns the pending changes. It retries until it succeeds or ctx ends.
func (l *Learner) catchUp(ctx context.Context) {
	l.mu.Lock()
	taken := l.pending
	l.pending, l.running = changes{}, taken.done
	l.mu.Unlock()
	if taken.done == nil {
		return
	}
	for err := l.learnChanges(ctx, taken); err != nil; err = l.learnChanges(ctx, taken) {
		pause := indexPoll
		if ctx.Err() == nil && !errors.Is(err, errIndexIncomplete) {
			l.log.Warn("cannot compare what was learned with the reviews; retrying", "error", err)
			pause = catchUpPause
		}
		l.reportProgress(func(p *Progress) { *p = Progress{} })
		if taken.all = true; !background.Sleep(ctx, pause) {
			return
		}
	}
	l.mu.Lock()
	l.running, l.progress, l.behind = nil, Progress{}, l.behind && l.pending.all
	l.mu.Unlock()
	l.cfg.Changed()
	close(taken.done)
	l.wakeUp()
}

var errIndexIncomplete = errors.New("the index is being rebuilt")

// learnChanges makes one attempt at a catch-up.
func (l *Learner) learnChanges(ctx context.Context, c changes) error {
	if !l.cfg.Documents.IsComplete() {
		return errIndexIncomplete
	}
	types := typeCache{documents: l.cfg.Documents, known: map[string]cachedType{}}
	if err := l.updateTeachers(ctx, c, types); err != nil {
		return err
	}
	for _, name := range l.names() {
		if err := l.relearn(ctx, name, types); err != nil {
			return fmt.Errorf("learn the layouts of type %s: %w", name, err)
		}
	}
	if err := l.learnPlaces(ctx, c, types); err != nil {
		return fmt.Errorf("learn the places of fields: %w", err)
	}
	l.recountReviews()
	if c.all {
		l.scheduleWords(nil, true)
	} else {
		l.scheduleWords(slices.Collect(maps.Keys(c.documents)), false)
	}
	return nil
}
