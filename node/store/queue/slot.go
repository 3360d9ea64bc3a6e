package queue

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// Slot returns the value of slot n and the version to pass to SetSlot, or nil and 0 if the slot is empty.
//
// A slot is a small value that all nodes update by compare-and-swap. It expires after a week without changes.
func (q *Queue) Slot(ctx context.Context, n int) (value []byte, version uint64, err error) {
	e, err := q.get(ctx, stateStream, getRequest{Last: slotSubject(n)})
	if errors.Is(err, errNone) {
		return nil, 0, nil
	}
	if err != nil {
		return nil, 0, fmt.Errorf("read slot %d: %w", n, err)
	}
	return e.body, e.seq, nil
}

// SetSlot writes slot n if its version still equals the one that Slot returned. Errors: Conflict if the version
// differs, which may also be due to an earlier, unacknowledged write.
func (q *Queue) SetSlot(ctx context.Context, n int, value []byte, version uint64) error {
	m := nats.NewMsg(slotSubject(n))
	m.Data = value
	m.Header.Set(jetstream.ExpectedLastSubjSeqHeader, strconv.FormatUint(version, 10))
	_, err := q.publish(ctx, m)
	if lostRace(err) {
		return doc.Errorf(doc.Conflict, "slot %d was changed by another node", n)
	}
	if err != nil {
		return fmt.Errorf("write slot %d: %w", n, err)
	}
	return nil
}

func slotSubject(n int) string { return subjectSlot + strconv.Itoa(n) }
