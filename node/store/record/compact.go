package record

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

// The log must keep the latest revision of each document: the next revision is appended after it, and the index is
// rebuilt from it. Older revisions without values are dropped once the document has been settled for a day and
// every sink is up to date. They would otherwise take two thirds of the log's disk space and half of its memory.
// In a cluster the log keeps them, because missing messages are how a damaged replica is detected.

const (
	compactPeriod       = time.Minute
	compactMinAge       = 24 * time.Hour
	compactMaxRevisions = 1000 // revisions per run, since a log that was never compacted is long
	// compactSinkTimeout is how much longer compaction waits for a sink that lacks a document. After that, the log
	// keeps all revisions of the document until it changes.
	compactSinkTimeout = 7 * 24 * time.Hour
)

// compactLoop drops some old revisions from the log every minute, until ctx is done.
func (l *Log) compactLoop(ctx context.Context) {
	for background.Sleep(ctx, compactPeriod) {
		l.compactOnce(ctx)
	}
}

// compactOnce scans about compactMaxRevisions revisions and drops the superseded ones. It does nothing in a
// cluster or while the index is incomplete.
func (l *Log) compactOnce(ctx context.Context) {
	q, err := l.currentQueue()
	if err != nil || !l.cfg.Members.IsSingleNode() || !l.indexComplete() {
		return
	}
	for n := 0; n < compactMaxRevisions; {
		more, err := l.compactBatch(ctx, q, time.Now().Add(-compactMinAge))
		if err != nil && ctx.Err() == nil {
			l.log.Warn("cannot drop old revisions from the log; retrying", "error", err)
		}
		if err != nil || more == 0 {
			return
		}
		n += more
		background.Sleep(ctx, time.Millisecond*time.Duration(more)) // yield to other users of the log
	}
}

// compactBatch drops superseded revisions from the next part of the document log, up to the first revision that is
// newer than cutoff. It returns the number of revisions scanned.
func (l *Log) compactBatch(ctx context.Context, q *queue.Queue, cutoff time.Time) (scanned int, err error) {
	l.erasing.Lock() // serialises changes to the mark
	defer l.erasing.Unlock()
	m, err := l.readMark()
	if err != nil {
		return 0, err
	}
	current, err := currentMark(ctx, q)
	if err != nil {
		return 0, err
	}
	gone, err := q.Gone(ctx)
	if err != nil {
		return 0, err
	}
	if m.ID != current.ID || m.Gaps != current.Gaps && !m.Dropping.accountsFor(gone) {
		return 0, nil // damaged: the next start repairs it
	}
	revs, err := q.Read(ctx, m.Looked+1)
	if err != nil {
		return 0, err
	}
	current.Looked, current.Dropping = m.Looked, &pendingCompaction{Gone: gone}
	var latest []Revision
	for _, r := range revs {
		if r.Record.UpdatedAt.After(cutoff) {
			break
		}
		if l.isCompactable(r.Record) {
			copied, err := l.allSinksHave(ctx, r.Record)
			if err != nil {
				return 0, err
			}
			if !copied && r.Record.UpdatedAt.After(cutoff.Add(-compactSinkTimeout)) {
				break
			}
			if copied {
				latest = append(latest, r)
				current.Dropping.Most += r.Record.Revision - 1
			}
		}
		scanned++
	}
	if scanned == 0 {
		return 0, nil
	}
	if len(latest) > 0 {
		if m, err = l.dropSuperseded(ctx, q, current, latest); err != nil {
			return 0, err
		}
	}
	m.Looked = revs[scanned-1].Seq
	return scanned, l.saveMark(m)
}

// isCompactable reports whether the revisions that precede r may be removed from the log. r must be the document's
// latest revision and not its first. The document must have finished processing and must not be erased.
func (l *Log) isCompactable(r doc.Record) bool {
	latest, known := l.index().Get(r.ID)
	return known && r.Revision > 1 && r.Revision == latest.Revision && latest.State.Settled() && latest.State != doc.StateErased
}

// allSinksHave reports whether every enabled sink (the archive or an external database) is up to date with the
// document whose latest revision is r.
func (l *Log) allSinksHave(ctx context.Context, r doc.Record) (bool, error) {
	sink, err := l.LaggingSink(ctx, r)
	if sink != ArchiveSink && ctx.Err() == nil {
		err = nil // unreachable: treated like a lagging sink, with the same timeout
	}
	return sink == "", err
}

// dropSuperseded compacts the log by removing older revisions of some documents. latest holds the newest revision
// of each of those documents. m is the log marker, this node's saved record of the log's ID and known gaps; the
// updated marker is returned. Before removing anything, dropSuperseded saves m with the number of messages that
// may be removed. That lets a restart tell an interrupted compaction from damage to the log.
func (l *Log) dropSuperseded(ctx context.Context, q *queue.Queue, m logMark, latest []Revision) (logMark, error) {
	if err := l.saveMark(m); err != nil {
		return m, err
	}
	expected := m.Dropping.Gone
	for _, r := range latest {
		n, err := q.Compact(ctx, r.Record.ID, r.Seq)
		if err != nil {
			return m, err
		}
		expected += uint64(n)
	}
	actual, err := q.Gone(ctx)
	if err != nil {
		return m, err
	}
	m.Dropping = nil
	if actual == expected {
		if m.Gaps, err = q.Gaps(ctx); err != nil {
			return m, err
		}
	}
	return m, l.saveMark(m)
}
