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

// compareLoop keeps checking that the feed's sink has the same revisions as this node's index, until ctx is done.
// It compares all documents when an inconsistency is suspected. Otherwise it compares the documents with one ID
// prefix every comparePeriod.
func (f *feed) compareLoop(ctx context.Context) {
	last, failed, round := time.Now(), false, 0
	for background.Sleep(ctx, comparePause) {
		if !f.l.indexComplete() || !f.needsComparison.Load() && time.Since(last) < comparePeriod || !f.shouldCompare(ctx) {
			continue
		}
		idPrefix := ""
		if !f.needsComparison.Swap(false) {
			idPrefix = idPrefixes[round%len(idPrefixes):][:1]
			round++
		}
		if err := f.reconcile(ctx, idPrefix); err != nil {
			f.needsComparison.Store(true)
			if !failed && ctx.Err() == nil { // log once: it keeps failing while a node is unreachable
				f.l.log.Warn("cannot compare index with sink; retrying", "to", f.sink.Name(), "error", err)
			}
			failed = true
			continue
		}
		last, failed = time.Now(), false
	}
}

// reconcile compares the feed's sink with this node's index and repairs the differences. Only documents whose ID
// begins with idPrefix are compared. Revisions that the sink lacks are delivered to it. If the sink is the archive
// and has newer revisions, the index is updated. Each difference is rechecked first, because a recent append can
// look like one.
func (f *feed) reconcile(ctx context.Context, idPrefix string) error {
	stale, lacking, err := f.findDifferences(ctx, idPrefix)
	if err != nil {
		return err
	}
	var errs []error // one unreadable document must not block the others
	if len(stale) > 0 && f == f.l.archiveFeed {
		errs = append(errs, f.l.repairStaleIndex(ctx, stale))
	}
	for _, id := range lacking {
		err := f.backfill(ctx, id)
		errs = append(errs, err)
		if errors.Is(err, ErrAway) {
			break
		}
	}
	return errors.Join(errs...)
}

// findDifferences compares the feed's sink with this node's index, for the documents whose ID begins with
// idPrefix. stale lists the documents that are missing or out of date in the index. lacking lists the documents
// for which the sink is missing revisions.
func (f *feed) findDifferences(ctx context.Context, idPrefix string) (stale, lacking []doc.ID, err error) {
	next := pagedIterator(func(after doc.ID) ([]doc.Record, error) { return f.l.index().Heads(idPrefix, after, 1000) })
	indexed, more, err := next()
	if err != nil {
		return nil, nil, err
	}
	step := func() (err error) { indexed, more, err = next(); return err }
	err = f.sink.Each(ctx, idPrefix, func(h StoredRevisions) error {
		for more && indexed.ID < h.ID {
			lacking = append(lacking, indexed.ID)
			if err := step(); err != nil {
				return err
			}
		}
		switch {
		case !more || indexed.ID != h.ID:
			stale = append(stale, h.ID)
			return nil
		case indexed.Revision < h.Last:
			stale = append(stale, h.ID)
		case f.needsBackfill(h, indexed):
			lacking = append(lacking, h.ID)
		}
		return step()
	})
	for err == nil && more {
		lacking = append(lacking, indexed.ID)
		err = step()
	}
	return stale, lacking, err
}

// pagedIterator turns a function that fetches records page by page into an iterator over single records. fetchPage
// returns the records that follow the given ID, or none at the end. Each call of the iterator returns the next
// record, or false when none is left.
func pagedIterator(fetchPage func(after doc.ID) ([]doc.Record, error)) func() (doc.Record, bool, error) {
	var buffered []doc.Record
	var last doc.ID
	return func() (doc.Record, bool, error) {
		if len(buffered) == 0 {
			var err error
			if buffered, err = fetchPage(last); err != nil || len(buffered) == 0 {
				return doc.Record{}, false, err
			}
		}
		r := buffered[0]
		buffered, last = buffered[1:], r.ID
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
	var errs []error
	for _, id := range stale {
		errs = append(errs, l.reindexFromArchive(ctx, q, id))
	}
	return errors.Join(errs...)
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
	latest, _, err := q.Latest(ctx, id) // the archive may lag slightly behind the log
	if err != nil {
		return err
	}
	l.log.Warn("index missed an archived revision; restored from the archive", "document", id,
		"archived", last.Revision, "index", before.Revision, "log", latest.Revision, "restored", restored)
	if err := l.amendIndex(latest); err != nil {
		return err
	}
	l.notifyChange(before, latest)
	return nil
}

// Compare compares the index with the archive now, and adds what either lacks.
func (l *Log) Compare(ctx context.Context) error {
	if !l.indexComplete() {
		return errRebuilding
	}
	return l.archiveFeed.reconcile(ctx, "")
}

// LatestAfter returns the latest revisions of the n documents that follow id, in ID order.
func (l *Log) LatestAfter(id doc.ID, n int) ([]doc.Record, error) {
	if !l.indexComplete() {
		return nil, errRebuilding
	}
	return l.index().After(id, n)
}
