package broker_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"go.uber.org/goleak"
)

// A store that stays open keeps its timers, and could write into the files of a restarted broker.
// The test is not parallel, because it inspects all goroutines.
func TestStopClosesStoresOfNewRaftGroups(t *testing.T) {
	before := goleak.IgnoreCurrent()
	t.Cleanup(func() { goleak.VerifyNone(t, before) })
	m := members(t)
	js := connect(t, m.Start(t, "a"))
	m.Start(t, "b")
	until(t, "two are one group", oneGroup(t, m, 2))
	var stream jetstream.Stream
	until(t, "the stream has two replicas", func() bool {
		try, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var err error
		stream, err = js.CreateStream(try, jetstream.StreamConfig{Name: "S", Subjects: []string{"s.>"}, Replicas: 2})
		return err == nil
	})

	// Each consumer needs a Raft group. The requests are meant to be interrupted, so their results do not matter.
	var requests sync.WaitGroup
	defer requests.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for i := range 60 {
		requests.Go(func() { _, _ = stream.CreateConsumer(ctx, jetstream.ConsumerConfig{Durable: fmt.Sprint("c", i)}) })
	}
	until(t, "b creates Raft groups for the consumers", func() bool {
		groups, err := os.ReadDir(filepath.Join(m.Dir("b"), "jetstream", "$SYS", "_js_"))
		return err == nil && len(groups) > 2
	})
	m.Stop(t, "b")
	m.Stop(t, "a")
}
