package queue

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// Restore brings an archived revision back to a log that lost it, and says
// whether it had. A log that knows this revision of the document, or a later one,
// is left as it is. Unlike Append it does not ask for the predecessor, which the
// archive has and the log may not.
//
// Several members may restore at once.
func (q *Queue) Restore(ctx context.Context, rec doc.Record) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
	defer cancel()
	for {
		restored, err := q.restore(ctx, rec)
		if lostRace(err) && pause(ctx, findAgain) {
			continue // another member was faster: look again
		}
		if err != nil {
			return false, fmt.Errorf("restore %s revision %d: %w", rec.ID, rec.Revision, unavailable(err))
		}
		return restored, nil
	}
}

// RestoreAll is Restore for one revision each of many documents, with few syncs. It says
// how many the log had lost, and ends at the first that cannot be restored.
func (q *Queue) RestoreAll(ctx context.Context, recs []doc.Record) (restored int, err error) {
	waiting := make([]*pending, len(recs))
	for i, rec := range recs {
		if waiting[i], err = q.restoreSoon(ctx, rec); err != nil {
			break
		}
	}
	for i, p := range waiting {
		if p == nil {
			continue
		}
		a := <-p.done
		lacked := a.err == nil
		if !lacked && err == nil {
			lacked, err = q.Restore(ctx, recs[i]) // somebody was faster, or the log was away for a moment
		}
		if lacked {
			restored++
		}
	}
	return restored, err
}

// restoreSoon hands a revision to the committer, if the log lacks it.
func (q *Queue) restoreSoon(ctx context.Context, rec doc.Record) (*pending, error) {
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

// Merge brings to the log what a member knows of a document and the log may not: see
// doc.Merge. It says whether the log lacked something.
func (q *Queue) Merge(ctx context.Context, known doc.Record) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
	defer cancel()
	for {
		now, seq, err := q.Latest(ctx, known.ID)
		next, lacks := known, true
		if err == nil {
			next, lacks = doc.Merge(now, known)
		} else if doc.CodeOf(err) != doc.NotFound {
			return false, err
		}
		if !lacks {
			return false, nil
		}
		err = q.appendAfter(ctx, next, seq)
		if lostRace(err) && pause(ctx, findAgain) {
			continue // another member was faster: look again
		}
		if err != nil {
			return false, fmt.Errorf("merge %s revision %d: %w", known.ID, known.Revision, unavailable(err))
		}
		return true, nil
	}
}

// appendAfter appends a revision behind the document's message at seq, which must be its
// last; 0: there is none.
func (q *Queue) appendAfter(ctx context.Context, rec doc.Record, seq uint64) error {
	m, err := q.encodeJob(rec)
	if err != nil {
		return err
	}
	m.Header.Set(jetstream.ExpectedLastSubjSeqHeader, strconv.FormatUint(seq, 10))
	m.Header.Set(jetstream.ExpectedLastSubjSeqSubjHeader, ofDocument(rec.ID))
	_, err = q.publish(ctx, m)
	return err
}

// encodeJob is encode for a revision whose predecessors may be lost: of a document that is
// being read, the queued one was the job, and so this is it.
func (q *Queue) encodeJob(rec doc.Record) (*nats.Msg, error) {
	m, err := q.encode(rec)
	if err == nil && rec.State == doc.StateReading {
		m.Subject = subjectDocs + "." + q.waitingLane(rec) + "." + string(rec.ID)
	}
	return m, err
}
