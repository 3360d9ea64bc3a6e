package queue

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/doc"
)

// syncFailingBroker cannot sync its blocks while isFailing is set.
type syncFailingBroker struct {
	*broker.Broker
	isFailing atomic.Bool
}

func (b *syncFailingBroker) SyncBlocks(stream string) error {
	if b.isFailing.Load() {
		return errors.New("the disk has failed")
	}
	return b.Broker.SyncBlocks(stream)
}

func TestAppendIsAcknowledgedOnlyAfterItsBlockIsSynced(t *testing.T) {
	t.Parallel()
	running, err := broker.Open(t.Context(), broker.Config{Dir: t.TempDir(), ServerName: "n1", ClusterName: "test"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { running.Close() })
	b := &syncFailingBroker{Broker: running}
	q, err := Open(t.Context(), Config{Broker: b, Name: "n1"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { q.Close() })
	for i, isFailing := range []bool{false, true} {
		b.isFailing.Store(isFailing)
		_, err := q.Append(t.Context(), doc.First(doc.Arrival{ID: doc.IDFromDigest([32]byte{byte(i)})}))
		if (err != nil) != isFailing || isFailing && doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("with a failing sync = %v, Append returns %v", isFailing, err)
		}
	}
}
