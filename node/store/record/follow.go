package record

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/store/wipe"
	"github.com/recto-edge/recto/node/sys/background"
)

// followLog keeps this node's index up to date with the document log until ctx is done. If the log turns out to be
// truncated, followLog repairs it from the archive and continues. It also runs the functions sent on
// l.indexPaused, and writes nothing to the index while one runs.
func (l *Log) followLog(ctx context.Context, q *queue.Queue) {
	for ctx.Err() == nil {
		inner, cancel := context.WithCancel(ctx)
		done := make(chan error, 1)
		go func() { done <- q.FollowBatches(inner, l.index().Applied()+1, l.applyToIndex) }()
		select {
		case err := <-done:
			cancel()
			l.handleFollowError(ctx, q, err)
		case <-l.cfg.Cache.Damage(): // detected by a query; the log may be idle for a long time
			cancel()
			<-done
			l.handleFollowError(ctx, q, cache.ErrDamaged)
		case job := <-l.indexPaused:
			cancel()
			<-done
			job()
		}
	}
}

// handleFollowError recovers after following the log failed with err: it repairs a truncated log, rebuilds a
// damaged index, or waits a second before the retry.
func (l *Log) handleFollowError(ctx context.Context, q *queue.Queue, err error) {
	if ctx.Err() != nil || err == nil {
		return
	}
	l.cfg.Report(PartIndex, Down, err.Error())
	if errors.Is(err, queue.ErrCut) {
		if !l.confirmTruncated(ctx, q) {
			l.reportIndex()
			return
		}
		l.log.Warn("log is truncated; repairing from the archive")
		_, err = l.repairFromArchive(ctx, q, nil)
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
	if background.Sleep(ctx, time.Second) {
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
	l.indexResets.Add(1)
	defer l.indexResets.Add(1) // for a reader that begins between the two
	return l.index().Reset()
}

// logEndUnknown is the value of completeAt for a lost index until the log is up and its end is known.
const logEndUnknown = math.MaxUint64

// setRebuildTarget records how far a lost index must be rebuilt before it counts as complete. The target is the
// current end of the log, and is stored in l.completeAt. It does nothing if the target is already known.
func (l *Log) setRebuildTarget(ctx context.Context, q *queue.Queue) error {
	if l.completeAt.Load() != logEndUnknown {
		return nil
	}
	first, last, err := q.Bounds(ctx)
	if err != nil {
		return fmt.Errorf("read log bounds: %w", err)
	}
	if first > last {
		last = 0 // the log is empty, though its numbering may continue an older log's
	}
	l.completeAt.Store(last)
	return nil
}

// indexComplete reports whether the index has caught up since it was last reset. Until then, no document may be
// reported as not found.
func (l *Log) indexComplete() bool { return l.index().Applied() >= l.completeAt.Load() }

// reportIndex reports the index as ready, or the progress of its rebuild.
func (l *Log) reportIndex() {
	if l.indexComplete() {
		l.cfg.Report(PartIndex, Works, "")
		return
	}
	done := l.index().Applied() * 100 / l.completeAt.Load()
	l.cfg.Report(PartIndex, Starting, fmt.Sprintf("rebuilding from the log, %d %% done", done))
}

// truncationGrace is how long a replicated log must appear truncated before it is treated as such. A new leader
// may need a moment to expose all its messages.
const truncationGrace = 10 * time.Second

// confirmTruncated double-checks a suspicion that the document log has lost its newest messages. It returns true
// if the log's end stays behind the index's position for the whole of truncationGrace. On a single node it returns
// true at once.
func (l *Log) confirmTruncated(ctx context.Context, q *queue.Queue) bool {
	if l.cfg.Members.IsSingleNode() {
		return true
	}
	for end := time.Now().Add(truncationGrace); time.Now().Before(end); {
		if _, last, err := q.Bounds(ctx); err == nil && last >= l.index().Applied() {
			return false
		}
		if !background.Sleep(ctx, time.Second) {
			return false
		}
	}
	return true
}

// withIndexPaused runs fn while the index has no writer, and returns fn's result.
func (l *Log) withIndexPaused(ctx context.Context, fn func() error) error {
	done := make(chan error, 1)
	select {
	case l.indexPaused <- func() { done <- fn() }:
		return <-done
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// applyToIndex writes revs to the index in one batch and notifies listeners.
func (l *Log) applyToIndex(revs []Revision) error {
	l.applying.Lock()
	defer l.applying.Unlock()
	heads, next := l.previousHeads(revs), l.index().Applied()+1
	changes := make([]index.Change, 0, len(revs))
	var expired []doc.ID
	for i, r := range revs {
		if r.Record.Revision >= heads[i].Revision {
			if err := l.announce(r.Record); err != nil {
				return err
			}
		}
		if wipe.IsExpired(r.Record) && heads[i].ID != "" { // a rebuilt index finds most tombstones alone
			expired = append(expired, r.Record.ID)
		}
		if r.Seq != next {
			l.scheduleFullComparison() // the missing messages were erased, or lost by the replicas queried
		}
		next = r.Seq + 1
		changes = append(changes, index.Change{Seq: r.Seq, Record: r.Record})
	}
	if err := l.noteExpired(expired...); err != nil {
		return err
	}
	if err := l.saveChecksums(revs); err != nil {
		l.log.Warn("the change feed may not notice a rollback of the data folder", "error", err)
	}
	wasComplete := l.indexComplete()
	before, err := l.index().Replace(changes)
	if err != nil {
		return err
	}
	if !wasComplete {
		l.reportIndex()
	}
	for i, r := range revs {
		for _, f := range l.feeds {
			if !l.indexComplete() || !f.recent.add(r.Record.ID, time.Now()) {
				f.needsComparison.Store(true) // too many to verify individually
			}
		}
		l.notifyChange(before[i], r.Record)
	}
	return nil
}

// announce does what must precede the indexing of the revision r. The caller must hold l.applying.
func (l *Log) announce(r doc.Record) error {
	if l.cfg.Applying != nil {
		l.cfg.Applying(r)
	}
	if r.State == doc.StateErased {
		return l.scheduleRepeatedIntakes(r)
	}
	return nil
}

// amendIndex adds a revision that this node did not receive from the log to the index, unless the index has a later one.
func (l *Log) amendIndex(r doc.Record) error {
	l.applying.Lock()
	defer l.applying.Unlock()
	if head, _ := l.index().Head(r.ID); head.Revision > r.Revision {
		return nil
	}
	if err := l.announce(r); err != nil {
		return err
	}
	return l.index().Amend(r)
}

// previousHeads returns, for each of revs, the document's ID and revision number before that revision is applied.
func (l *Log) previousHeads(revs []Revision) []doc.Record {
	out, known := make([]doc.Record, len(revs)), map[doc.ID]doc.Record{}
	for i, r := range revs {
		current, ok := known[r.Record.ID]
		if !ok {
			current, _ = l.index().Head(r.Record.ID)
		}
		out[i] = current
		if r.Record.Revision > current.Revision {
			current = r.Record
		}
		known[r.Record.ID] = current
	}
	return out
}

// notifyChange notifies this node's listener and watchers of a newly indexed revision.
func (l *Log) notifyChange(before, r doc.Record) {
	l.cfg.Listener.Changed(before, r)
	l.waiting.observe(r, time.Now())
	l.accepted.Delete(r.ID)
	l.watchers.publish(doc.Event{ID: r.ID, Revision: r.Revision, State: r.State, Name: r.Name, At: r.UpdatedAt})
}

// relayEvents forwards progress events from all nodes to the watchers on this node.
func (l *Log) relayEvents(ctx context.Context, q *queue.Queue) {
	events, cancel, err := q.SubscribeEvents(256)
	if err != nil {
		l.log.Warn("cannot subscribe to progress events", "error", err)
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
