package record

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

// The log feeds each node's index and every sink, but a revision can be skipped. A replica that lost revisions
// reports them as erased, so an index rebuilt from it sees no loss, and a consumer's position may be ahead of the
// work done. Revisions are numbered without gaps, so index and sink can be cross-checked: a revision that only one
// of them has was skipped.

const (
	comparePeriod = time.Hour        // when no inconsistency is suspected
	comparePause  = 10 * time.Second // between checks whether a comparison is due
	// idPrefixes lists the characters that IDs begin with. Unless an inconsistency is suspected, one prefix is
	// compared at a time, because a million documents take a minute of disk I/O.
	idPrefixes = "0123456789abcdefghjkmnpqrstvwxyz"
)

// scheduleFullComparison requests that the index soon be compared in full with every sink.
func (l *Log) scheduleFullComparison() {
	for _, f := range l.feeds {
		f.needsComparison.Store(true)
	}
}

// compareLoop compares index and sink until ctx is done: in full when an inconsistency is suspected, and otherwise
// one ID prefix per comparePeriod.
func (f *feed) compareLoop(ctx context.Context) {
	last, failed, parts := time.Now(), false, 0
	for background.Pause(ctx, comparePause) {
		if !f.l.indexComplete() || !f.needsComparison.Load() && time.Since(last) < comparePeriod || !f.shouldCompare(ctx) {
			continue
		}
		part := ""
		if !f.needsComparison.Swap(false) {
			part = idPrefixes[parts%len(idPrefixes):][:1]
			parts++
		}
		if err := f.reconcile(ctx, part); err != nil {
			f.needsComparison.Store(true)
			if !failed && ctx.Err() == nil { // log once: it keeps failing while a node is unreachable
				f.l.log.Warn("cannot compare the index with what was copied; retrying", "to", f.sink.Name(), "error", err)
			}
			failed = true
			continue
		}
		last, failed = time.Now(), false
	}
}

// reconcile finds the documents for which the index is behind the archive or the sink lacks revisions, and repairs
// them. A recent append can look like a difference, so each document is rechecked. Only IDs that begin with part
// are compared.
func (f *feed) reconcile(ctx context.Context, part string) error {
	stale, lacking, err := f.findDifferences(ctx, part)
	if err != nil {
		return err
	}
	var failed []error // one unreadable document must not block the others
	if len(stale) > 0 && f == f.l.archiveFeed {
		failed = append(failed, f.l.repairStaleIndex(ctx, stale))
	}
	for _, id := range lacking {
		err := f.backfill(ctx, id)
		failed = append(failed, err)
		if errors.Is(err, ErrAway) {
			break
		}
	}
	return errors.Join(failed...)
}

// findDifferences walks index and sink together in ID order. It returns the documents for which the index is
// behind the sink, and those for which the sink lacks revisions.
func (f *feed) findDifferences(ctx context.Context, part string) (stale, lacking []doc.ID, err error) {
	next := pagedIterator(func(behind doc.ID) ([]doc.Record, error) { return f.l.index().Heads(part, behind, 1000) })
	now, more, err := next()
	if err != nil {
		return nil, nil, err
	}
	step := func() (err error) { now, more, err = next(); return err }
	err = f.sink.Each(ctx, part, func(h Held) error {
		for more && now.ID < h.ID {
			lacking = append(lacking, now.ID)
			if err := step(); err != nil {
				return err
			}
		}
		switch {
		case !more || now.ID != h.ID:
			stale = append(stale, h.ID)
			return nil
		case now.Revision < h.Last:
			stale = append(stale, h.ID)
		case h.lacks(now):
			lacking = append(lacking, h.ID)
		}
		return step()
	})
	for err == nil && more {
		lacking = append(lacking, now.ID)
		err = step()
	}
	return stale, lacking, err
}

// pagedIterator returns an iterator over the records that page fetches. page returns the next records after an ID.
func pagedIterator(page func(behind doc.ID) ([]doc.Record, error)) func() (doc.Record, bool, error) {
	var some []doc.Record
	var last doc.ID
	return func() (doc.Record, bool, error) {
		if len(some) == 0 {
			var err error
			if some, err = page(last); err != nil || len(some) == 0 {
				return doc.Record{}, false, err
			}
		}
		r := some[0]
		some, last = some[1:], r.ID
		return r, true, nil
	}
}

// repairStaleIndex updates the index for documents whose archived revision is newer.
func (l *Log) repairStaleIndex(ctx context.Context, stale []doc.ID) error {
	q, err := l.currentQueue()
	if err != nil {
		return err
	}
	_, last, err := q.Bounds(ctx)
	if err != nil {
		return err
	}
	if err := l.Wait(ctx, last); err != nil {
		return err
	}
	var failed []error
	for _, id := range stale {
		failed = append(failed, l.reindexFromArchive(ctx, q, id))
	}
	return errors.Join(failed...)
}

// reindexFromArchive restores a document's latest archived revision to the log, if the log has lost it, and then
// updates the index from the log.
func (l *Log) reindexFromArchive(ctx context.Context, q *queue.Queue, id doc.ID) error {
	revs, err := l.archive.revisions(ctx, id)
	if err != nil || len(revs) == 0 {
		return err
	}
	last := revs[len(revs)-1]
	before, _ := l.index().Get(id)
	if before.Revision >= last.Revision {
		return nil
	}
	restored, err := q.Restore(ctx, last)
	if err != nil {
		return err
	}
	now, _, err := q.Latest(ctx, id) // the archive may lag slightly behind the log
	if err != nil {
		return err
	}
	l.log.Warn("the index missed a revision that is archived; taken from there", "document", id,
		"archived", last.Revision, "index", before.Revision, "log", now.Revision, "restored", restored)
	if err := l.index().Amend(now); err != nil {
		return err
	}
	l.notifyChange(before, now)
	return nil
}

// Compare compares the index with the archive now, and adds what either lacks.
func (l *Log) Compare(ctx context.Context) error {
	if !l.indexComplete() {
		return errRebuilding
	}
	return l.archiveFeed.reconcile(ctx, "")
}

// After returns the latest revisions of the n documents that follow id, in ID order.
func (l *Log) After(id doc.ID, n int) ([]doc.Record, error) {
	if !l.indexComplete() {
		return nil, errRebuilding
	}
	return l.index().After(id, n)
}
