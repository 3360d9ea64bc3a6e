package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// HandedOut is the oldest message that a consumer was given and has not answered.
type HandedOut struct {
	Consumer string
	Seq      uint64
	ID       doc.ID
	Work     bool // a document to be read, not a revision for a reader that members share
	// Deliveries is set only for a consumer of model jobs, which are snoozed for up to MaxModelSnooze. It counts all of
	// its deliveries, so it stays the same only while the consumer hands out nothing.
	Deliveries uint64
}

// HandedOut gives the oldest message without an answer of each consumer that has some.
// Who has it does not follow from it.
func (q *Queue) HandedOut(ctx context.Context) ([]HandedOut, error) {
	s, err := q.js.Stream(ctx, logStream)
	if err != nil {
		return nil, fmt.Errorf("list jobs in progress: %w", unavailable(err))
	}
	var out []HandedOut
	consumers := s.ListConsumers(ctx)
	for info := range consumers.Info() {
		if info.NumAckPending == 0 {
			continue
		}
		e, err := q.get(ctx, logStream, getRequest{Seq: info.AckFloor.Stream + 1, Next: cmp.Or(info.Config.FilterSubject, allSubjects)})
		if errors.Is(err, errNone) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("list jobs in progress: %w", err)
		}
		rec, err := e.record()
		if err != nil {
			return nil, fmt.Errorf("list jobs in progress: %w", err)
		}
		oldest := HandedOut{Consumer: info.Name, Seq: e.seq, ID: rec.ID, Work: strings.HasPrefix(info.Name, workerName(""))}
		if isModelLane(info.Name) {
			oldest.Deliveries = info.Delivered.Consumer
		}
		out = append(out, oldest)
	}
	if err := consumers.Err(); err != nil {
		return nil, fmt.Errorf("list jobs in progress: %w", unavailable(err))
	}
	return out, nil
}
