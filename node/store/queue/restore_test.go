package queue_test

import (
	"bytes"
	"net"
	"regexp"
	"sync/atomic"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// lossyBroker stores every message, but loses the acknowledgements of the first append and of the first batch. For the
// queue, that is the same as a sync that outlasts its wait: it sends the message again, and the broker refuses the copy.
type lossyBroker struct {
	queue.Broker
	lostAppend, lostBatch atomic.Bool
}

func (b *lossyBroker) InProcessConn() (net.Conn, error) {
	conn, err := b.Broker.InProcessConn()
	return lossyConn{conn, b}, err
}

type lossyConn struct {
	net.Conn
	broker *lossyBroker
}

// appendRequest matches the start and the headers of an append that expects a reply.
var appendRequest = regexp.MustCompile(`(?s)HPUB docs\.\S+ _INBOX\..*?\r\n\r\n`)

func (c lossyConn) Write(p []byte) (int, error) {
	return c.Conn.Write(appendRequest.ReplaceAllFunc(p, func(request []byte) []byte {
		lost := &c.broker.lostAppend
		if bytes.Contains(request, []byte("Nats-Batch-Commit")) {
			lost = &c.broker.lostBatch
		}
		if lost.Swap(true) {
			return request
		}
		return bytes.Replace(request, []byte("_INBOX"), []byte("_OTHER"), 1)
	}))
}

func openLossy(t *testing.T) *queue.Queue {
	t.Helper()
	b := &lossyBroker{}
	q, _ := open(t, t.TempDir(), func(c *queue.Config) { b.Broker, c.Broker = c.Broker, b })
	t.Cleanup(func() {
		if !b.lostAppend.Load() {
			t.Error("no acknowledgement was lost")
		}
	})
	return q
}

func TestRestoreAll_CountsUnacknowledgedWrites(t *testing.T) {
	t.Parallel()
	const documents = 120
	q := openLossy(t)
	var recs []doc.Record
	for i := range documents {
		recs = append(recs, record(i))
	}
	for _, want := range []int{documents, 0} {
		if n, err := q.RestoreAll(timeout(t), recs); err != nil || n != want {
			t.Errorf("restored %d, %v; want %d", n, err, want)
		}
	}
	if _, last := bounds(t, q); last != documents {
		t.Errorf("the log ends at %d, want %d", last, documents)
	}
}

func TestRestore_ReportsAnUnacknowledgedWrite(t *testing.T) {
	t.Parallel()
	q := openLossy(t)
	for _, want := range []bool{true, false} {
		if got, err := q.Restore(timeout(t), record(1)); err != nil || got != want {
			t.Errorf("Restore returned %t, %v; want %t", got, err, want)
		}
	}
}

func TestMerge_ReportsAnUnacknowledgedWrite(t *testing.T) {
	t.Parallel()
	q := openLossy(t)
	for _, want := range []bool{true, false} {
		if got, err := q.Merge(timeout(t), record(1)); err != nil || got != want {
			t.Errorf("Merge returned %t, %v; want %t", got, err, want)
		}
	}
}
