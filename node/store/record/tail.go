package record

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// End returns the position after the last revision in the log.
func (l *Log) End(ctx context.Context) (Position, error) {
	q, err := l.currentQueue()
	if err != nil {
		return Position{}, err
	}
	_, last, err := q.Bounds(ctx)
	return Position{Log: q.LogID(), Seq: last}, err
}

// PositionOf returns the position of a document's latest revision in the log.
func (l *Log) PositionOf(ctx context.Context, id doc.ID) (Position, error) {
	q, err := l.currentQueue()
	if err != nil {
		return Position{}, err
	}
	_, seq, err := q.Latest(ctx, id)
	return Position{Log: q.LogID(), Seq: seq}, err
}

// Behind returns the next batch of revisions for a reader that has reached the log position at. The batch is empty
// at the end of the log. from is the position just before the batch. It normally equals at, but is the start of
// the log if the log has since been replaced or truncated.
func (l *Log) Behind(ctx context.Context, at Position) (revs []Revision, from Position, err error) {
	q, err := l.currentQueue()
	if err != nil {
		return nil, at, err
	}
	if at.Log != q.LogID() {
		at = Position{Log: q.LogID()}
	}
	revs, err = l.readUnerased(ctx, q, at.Seq+1)
	if errors.Is(err, queue.ErrCut) {
		at.Seq = 0
		revs, err = l.readUnerased(ctx, q, 1)
	}
	if len(revs) > 0 { // the next call reports the unreadable revision
		err = nil
	}
	return revs, at, err
}
