package record

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// SwitchableSink is a Sink that a user can enable, disable or point elsewhere at run time.
type SwitchableSink interface {
	Sink
	// Enabled reports whether the sink is enabled. The returned context is cancelled when that changes, when the sink's
	// position must be re-read, or when done is called.
	Enabled(ctx context.Context) (sinkCtx context.Context, done func(), enabled bool)
}

// sinkEnabled reports whether the feed's sink is enabled. The returned context is cancelled when that changes,
// when the sink's position must be re-read, or when done is called. Sinks that are not Switched are always
// enabled.
func (f *feed) sinkEnabled(ctx context.Context) (sinkCtx context.Context, done func(), enabled bool) {
	if s, ok := f.sink.(SwitchableSink); ok {
		return s.Enabled(ctx)
	}
	return ctx, func() {}, true
}

// leadsSink reports whether the sink is enabled and this node is the leader. The returned context is cancelled
// when either ceases to hold, or when done is called.
func (f *feed) leadsSink(ctx context.Context) (leaderCtx context.Context, done func(), leads bool) {
	ctx, doneSink, enabled := f.sinkEnabled(ctx)
	if !enabled {
		return ctx, doneSink, false
	}
	ctx, doneLeader, leads := f.l.cfg.Members.LeaderContext(ctx)
	return ctx, func() { doneLeader(); doneSink() }, leads
}

// shouldCompare reports whether this node should check the feed's sink against its own index. The answer is always
// true for an ordinary sink. A sink that stores its own log position is checked only if it is enabled, is fed by
// this node, and has finished its initial load.
func (f *feed) shouldCompare(ctx context.Context) bool {
	s, ok := f.sink.(PositionedSink)
	if !ok {
		return true
	}
	ctx, done, leads := f.leadsSink(ctx)
	defer done()
	if !leads {
		return false
	}
	at, err := s.Position(ctx)
	return err == nil && at != Position{}
}

// Lag describes how far a sink is behind the log.
type Lag struct {
	Revisions uint64
	Oldest    time.Time // when the oldest pending revision was made
}

// Lag returns how far a sink is behind the end of the log. at is the position that the sink has reached.
func (l *Log) Lag(ctx context.Context, at Position) (Lag, error) {
	q, err := l.currentQueue()
	if err != nil {
		return Lag{}, err
	}
	if at.Log != q.LogID() {
		at.Seq = 0
	}
	_, last, err := q.Bounds(ctx)
	if err != nil || last <= at.Seq {
		return Lag{}, err
	}
	revs, err := q.Read(ctx, at.Seq+1)
	if err != nil || len(revs) == 0 { // none: the remaining revisions were erased
		return Lag{}, err
	}
	return Lag{Revisions: last - at.Seq, Oldest: revs[0].Record.UpdatedAt}, nil
}

// LaggingSink returns the name of an enabled sink that lacks the revision r or cannot be queried, or "" if there is
// none. The error is that of the query.
func (l *Log) LaggingSink(ctx context.Context, r doc.Record) (string, error) {
	for _, f := range l.feeds {
		_, done, on := f.sinkEnabled(ctx)
		if done(); !on || f.excludes(Revision{Record: r}) {
			continue
		}
		if held, err := f.sink.Held(ctx, r.ID); err != nil || held.lacks(r) {
			return f.sink.Name(), err
		}
	}
	return "", nil
}
