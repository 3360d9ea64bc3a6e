package queue_test

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// The only member that has the log is gone, and the others make a new one: those who
// read the old one read on, and what members know is brought to it.
func TestRenew(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	last := c.append("a", record(1))
	old, err := c.queues["b"].Identity(long(t))
	if err != nil || old.Renewed {
		t.Fatalf("%+v %v", old, err)
	}
	renew := func() {
		t.Helper()
		if err := queue.Recreate(long(t), queue.RecreateConfig{Broker: c.Broker("b"), Heard: last, Logger: logger()}); err != nil {
			t.Fatal(err)
		}
	}
	renew()
	if now, err := c.queues["c"].Identity(long(t)); err != nil || now != old {
		t.Fatalf("a log that somebody leads was replaced: %+v, %v", now, err)
	}
	c.Isolate(t, "a")
	until(t, "the others can decide", func() bool {
		meta, err := c.admins["b"].Meta(long(t))
		return err == nil && meta.Leader != "a" && meta.Decides()
	})
	renew()
	now, err := c.queues["c"].Identity(long(t))
	if err != nil || now.ID == old.ID || !now.Renewed {
		t.Fatalf("after %+v the log is %+v, %v", old, now, err)
	}
	for _, name := range []string{"b", "c"} {
		lacked, err := c.queues[name].Merge(long(t), record(1))
		if err != nil || lacked != (name == "b") {
			t.Fatalf("%s brings what it knows: lacked %v, %v", name, lacked, err)
		}
	}
	first, end, err := c.queues["c"].Bounds(long(t))
	if err != nil || first <= last || end != first {
		t.Fatalf("the new log goes from %d to %d, the old one ended at %d: %v", first, end, last, err)
	}
	ctx, cancel := context.WithCancel(long(t))
	defer cancel()
	err = c.queues["c"].Follow(ctx, last+1, func(_ uint64, r doc.Record) error {
		if r.ID != record(1).ID {
			t.Errorf("who read the old log reads on with %+v", r)
		}
		cancel()
		return nil
	})
	if err != nil || ctx.Err() == nil {
		t.Fatalf("who read the old log does not read on: %v", err)
	}

	// What the first one alone has can be read when it is back.
	old2 := c.append("a", record(2)) // a single replica needs no quorum
	aside, err := c.Broker("a").Reset(long(t), c.Names())
	if err != nil {
		t.Fatal(err)
	}
	files, err := broker.OpenStandalone(long(t), aside, logger())
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	var got []uint64
	err = queue.ReadOldLog(long(t), files, func(seq uint64, _ doc.Record) error { got = append(got, seq); return nil })
	if err != nil || !slices.Equal(got, []uint64{last, old2}) {
		t.Fatalf("the files put aside hold %v, want %d and %d: %v", got, last, old2, err)
	}
}

// Where only the notes of the log's readers were on the member that is gone, these alone
// are made anew.
func TestRenew_NotesOnly(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.append("a", record(1))
	js := streams(t, c.Broker("a"))
	s, err := js.Stream(long(t), "DOCS")
	if err != nil {
		t.Fatal(err)
	}
	cfg := s.CachedInfo().Config
	cfg.Replicas = 3
	until(t, "the log may have three copies", func() bool { // members that have just come count as offline
		_, err := js.UpdateStream(long(t), cfg)
		return err == nil
	})
	c.settledOn("a", 3) // a new replica can be current before it may vote
	before, err := c.queues["b"].Identity(long(t))
	if err != nil {
		t.Fatal(err)
	}
	c.Isolate(t, "a")
	until(t, "the others lead the log", func() bool {
		_, _, err := c.queues["b"].Bounds(long(t))
		return err == nil
	})
	if err := c.queues["b"].Healthy(timeout(t)); err == nil {
		t.Fatal("the notes are gone, and nobody says so")
	}
	if err := queue.Recreate(long(t), queue.RecreateConfig{Broker: c.Broker("c"), Logger: logger()}); err != nil {
		t.Fatal(err)
	}
	c.writes("b")
	if now, err := c.queues["b"].Identity(long(t)); err != nil || now != before {
		t.Fatalf("the log was replaced: %+v, %v", now, err)
	}
	c.present("c", 1, 1)
}

// While the brokers have no leader nothing can be said of the log: Renew waits for one, and
// then leaves a log that is led as it is.
func TestRenew_WaitsForAnElection(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.append("a", record(1))
	before, err := c.queues["a"].Identity(long(t))
	if err != nil {
		t.Fatal(err)
	}
	c.Isolate(t, "b")
	c.Isolate(t, "c")
	js := streams(t, c.Broker("a"))
	until(t, "the broker says that nobody leads", func() bool {
		_, err := js.AccountInfo(timeout(t))
		var refusal *jetstream.APIError
		return errors.As(err, &refusal) && refusal.Code == http.StatusServiceUnavailable
	})
	renewed := make(chan error, 1)
	ctx := long(t)
	go func() { renewed <- queue.Recreate(ctx, queue.RecreateConfig{Broker: c.Broker("a"), Logger: logger()}) }()
	select {
	case err := <-renewed:
		t.Fatalf("Renew did not wait: %v", err)
	case <-time.After(2 * time.Second):
	}
	c.Heal(t, "b")
	c.Heal(t, "c")
	if err := <-renewed; err != nil {
		t.Fatal(err)
	}
	if now, err := c.queues["a"].Identity(long(t)); err != nil || now != before {
		t.Fatalf("the log was replaced: %+v, %v", now, err)
	}
}

// aloneWith leaves the position of a reader with one member, and names that.
func (c *cluster) aloneWith(t *testing.T, reader string) string {
	t.Helper()
	js := streams(t, c.Broker("a"))
	var holder string
	until(c.t, "one member alone has it", func() bool {
		r, err := js.Consumer(long(c.t), queue.LogStream, reader)
		if err != nil {
			return false
		}
		info := r.CachedInfo()
		if info.Config.Replicas != 1 {
			info.Config.Replicas = 1
			_, _ = js.UpdateConsumer(long(c.t), queue.LogStream, info.Config) // asked again
			return false
		}
		holder = info.Cluster.Leader
		return holder != "" && len(info.Cluster.Replicas) == 0
	})
	return holder
}

// The log has copies, but a member that dies is the only one with the position of a
// reader: the others make it anew, and what waits is read.
func TestRenew_PositionsOfReaders(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	c.append("a", record(1))
	dead := c.aloneWith(t, "worker-norm")
	others := slices.DeleteFunc(c.Names(), func(name string) bool { return name == dead })
	c.Isolate(t, dead)
	until(t, "the others lead the log", func() bool {
		servers, err := c.admins[others[0]].Replicas(long(t))
		return err == nil && slices.ContainsFunc(servers, func(s queue.ServerState) bool {
			return s.Name != dead && slices.ContainsFunc(s.Streams, func(r queue.ReplicaState) bool { return r.Stream == queue.LogStream && r.Leads(s.Name) })
		})
	})
	if err := queue.Recreate(long(t), queue.RecreateConfig{Broker: c.Broker(others[0]), Logger: logger()}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(long(t))
	defer cancel()
	err := c.queues[others[1]].Work(ctx, queue.WorkConfig{}, func(_ context.Context, j queue.Job) error {
		if j.Record.ID != record(1).ID {
			t.Errorf("read %+v", j.Record)
		}
		cancel()
		return nil
	})
	if err != nil || !errors.Is(context.Cause(ctx), context.Canceled) {
		t.Fatalf("what waited was not read: %v, %v", err, context.Cause(ctx))
	}
}

// A consumer without a leader keeps no worker from the other lanes.
func TestWork_ContinuesBesideALostConsumer(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	ctx, cancel := context.WithCancel(long(t))
	dead := c.aloneWith(t, "worker-hi")
	survivor := slices.DeleteFunc(c.Names(), func(name string) bool { return name == dead })[0]
	c.leave(dead)
	var worker sync.WaitGroup
	defer worker.Wait()
	defer cancel()
	var processed atomic.Bool
	worker.Go(func() {
		_ = c.queues[survivor].Work(ctx, queue.WorkConfig{}, func(context.Context, queue.Job) error { processed.Store(true); return nil })
	})
	c.append(survivor, record(1))
	until(t, "the document is processed", processed.Load)
}

// The log stays with a member that does not leave.
func TestLeadElsewhere(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	if err := c.queues["b"].LeadElsewhere(long(t), []string{"a"}); err != nil {
		t.Fatal(err)
	}
	c.spread("b", 1)
	until(t, "the leaving node has no replica", func() bool {
		servers, err := c.admins["b"].Replicas(long(t))
		return err == nil && slices.ContainsFunc(servers, func(s queue.ServerState) bool { return s.Name == "a" && len(s.Streams) == 0 })
	})
}
