package record

import (
	"cmp"
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// logReadTimeout limits a read from the log for which the index is a fallback.
const logReadTimeout = 5 * time.Second

// BackupIndex is the document index as one backup reads it. It reads from the log what the index lacks, until the
// log fails once, so that a node without a quorum can still make a backup. It implements backup.Index.
type BackupIndex struct {
	l         *Log
	logFailed bool
}

// BackupIndex returns the index for one backup.
func (l *Log) BackupIndex() *BackupIndex { return &BackupIndex{l: l} }

// Each calls fn with the latest revision of every document that has changed at or after since, regardless of access
// scopes. If since is zero or the log is unavailable, it passes all documents. It neither decodes nor passes a revision
// for which has reports true.
func (x *BackupIndex) Each(ctx context.Context, since time.Time, has func(doc.ID, uint64) bool, fn func(doc.Record) error) error {
	visit := func(id doc.ID) error {
		wasComplete := x.l.indexComplete()
		if head, indexed := x.l.index().Head(id); indexed && wasComplete && x.l.indexComplete() && has(id, head.Revision) {
			return context.Cause(ctx)
		}
		r, indexed, err := x.l.index().Find(id)
		if !wasComplete || !x.l.indexComplete() {
			return errRebuilding
		}
		if err == nil && indexed {
			err = fn(r)
		}
		return cmp.Or(err, context.Cause(ctx))
	}
	q, err := x.l.currentQueue()
	if since.IsZero() || err != nil {
		return x.eachDocument(visit)
	}
	changed, err := q.ChangedSince(ctx, since)
	if err != nil {
		x.l.log.Warn("cannot read the changes from the log; the backup checks all documents", "error", err)
		return x.eachDocument(visit)
	}
	for _, id := range changed {
		if err := visit(id); err != nil {
			return err
		}
	}
	return nil
}

// eachDocument calls visit with the ID of every document.
func (x *BackupIndex) eachDocument(visit func(doc.ID) error) error {
	next := pagedIterator(func(after doc.ID) ([]doc.Record, error) {
		wasComplete := x.l.indexComplete()
		page, err := x.l.index().Heads("", after, 1000)
		if !wasComplete || !x.l.indexComplete() {
			return nil, errRebuilding
		}
		return page, err
	})
	for {
		head, more, err := next()
		if err != nil || !more {
			return err
		}
		if err := visit(head.ID); err != nil {
			return err
		}
	}
}

// Latest returns the newest revision of the document r from the log, or else from the index.
func (x *BackupIndex) Latest(ctx context.Context, r doc.Record) doc.Record {
	if indexed, ok := x.l.index().Get(r.ID); ok && indexed.Revision > r.Revision {
		r = indexed
	}
	x.readLog(ctx, func(ctx context.Context) error {
		latest, _, err := x.l.Latest(ctx, r.ID)
		if err == nil && latest.Revision > r.Revision {
			r = latest
		}
		return err
	})
	return r
}

// Revisions calls fn with the archive objects of the revisions that follow the number after, up to latest. Without
// the log, it passes only latest.
func (x *BackupIndex) Revisions(ctx context.Context, latest doc.Record, after uint64, fn func(key string, body []byte) error) error {
	revisions := []doc.Record{latest}
	if latest.Revision > after+1 && latest.State != doc.StateErased { // the log may still hold erased revisions
		x.readLog(ctx, func(ctx context.Context) error {
			all, err := x.l.addUnarchived(ctx, nil, latest)
			if err == nil {
				revisions = all
			}
			return err
		})
	}
	for _, r := range revisions {
		if r.Revision <= after {
			continue
		}
		key, body, err := encodeRevision(r)
		if err == nil {
			err = fn(key, body)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// readLog calls read, unless the log has failed before.
func (x *BackupIndex) readLog(ctx context.Context, read func(context.Context) error) {
	if x.logFailed {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, logReadTimeout)
	defer cancel()
	err := read(ctx)
	x.logFailed = err != nil && doc.CodeOf(err) != doc.NotFound
}
