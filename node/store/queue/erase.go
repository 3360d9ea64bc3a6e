package queue

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Erase removes all revisions of a document before the sequence number seq from the log and overwrites their bytes
// on disk. It leaves gaps in the sequence, which Gaps counts. It is idempotent, and several nodes may call it for
// one document at the same time.
func (q *Queue) Erase(ctx context.Context, id doc.ID, seq uint64) error {
	err := q.forEachBefore(ctx, id, seq, func(e entry) error {
		return q.deleteMessage(ctx, id, deleteRequest{Seq: e.seq})
	})
	if err != nil {
		return fmt.Errorf("erase %s from the log: %w", id, err)
	}
	return nil
}

// Compact compacts the log by deleting old revisions of a document, and returns how many it deleted. It deletes only
// revisions that precede the sequence number seq and hold no extracted values. The deleted bytes are not
// overwritten, because that would rewrite a whole block of the log each time. Revisions with values are kept so
// that Erase can still overwrite them later. So are those whose type the document has lost, because they show in which
// access scopes it has been.
func (q *Queue) Compact(ctx context.Context, id doc.ID, seq uint64) (deleted int, err error) {
	var last doc.Record // if it is unreadable, every revision with a type is kept
	if e, err := q.next(ctx, id, seq); err == nil {
		last, _ = e.record()
	}
	err = q.forEachBefore(ctx, id, seq, func(e entry) error {
		if r, err := e.record(); err == nil && (r.Result != nil || r.Type != "" && (r.Type != last.Kind() || lifecycle.HasParts(last))) {
			return nil
		}
		err := q.deleteMessage(ctx, id, deleteRequest{Seq: e.seq, KeepBytes: true})
		if err == nil {
			deleted++
		}
		return err
	})
	if err != nil {
		return deleted, fmt.Errorf("drop revisions of %s from the log: %w", id, err)
	}
	return deleted, nil
}

// forEachBefore calls fn for each log message of a document that precedes the sequence number seq.
func (q *Queue) forEachBefore(ctx context.Context, id doc.ID, seq uint64, fn func(entry) error) error {
	for from := uint64(1); ; {
		e, err := q.next(ctx, id, from)
		if errors.Is(err, errNone) {
			state, err := q.stateOf(ctx, id)
			if err == nil && state.messages() > 0 {
				err = unavailable(errStale)
			}
			return err
		}
		if err != nil || e.seq >= seq {
			return err
		}
		if err := fn(e); err != nil {
			return err
		}
		from = e.seq + 1
	}
}

// deleteRequest asks the broker to delete one message.
type deleteRequest struct {
	Seq       uint64 `json:"seq"`
	KeepBytes bool   `json:"no_erase,omitempty"`
}

// deleteMessage deletes a message of document id from the log. It succeeds if the message is gone, whoever deleted it.
//
// The broker reports a message that was already deleted with the same error code as a failed write. After a refusal,
// the leader must therefore show that the document's next message is a later one.
func (q *Queue) deleteMessage(ctx context.Context, id doc.ID, request deleteRequest) error {
	limited, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
	defer cancel()
	err := ask(limited, q.nc, "$JS.API.STREAM.MSG.DELETE."+logStream, request, nil)
	if errors.As(err, new(*apiError)) {
		if next, nextErr := q.next(ctx, id, request.Seq); nextErr == nil && next.seq > request.Seq {
			return nil
		}
	}
	return unavailable(err)
}
