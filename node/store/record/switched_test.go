package record

import (
	"context"
	"errors"
	"testing"
)

// switched is a positioned sink that somebody switches on and off.
type switched struct {
	*positioned
	turn context.Context // nil: off
	end  context.CancelFunc
}

func (s *switched) Enabled(ctx context.Context) (context.Context, func(), bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.turn == nil {
		return ctx, func() {}, false
	}
	on, cancel := context.WithCancel(s.turn) // ends together with the turn, and not some time later
	stop := context.AfterFunc(ctx, cancel)
	return on, func() { stop(); cancel() }, true
}

// A sink that is off costs nothing and keeps nothing waiting. One that is switched on, or
// moved to an empty place, is given everything while the log runs and nobody appends.
func TestSink_SwitchedWhileTheLogRuns(t *testing.T) {
	t.Parallel()
	s := &switched{positioned: &positioned{memory: newMemory()}}
	s.away = errors.New("it was asked although it is off")
	l, _ := newSite(t).start(s)
	appendAll(t, l, 0, 5)
	within(t, "the archive has all", func() bool { return archivedAll(t, l, 5) })
	r, known := l.index().Get(history(t, 1)[0].ID)
	if copied, err := l.allSinksHave(t.Context(), r); !known || !copied || err != nil {
		t.Errorf("the log waits for a sink that is off: %v, %v", copied, err)
	}
	turn := func() {
		s.away, s.position = nil, Position{}
		clear(s.rows)
		s.turn, s.end = context.WithCancel(t.Context())
	}
	s.set(turn)
	within(t, "it was switched on", func() bool { return s.at(3) == 5 })
	s.set(func() { s.end(); turn() })
	within(t, "it was moved to an empty place", func() bool { return s.at(3) == 5 })
	s.set(func() { s.end(); s.turn = nil; clear(s.rows) })
	appendAll(t, l, 5, 6)
	within(t, "the archive has the last one, too", func() bool { return archivedAll(t, l, 6) })
	if s.at(1) != 0 {
		t.Error("it was written to although it is off")
	}
	lag, err := l.Lag(t.Context(), Position{Log: l.queue.Load().LogID(), Seq: 15})
	if err != nil || lag.Revisions != 3 || !lag.Oldest.Equal(history(t, 5)[0].UpdatedAt) {
		t.Errorf("lag %+v, %v; want the three last revisions", lag, err)
	}
}
