package queue_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// A new consumer leader counts the waiting messages. If a queued document is being erased at that moment, the broker
// subtracts it twice. The other documents must be delivered although the count is too low.
func TestWork_ErasureDuringChangeOfLeader(t *testing.T) {
	testenv.Slow(t)
	const waiting, perRound, rounds = 5, 12, 40
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	q, js := c.queues["a"], streams(t, c.Broker("a"))
	for n := range waiting {
		c.append("a", record(n))
	}
	counted := uint64(waiting)
	for round := 1; round <= rounds && counted >= waiting; round++ {
		tombstones := map[doc.ID]uint64{}
		for n := range perRound {
			r := record(100*round + n)
			c.append("a", r)
			tombstones[r.ID] = c.append("a", next(t, r, doc.StateErased, "user:admin"))
		}
		var erasures sync.WaitGroup
		for id, seq := range tombstones {
			erasures.Go(func() { until(t, "it is erased", func() bool { return q.Erase(long(t), id, seq) == nil }) })
		}
		// If the request fails, the next round changes the leader.
		_, _ = js.Conn().Request("$JS.API.CONSUMER.LEADER.STEPDOWN.DOCS.worker-norm", nil, 5*time.Second)
		erasures.Wait()
		<-time.After(time.Second) // lets the new leader finish its count
		until(t, "the consumer has a leader", func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
			defer cancel()
			consumer, err := js.Consumer(ctx, "DOCS", "worker-norm")
			if err != nil {
				return false
			}
			counted = consumer.CachedInfo().NumPending
			return consumer.CachedInfo().Cluster.Leader != ""
		})
	}
	t.Logf("%d documents wait, and the consumer counts %d", waiting, counted)
	var delivered sync.Map
	work(t, q, quick(1), func(_ context.Context, job queue.Job) error {
		delivered.Store(job.Record.ID, true)
		return nil
	})
	for n := range waiting {
		until(t, "all documents are delivered", func() bool { _, ok := delivered.Load(record(n).ID); return ok })
	}
}
