package record

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// clockBack is by how much the wall clock must have gone back between two looks for
// jobs to be redelivered.
const clockBack = 2 * time.Second

// clockPeriod is how often the clock is looked at. It may jump ahead and back within
// seconds, and what was handed out between is missed by whoever looks only before
// and after.
const clockPeriod = 250 * time.Millisecond

// clockPatience is how long the broker may take to redeliver.
const clockPatience = 5 * time.Second

// clockWatch notices that the wall clock was put back.
type clockWatch struct {
	seen   bool
	offset time.Duration // of the wall clock from the running time at the last look
	back   atomic.Bool   // it was put back, and nothing has been done about it yet
}

// look takes in what the wall clock shows after so much running time.
func (w *clockWatch) look(wall time.Time, running time.Duration) {
	offset := time.Duration(wall.UnixNano()) - running
	if w.seen && w.offset-offset > clockBack {
		w.back.Store(true)
	}
	w.seen, w.offset = true, offset
}

// watchClock has jobs redelivered after the wall clock was put back: the broker would
// wait for their answers until the old time comes again.
func (l *Log) watchClock(ctx context.Context) {
	now := time.Now()
	l.clock.look(now, now.Sub(l.made))
	q := l.queue.Load()
	if q == nil || !l.clock.back.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, clockPatience)
	defer cancel()
	// Before the call: a clock that is put back once more meanwhile counts again.
	l.clock.back.Store(false)
	if err := q.Again(ctx); err != nil {
		l.clock.back.Store(true)
		l.log.Warn("clock moved backwards; redelivering jobs in progress failed; retrying", "error", err)
		background.Sleep(ctx, time.Second)
		return
	}
	l.scheduleFullComparison()
	l.log.Warn("clock moved backwards; redelivered jobs in progress")
}
