package record

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

// maxSinkBatch is the maximum number of revisions per batch for a Positioned sink.
const maxSinkBatch = 500

// followLoop copies new revisions from the log to the sink s until ctx is done. s stores its own position in the
// log. Each new error is passed to onError. An attempt that made progress is retried at once, so that a flaky
// connection does not cost a second per failure.
func (f *feed) followLoop(ctx context.Context, q *queue.Queue, s PositionedSink, onError func(error)) {
	lastErr := ""
	f.batchLimit = maxSinkBatch
	for ctx.Err() == nil {
		progressed, err := f.followOnce(ctx, q, s)
		if err == nil {
			lastErr = ""
		} else if ctx.Err() == nil && err.Error() != lastErr { // report once, even for a long outage
			lastErr = err.Error()
			onError(err)
		}
		if !progressed {
			background.Sleep(ctx, time.Second)
		}
	}
}

// followOnce streams new revisions from the log to the sink s, until an error occurs or this node stops being the
// leader. s stores its own position in the log. If s is new, or its position refers to another log, it is loaded
// from the archive instead. progressed is true if anything was delivered.
func (f *feed) followOnce(ctx context.Context, q *queue.Queue, s PositionedSink) (progressed bool, err error) {
	ctx, done, isLeader := f.leadsSink(ctx)
	defer done()
	if !isLeader {
		return false, nil
	}
	at, err := s.Position(ctx)
	if ctx.Err() != nil {
		return false, nil
	}
	if err != nil {
		f.reportHealth("is not accepting writes: " + err.Error())
		return false, fmt.Errorf("read the position of %s: %w", s.Name(), err)
	}
	if at.Log == q.LogID() {
		err = q.FollowBatches(ctx, at.Seq+1, func(revs []Revision) error {
			for len(revs) > 0 {
				n := min(len(revs), f.batchLimit)
				to := Position{Log: at.Log, Seq: revs[n-1].Seq}
				if err := f.adaptBatchLimit(f.deliver(ctx, Batch{Revisions: revs[:n], From: at, To: to})); err != nil {
					return err
				}
				at, revs, progressed = to, revs[n:], true
			}
			return nil
		})
	}
	if at.Log != q.LogID() || errors.Is(err, queue.ErrCut) {
		err = f.initialLoad(ctx, q, s, at)
		progressed = err == nil
	}
	if errors.Is(err, ErrMoved) || ctx.Err() != nil {
		return progressed, nil // the next attempt re-reads the position
	}
	return progressed, err
}

// initialLoad fills the sink s from the archive, with the latest revision of every document that s lacks. It then
// moves the sink's stored position to the end that the log had when the load began. from is the sink's position
// before the load. Revisions that are not archived yet are delivered by a later comparison.
func (f *feed) initialLoad(ctx context.Context, q *queue.Queue, s PositionedSink, from Position) error {
	_, last, err := q.Bounds(ctx)
	if err != nil {
		return err
	}
	f.l.log.Info("copying all documents from the archive", "to", s.Name())
	nextHeld, stop := iter.Pull(func(yield func(StoredRevisions) bool) { // if listing fails, the remaining documents are rewritten
		_ = s.Each(ctx, "", func(h StoredRevisions) error {
			if !yield(h) {
				return errStopIteration
			}
			return nil
		})
	})
	defer stop()
	var b Batch
	flush := func() error {
		err := f.deliverWithRetry(ctx, s, from, b)
		b.Revisions = nil
		return err
	}
	held, more := nextHeld()
	err = f.l.archive.latest(ctx, func(r doc.Record) error {
		for more && held.ID < r.ID {
			held, more = nextHeld()
		}
		if more && held.ID == r.ID && !held.lacks(r) {
			return nil
		}
		b.Revisions = append(b.Revisions, Revision{Record: r})
		if len(b.Revisions) < maxSinkBatch {
			return nil
		}
		return flush()
	})
	if err == nil && len(b.Revisions) > 0 {
		err = flush()
	}
	if err == nil {
		b.From, b.To = from, Position{Log: q.LogID(), Seq: last}
		err = flush()
	}
	if err != nil {
		return fmt.Errorf("initial load of %s: %w", s.Name(), err)
	}
	f.needsComparison.Store(true)
	return nil
}

var errStopIteration = errors.New("stop iteration")

// deliverWithRetry delivers a batch, retrying for as long as the sink is unavailable. Restarting the initial load
// after every outage might never finish.
func (f *feed) deliverWithRetry(ctx context.Context, s PositionedSink, from Position, b Batch) error {
	for {
		part := b
		part.Revisions = b.Revisions[:min(len(b.Revisions), f.batchLimit)]
		err := f.adaptBatchLimit(f.deliver(ctx, part))
		if err == nil && len(part.Revisions) < len(b.Revisions) {
			b.Revisions = b.Revisions[len(part.Revisions):]
			continue
		}
		if !errors.Is(err, ErrAway) {
			return err
		}
		for {
			at, err := s.Position(ctx) // backs off while the sink is unavailable
			if err == nil && at != from {
				return ErrMoved
			}
			if err == nil {
				break
			}
			if !background.Sleep(ctx, time.Second) {
				return context.Cause(ctx)
			}
		}
	}
}

// adaptBatchLimit halves the batch limit if err is ErrAway and doubles it on success, because only small batches
// get through a slow or flaky connection. It returns err.
func (f *feed) adaptBatchLimit(err error) error {
	if errors.Is(err, ErrAway) {
		f.batchLimit = max(f.batchLimit/2, 1)
	} else if err == nil {
		f.batchLimit = min(2*f.batchLimit, maxSinkBatch)
	}
	return err
}
