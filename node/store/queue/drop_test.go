package queue_test

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// A log from which most revisions were dropped while its member was alone is copied to
// new members whole, and no copy counts as bad for what is missing.
func TestDrop_ThenTheLogIsCopied(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "a")
	const documents = 200
	for i := range documents {
		r := record(i)
		c.append("a", r)
		reading := next(t, r, doc.StateReading, "worker")
		c.append("a", reading)
		seq := c.append("a", next(t, reading, doc.StateDone, "worker"))
		if n, err := c.queues["a"].Compact(timeout(t), r.ID, seq); err != nil || n != 2 {
			t.Fatalf("dropped %d, %v; want 2", n, err)
		}
	}
	c.join("b")
	c.join("c")
	c.spread("a", 3)
	var history [][]queue.ServerState
	for range 3 {
		until(t, "three nodes report a complete replica", func() bool {
			servers, err := c.admins["b"].Replicas(long(t))
			if err != nil {
				return false
			}
			copies := 0
			for _, s := range servers {
				for _, r := range s.Streams {
					if r.Stream == queue.LogStream && r.Messages == documents && r.Last == 3*documents {
						copies++
					}
				}
			}
			if copies == 3 {
				history = append(history, servers)
			}
			return copies == 3
		})
	}
	if bad := queue.BadReplicas(history, 3); len(bad) > 0 {
		t.Errorf("bad copies: %+v", bad)
	}
	ctx, cancel := context.WithCancel(timeout(t))
	defer cancel()
	seen := 0
	err := c.queues["c"].Follow(ctx, 1, func(_ uint64, r doc.Record) error {
		if r.State != doc.StateDone {
			t.Errorf("%s is %s", r.ID, r.State)
		}
		if seen++; seen == documents {
			cancel()
		}
		return nil
	})
	if err != nil || seen != documents {
		t.Errorf("a new member follows %d documents, %v", seen, err)
	}
}

// A dropped message cannot be overwritten later, so revisions with values stay until the document is erased.
func TestDrop_KeepsRevisionsWithValues(t *testing.T) {
	t.Parallel()
	q := newCluster(t, "a").queues["a"]
	r := record(1)
	appendOK(t, q, r)
	r = next(t, r, doc.StateReading, "worker")
	appendOK(t, q, r)
	r = next(t, r, doc.StateReview, "worker")
	r.Result = &doc.Result{Type: "invoice"}
	appendOK(t, q, r)
	seq := appendOK(t, q, next(t, r, doc.StateDone, "anna"))
	if n, err := q.Compact(timeout(t), r.ID, seq); err != nil || n != 2 {
		t.Fatalf("dropped %d revisions, %v; want the 2 without values", n, err)
	}
}
