package queue

import (
	"context"
	"errors"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// Erase removes all revisions of a document before the sequence number seq from the log and overwrites their bytes
// on disk. It leaves gaps in the sequence, which Gaps counts. It is idempotent.
func (q *Queue) Erase(ctx context.Context, id doc.ID, seq uint64) error {
	_, err := q.deleteBefore(ctx, id, seq, func(s jetstream.Stream, e entry) (bool, error) { return true, s.SecureDeleteMsg(ctx, e.seq) })
	if err != nil {
		return fmt.Errorf("erase %s from the log: %w", id, err)
	}
	return nil
}

// Compact compacts the log by deleting old revisions of a document, and returns how many it deleted. It deletes only
// revisions that precede the sequence number seq and hold no extracted values. The deleted bytes are not
// overwritten, because that would rewrite a whole block of the log each time. Revisions with values are kept so
// that Erase can still overwrite them later.
func (q *Queue) Compact(ctx context.Context, id doc.ID, seq uint64) (int, error) {
	n, err := q.deleteBefore(ctx, id, seq, func(s jetstream.Stream, e entry) (bool, error) {
		if r, err := e.record(); err == nil && r.Result != nil {
			return false, nil
		}
		return true, s.DeleteMsg(ctx, e.seq)
	})
	if err != nil {
		return n, fmt.Errorf("drop revisions of %s from the log: %w", id, err)
	}
	return n, nil
}

// deleteBefore visits each log message of a document that precedes the sequence number seq. It calls del for each,
// which may delete the message and returns true if it did. The result is the number of deleted messages.
func (q *Queue) deleteBefore(ctx context.Context, id doc.ID, seq uint64, del func(jetstream.Stream, entry) (bool, error)) (deleted int, err error) {
	s, err := q.js.Stream(ctx, logStream)
	if err != nil {
		return 0, unavailable(err)
	}
	for from := uint64(1); ; {
		e, err := q.next(ctx, id, from)
		if err == nil && e.seq >= seq {
			return deleted, nil
		}
		if errors.Is(err, errNone) {
			state, err := q.stateOf(ctx, id)
			if err == nil && state.messages() > 0 {
				err = unavailable(errStale)
			}
			return deleted, err
		}
		if err == nil {
			var didDelete bool
			if didDelete, err = del(s, e); didDelete {
				deleted++
			}
		}
		if err != nil && !errors.Is(err, jetstream.ErrMsgNotFound) {
			return deleted, unavailable(err)
		}
		from = e.seq + 1
	}
}
