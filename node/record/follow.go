package record

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/queue"
)

// follow keeps the index at the end of the log until ctx ends. A log that turns
// out to be cut is repaired from the archive and followed again. Jobs given to
// indexPaused run while nobody writes to the index.
func (l *Log) follow(ctx context.Context, q *queue.Queue) {
	for ctx.Err() == nil {
		inner, cancel := context.WithCancel(ctx)
		done := make(chan error, 1)
		go func() { done <- q.FollowBatches(inner, l.index().Applied()+1, l.apply) }()
		select {
		case err := <-done:
			cancel()
			l.followEnded(ctx, q, err)
		case <-l.cfg.Cache.Damage(): // found by a reader: the log may be quiet for long
			cancel()
			<-done
			l.followEnded(ctx, q, cache.ErrDamaged)
		case job := <-l.indexPaused:
			cancel()
			<-done
			job()
		}
	}
}

// followEnded decides how to go on after following ended by itself.
func (l *Log) followEnded(ctx context.Context, q *queue.Queue, err error) {
	if ctx.Err() != nil || err == nil {
		return
	}
	l.cfg.Report(PartIndex, Down, err.Error())
	if errors.Is(err, queue.ErrCut) {
		if !l.staysCut(ctx, q) {
			l.reportIndex()
			return
		}
		l.log.Warn("the log lost its end; repairing it from the archive")
		_, err = l.repair(ctx, q, nil)
	}
	if errors.Is(err, cache.ErrDamaged) {
		l.log.Warn("the index file is damaged; rebuilding it from the log", "error", err)
		err = l.resetIndex(ctx, q)
	}
	if err == nil {
		l.reportIndex()
		return
	}
	l.log.Error("the index cannot follow the log; retrying in a second", "error", err)
	if background.Pause(ctx, time.Second) {
		l.reportIndex()
	}
}

// resetIndex empties the index, to be rebuilt from the log.
func (l *Log) resetIndex(ctx context.Context, q *queue.Queue) error {
	_, last, err := q.Bounds(ctx)
	if err != nil {
		return fmt.Errorf("rebuild the index: %w", err)
	}
	l.completeAt.Store(last)
	return l.index().Reset()
}

// unknown is where an index that was lost is complete, before the log is up and tells.
const unknown = math.MaxUint64

// expect has an index that was lost be complete where the log ends now.
func (l *Log) expect(ctx context.Context, q *queue.Queue) error {
	if l.completeAt.Load() != unknown {
		return nil
	}
	first, last, err := q.Bounds(ctx)
	if err != nil {
		return fmt.Errorf("see where the log ends: %w", err)
	}
	if first > last {
		last = 0 // it is empty, though it may go on behind an older one
	}
	l.completeAt.Store(last)
	return nil
}

// complete says whether the index knows all that it knew before it was reset.
// Until then, nobody may be told that a document is not there.
func (l *Log) complete() bool { return l.index().Applied() >= l.completeAt.Load() }

// reportIndex reports the index as following the log.
func (l *Log) reportIndex() {
	if l.complete() {
		l.cfg.Report(PartIndex, Works, "")
		return
	}
	done := l.index().Applied() * 100 / l.completeAt.Load()
	l.cfg.Report(PartIndex, Starting, fmt.Sprintf("rebuilding from the log, %d %% done", done))
}

// cutFor is how long a log with several copies must look cut to be taken for it: a
// copy that takes the lead may need a moment until it shows all that it has.
const cutFor = 10 * time.Second

// staysCut says whether the log ends before what the index has seen, and goes on
// to do so.
func (l *Log) staysCut(ctx context.Context, q *queue.Queue) bool {
	if l.cfg.Members.Alone() {
		return true
	}
	for end := time.Now().Add(cutFor); time.Now().Before(end); {
		if _, last, err := q.Bounds(ctx); err == nil && last >= l.index().Applied() {
			return false
		}
		if !background.Pause(ctx, time.Second) {
			return false
		}
	}
	return true
}

// withIndexPaused runs fn while nobody writes to the index, and waits for it.
func (l *Log) withIndexPaused(ctx context.Context, fn func() error) error {
	done := make(chan error, 1)
	select {
	case l.indexPaused <- func() { done <- fn() }:
		return <-done
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// apply takes revisions into the index, all at once, and tells those who follow documents.
func (l *Log) apply(revs []Revision) error {
	before, next := l.before(revs), l.index().Applied()+1
	changes := make([]cache.Change, 0, len(revs))
	for i, r := range revs {
		if l.cfg.Applying != nil && r.Record.Revision >= before[i].Revision {
			l.cfg.Applying(r.Record)
		}
		if r.Seq != next {
			l.suspect() // what is missing was erased, or lost by the copies that were asked
		}
		next = r.Seq + 1
		changes = append(changes, cache.Change{Seq: r.Seq, Record: r.Record})
	}
	was := l.complete()
	if err := l.index().ApplyAll(changes); err != nil {
		return err
	}
	if !was {
		l.reportIndex()
	}
	for i, r := range revs {
		for _, f := range l.feeds {
			if !l.complete() || !f.recent.expect(r.Record.ID, time.Now()) {
				f.doubt.Store(true) // too many to look at one by one
			}
		}
		l.tell(before[i], r.Record)
	}
	return nil
}

// before gives what the index knows of each document before a revision is taken in.
func (l *Log) before(revs []Revision) []doc.Record {
	out, known := make([]doc.Record, len(revs)), map[doc.ID]doc.Record{}
	for i, r := range revs {
		now, ok := known[r.Record.ID]
		if !ok {
			now, _ = l.index().Get(r.Record.ID)
		}
		out[i] = now
		if r.Record.Revision > now.Revision {
			now = r.Record
		}
		known[r.Record.ID] = now
	}
	return out
}

// tell tells those who follow documents on this member of a revision in the index.
func (l *Log) tell(before, r doc.Record) {
	l.cfg.Listener.Changed(before, r)
	l.waiting.hear(r, time.Now())
	l.accepted.Delete(r.ID)
	l.watchers.publish(doc.Event{ID: r.ID, Revision: r.Revision, State: r.State, Name: r.Name, At: r.UpdatedAt})
}

// relayEvents hands progress from all members to those who watch on this one.
func (l *Log) relayEvents(ctx context.Context, q *queue.Queue) {
	events, cancel, err := q.SubscribeEvents(256)
	if err != nil {
		l.log.Warn("cannot show the progress of reading", "error", err)
		return
	}
	defer cancel()
	for {
		select {
		case <-ctx.Done():
			return
		case e, ok := <-events:
			if !ok {
				return
			}
			l.watchers.publish(e)
		}
	}
}
