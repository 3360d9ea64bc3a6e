package intake

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
)

const (
	tellNow   = 2    // deliveries that wait for the log at a time
	tellLater = 1024 // that are on their way to it and do not wait
	tellBatch = 256  // of these that go together
)

// telling is what the log is about to hear of. Whoever sends one document after the other
// waits until it has, and finds the document in the list. Of many that come at once only
// the first wait: the others are durable, and go to the log together, which takes it few
// syncs.
type telling struct {
	waiting atomic.Int32
	works   atomic.Bool // somebody tells the log of what waits
	queue   chan doc.Arrival
	ids     sync.Map // of documents on their way, each with an *atomic.Bool: a sender has heard that it is new
}

// tell brings a to the log, if that answers soon. A sender who goes away does
// not interrupt it. A document that stays received is the sweeper's.
func (in *Intake) tell(ctx context.Context, a doc.Arrival) (state doc.State, duplicate bool) {
	t := &in.telling
	entry, duplicate := t.ids.LoadOrStore(a.ID, new(atomic.Bool))
	told, _ := entry.(*atomic.Bool) // a second delivery may reach the log before the first, which waits in the queue
	now := t.waiting.Add(1) <= tellNow
	defer t.waiting.Add(-1)
	if !now && t.works.Load() {
		if first, known := in.cfg.Log.Known(a.ID); known { // by now: who brought it is done with it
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
			return doc.StateReceived, told.Swap(true)
		default: // the log is slower than what comes: wait for it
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
		return doc.StateQueued, told.Swap(true)
	case doc.CodeOf(err) == doc.Conflict:
		if first, ok := in.cfg.Log.Known(a.ID); ok {
			return first.State, true
		}
		return doc.StateQueued, true
	}
	in.counts.late.Add(1)
	in.leave(a, err)
	return doc.StateReceived, told.Swap(true)
}

// leave leaves a document to the sweeper.
func (in *Intake) leave(a doc.Arrival, err error) {
	in.sweep.pending.Store(true)
	in.cfg.Logger.Warn("document is accepted, the log will hear of it later", "id", a.ID, "error", err)
}

// KeepTelling tells the log of deliveries that do not wait for it, until ctx ends. What is
// left then is found by the sweep of the next start.
func (in *Intake) KeepTelling(ctx context.Context) {
	t := &in.telling
	t.works.Store(true)
	defer t.works.Store(false)
	for {
		select {
		case <-ctx.Done():
			return
		case a := <-t.queue:
			in.tellTogether(ctx, a)
		}
	}
}

// tellTogether tells the log of a and of all that waits behind it.
func (in *Intake) tellTogether(ctx context.Context, a doc.Arrival) {
	ctx, cancel := context.WithTimeout(ctx, sweepPatience)
	defer cancel()
	var all sync.WaitGroup
	for n := 1; ; n++ {
		one := a // a is the next one before the log has heard of this
		all.Go(func() {
			defer in.telling.ids.Delete(one.ID)
			if _, err := in.cfg.Log.Append(ctx, doc.First(one)); err != nil && doc.CodeOf(err) != doc.Conflict {
				in.leave(one, err)
			}
		})
		if n == tellBatch {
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
