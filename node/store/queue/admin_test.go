package queue_test

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// settledOn waits until the log has n current copies. Like the membership plan, it refills streams that are short.
func (c *cluster) settledOn(name string, n int) {
	c.t.Helper()
	var servers []queue.ServerState
	var err error
	defer func() {
		if c.t.Failed() {
			c.t.Logf("last state: %+v, %v", servers, err)
		}
	}()
	until(c.t, "the copies are current", func() bool {
		if servers, err = c.admins[name].Replicas(long(c.t)); err != nil {
			return false
		}
		for _, s := range servers {
			if s.LeadsShortStream() {
				c.t.Log("refilling")
				if err := c.admins[name].Refill(long(c.t)); err != nil {
					c.t.Fatal(err)
				}
				return false
			}
			for _, r := range s.Streams {
				if r.Stream != "DOCS" || !r.Leads(s.Name) || r.Moving != "" {
					continue
				}
				current := 1
				for _, f := range r.Followers {
					if f.Current && !f.Offline {
						current++
					}
				}
				return current == n
			}
		}
		return false
	})
}

// One of three is lost for good; a new one takes its place under another name; then
// one of the old ones leaves in good order. Nothing is lost meanwhile.
func TestReplaceAndLeave(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	stop := c.steady("a", 0)
	c.leave("c")
	c.Remove(t, "c")
	if err := c.admins["a"].RemovePeer(long(t), "c"); err != nil {
		t.Fatal(err)
	}
	if err := c.admins["a"].RemovePeer(long(t), "c"); err != nil {
		t.Fatalf("once more: %v", err)
	}
	c.join("d")
	start := time.Now()
	c.settledOn("a", 3)
	t.Logf("three copies again %s after d joined", time.Since(start).Round(time.Millisecond))
	c.join("e")
	start = time.Now()
	if err := c.admins["a"].Evacuate(long(t), "b"); err != nil {
		t.Fatal(err)
	}
	t.Logf("b evacuated in %s", time.Since(start).Round(time.Millisecond))
	if err := c.admins["a"].RemovePeer(long(t), "b"); err != nil {
		t.Fatal(err)
	}
	c.leave("b")
	c.Remove(t, "b")
	c.settledOn("a", 3)
	n, stall := stop()
	t.Logf("%d documents meanwhile, longest wait %s", n, stall.Round(time.Millisecond))
	meta, err := c.admins["e"].Meta(long(t))
	if err != nil || meta.Size != 3 || len(meta.Peers) != 3 {
		t.Fatalf("%+v, %v", meta, err)
	}
	for _, name := range []string{"d", "e"} {
		c.present(name, 0, n)
		c.follows(name, n)
	}
}

// The brokers do not return to a replica that they could not place when its server was removed.
func TestRefill(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	c.append("a", record(0))
	if err := c.queues["a"].SetMaxBytes(long(t), 512<<20); err != nil {
		t.Fatal(err)
	}
	c.MaxStore = 256 << 20
	c.join("d")
	c.leave("c")
	c.Remove(t, "c")
	until(t, "c is removed", func() bool { return c.admins["a"].RemovePeer(long(t), "c") == nil })
	until(t, "the log is short of a replica", func() bool {
		servers, err := c.admins["a"].Replicas(long(t))
		return err == nil && slices.ContainsFunc(servers, queue.ServerState.LeadsShortStream)
	})
	if err := c.queues["a"].SetMaxBytes(long(t), 128<<20); err != nil {
		t.Fatal(err)
	}
	c.settledOn("a", 3)
	c.present("d", 0, 1)
}

// With two members the log has one copy; while the other member is away the one
// that has it goes on, and when it is the one that is away nothing is appended and
// nothing lost.
func TestTwoMembers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b")
	holder := c.leader()
	other := c.other(holder)
	for i := range 20 {
		appendOK(t, c.queues[c.Names()[i%2]], record(i))
	}
	c.leave(other)
	for i := 20; i < 40; i++ {
		appendOK(t, c.queues[holder], record(i))
	}
	c.writes(holder)
	c.join(other)
	c.present(other, 0, 40)
	c.leave(holder)
	_, err := c.queues[other].Append(long(t), record(40))
	wantCode(t, err, doc.Unavailable)
	if err := c.queues[other].Healthy(long(t)); err == nil {
		t.Fatal("healthy without the log")
	}
	c.join(holder)
	c.writes(other)
	c.present(other, 0, 40)
	c.follows(other, 40)
}
