package intake

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
)

const (
	maxSyncAppends  = 2    // uploads that may wait for their log append at once
	appendQueueSize = 1024 // capacity of the queue of asynchronous appends
	appendBatchSize = 256  // queued appends per batch
)

// pendingAppends tracks the documents that are about to be appended to the log. A client that uploads sequentially
// waits for each append and then finds the document in the list. Of many concurrent uploads only the first wait;
// the others are already durable and are appended in batches, which needs few syncs.
type pendingAppends struct {
	waiting atomic.Int32
	running atomic.Bool // RunAppender is draining the queue
	queue   chan doc.Arrival
	ids     sync.Map // documents in flight, each with an *atomic.Bool: already reported as new to a sender
}

// appendArrival appends the uploaded document a to the log, or queues the append under load, and returns the
// document's state and whether it is a duplicate. Cancelling ctx does not interrupt the append. If the append
// fails or times out, the document stays in the received state until the background sweep appends it.
func (in *Intake) appendArrival(ctx context.Context, a doc.Arrival) (state doc.State, duplicate bool) {
	t := &in.telling
	entry, duplicate := t.ids.LoadOrStore(a.ID, new(atomic.Bool))
	reported, _ := entry.(*atomic.Bool) // a second upload may reach the log before the queued first one
	synchronous := t.waiting.Add(1) <= maxSyncAppends
	defer t.waiting.Add(-1)
	if !synchronous && t.running.Load() {
		if first, known := in.cfg.Log.Known(a.ID); known { // an earlier upload has already been appended
			if !duplicate {
				t.ids.Delete(a.ID)
			}
			return first.State, true
		}
		if duplicate {
			return doc.StateReceived, true
		}
		select {
		case t.queue <- a:
			in.counts.late.Add(1)
			return doc.StateReceived, reported.Swap(true)
		default: // the queue is full, so append synchronously
		}
	}
	if !duplicate {
		defer t.ids.Delete(a.ID)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), in.cfg.AppendWait)
	defer cancel()
	_, err := in.cfg.Log.Append(ctx, doc.First(a))
	switch {
	case err == nil:
		return doc.StateQueued, reported.Swap(true)
	case doc.CodeOf(err) == doc.Conflict:
		if first, ok := in.cfg.Log.Known(a.ID); ok {
			return first.State, true
		}
		return doc.StateQueued, true
	}
	in.counts.late.Add(1)
	in.deferToSweeper(a, err)
	return doc.StateReceived, reported.Swap(true)
}

// deferToSweeper logs that the log append of an uploaded document failed with err, and schedules a background
// sweep to append it later.
func (in *Intake) deferToSweeper(a doc.Arrival, err error) {
	in.sweep.pending.Store(true)
	in.cfg.Logger.Warn("document accepted; log append deferred", "id", a.ID, "error", err)
}

// RunAppender appends queued arrivals to the log in batches until ctx ends. The sweep at the next start picks up
// any that remain.
func (in *Intake) RunAppender(ctx context.Context) {
	t := &in.telling
	t.running.Store(true)
	defer t.running.Store(false)
	for {
		select {
		case <-ctx.Done():
			return
		case a := <-t.queue:
			in.appendBatch(ctx, a)
		}
	}
}

// appendBatch concurrently appends a and the arrivals queued after it, up to appendBatchSize, and waits for all of
// them.
func (in *Intake) appendBatch(ctx context.Context, a doc.Arrival) {
	ctx, cancel := context.WithTimeout(ctx, sweepPatience)
	defer cancel()
	var all sync.WaitGroup
	for n := 1; ; n++ {
		one := a // copy, because a is reassigned before the append finishes
		all.Go(func() {
			defer in.telling.ids.Delete(one.ID)
			if _, err := in.cfg.Log.Append(ctx, doc.First(one)); err != nil && doc.CodeOf(err) != doc.Conflict {
				in.deferToSweeper(one, err)
			}
		})
		if n == appendBatchSize {
			break
		}
		select {
		case a = <-in.telling.queue:
			continue
		default:
		}
		break
	}
	all.Wait()
}
