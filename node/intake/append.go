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

// pendingAppends tracks uploaded documents that are stored but not yet appended to the log. Normally an upload
// waits for its append, so that the client then finds the document in the list. Under load only the first few
// uploads wait. The rest are queued and appended in batches, which needs fewer disk syncs.
type pendingAppends struct {
	// waiting counts the uploads that are currently in appendArrival.
	waiting atomic.Int32
	running atomic.Bool // RunAppender is draining the queue
	// queue holds the uploads that RunAppender has yet to append.
	queue chan doc.Arrival
	ids   sync.Map // keyed by the IDs of pending documents; each *atomic.Bool is true once an uploader was told that the document is new
}

// appendArrival records the uploaded document a in the log. Under load it only queues the append. It returns the
// document's state, and whether the same document was uploaded before. Cancelling ctx does not interrupt the
// append. If the append fails or times out, the document stays in the received state until a background sweep
// appends it.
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

// deferToSweeper handles a failure to append the uploaded document a to the log. It reports err to the logger and
// schedules a background sweep, which retries the append.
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

// appendBatch appends a batch of uploaded documents to the log concurrently, and waits until all appends finish.
// The batch consists of a and further uploads from the queue, at most appendBatchSize in all.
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
