package queue

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Restore appends an archived revision to a log that has lost it, and reports whether it was missing. A log that
// has this revision of the document, or a later one, is left unchanged. Unlike Append, Restore does not require
// the previous revision, which the archive has and the log may not.
//
// Several nodes may restore concurrently, and each that found the revision missing reports true. A refused append
// does not show who wrote the revision: after a slow sync, the broker also refuses this node's own repeated message.
func (q *Queue) Restore(ctx context.Context, rec doc.Record) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
	defer cancel()
	for wasMissing := false; ; wasMissing = true {
		restored, err := q.restore(ctx, rec)
		if lostRace(err) && background.Sleep(ctx, findAgain) {
			continue // another node or an earlier attempt was faster: check again
		}
		if err != nil {
			return false, fmt.Errorf("restore %s revision %d: %w", rec.ID, rec.Revision, unavailable(err))
		}
		return restored || wasMissing, nil
	}
}

// RestoreAll appends archived revisions to a log that has lost them, batching the writes to save disk syncs. recs
// holds one revision per document. Revisions that the log still has are skipped. It returns the number that were
// missing and are now in the log, and stops at the first revision that cannot be restored.
func (q *Queue) RestoreAll(ctx context.Context, recs []doc.Record) (restored int, err error) {
	waiting := make([]*pending, len(recs))
	for i, rec := range recs {
		if waiting[i], err = q.submitRestore(ctx, rec); err != nil {
			break
		}
	}
	for i, p := range waiting {
		if p == nil {
			continue
		}
		failure := (<-p.done).err
		if failure != nil && err == nil { // the write may have succeeded nevertheless
			_, err = q.Restore(ctx, recs[i])
			failure = err
		}
		if failure == nil {
			restored++
		}
	}
	return restored, err
}

// submitRestore submits an archived revision for an asynchronous, batched append, and returns the pending write.
// It returns nil if the log already has this revision or a later one.
func (q *Queue) submitRestore(ctx context.Context, rec doc.Record) (*pending, error) {
	last, err := q.last(ctx, rec.ID)
	if errors.Is(err, errNone) {
		last, err = entry{}, nil
	}
	if err != nil || last.seq > 0 && last.revision >= rec.Revision {
		return nil, err
	}
	m, err := q.encodeJob(rec)
	if err != nil {
		return nil, err
	}
	p, a := q.hand(ctx, rec.ID, m, last.seq)
	return p, a.err
}

// restore makes one attempt to append an archived revision, and reports whether it did. It does nothing if the log
// already has this revision or a later one.
func (q *Queue) restore(ctx context.Context, rec doc.Record) (bool, error) {
	last, err := q.last(ctx, rec.ID)
	if errors.Is(err, errNone) {
		last, err = entry{}, nil
	}
	if err != nil {
		return false, err
	}
	if last.seq > 0 && last.revision >= rec.Revision {
		return false, nil
	}
	err = q.appendAfter(ctx, rec, last.seq)
	return err == nil, err
}

// Merge brings a document in the log up to date with local, the revision that this node has stored. If local
// contains changes that the log lacks, Merge appends a revision that combines the two; see doc.Merge. It reports
// whether the log lacked such changes, whichever node then appended them.
func (q *Queue) Merge(ctx context.Context, local doc.Record) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
	defer cancel()
	for lacked := false; ; lacked = true {
		latest, seq, err := q.latestUnconfirmed(ctx, local.ID)
		next, lacks := local, true
		if err == nil {
			next, lacks = doc.Merge(latest, local)
		} else if doc.CodeOf(err) != doc.NotFound {
			return false, err
		}
		if !lacks {
			return lacked, nil
		}
		err = q.appendAfter(ctx, next, seq)
		if lostRace(err) && background.Sleep(ctx, findAgain) {
			continue // another node or an earlier attempt was faster: check again
		}
		if err != nil {
			return false, fmt.Errorf("merge %s revision %d: %w", local.ID, local.Revision, unavailable(err))
		}
		return true, nil
	}
}

// appendAfter appends rec to the log on condition that the document's last message has the sequence number seq.
// Zero means that the document has no message.
func (q *Queue) appendAfter(ctx context.Context, rec doc.Record, seq uint64) error {
	m, err := q.encodeJob(rec)
	if err != nil {
		return err
	}
	setErased(ctx, m.Header)
	m.Header.Set(jetstream.ExpectedLastSubjSeqHeader, strconv.FormatUint(seq, 10))
	m.Header.Set(jetstream.ExpectedLastSubjSeqSubjHeader, ofDocument(rec.ID))
	_, err = q.publish(ctx, m)
	return err
}

// encodeJob encodes a revision as a log message, for restoring it to the log. If the document was being processed,
// the message gets the subject of a queued job, so that a worker picks the document up again. This is needed
// because the original job may be lost.
func (q *Queue) encodeJob(rec doc.Record) (*nats.Msg, error) {
	m, err := q.encode(rec)
	if err == nil && rec.State == doc.StateReading && !rec.AwaitsModel() {
		m.Subject = subjectDocs + "." + q.waitingLane(rec) + "." + string(rec.ID)
	}
	return m, err
}
