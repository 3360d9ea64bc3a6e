package record

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

func TestRedelivery(t *testing.T) {
	t.Parallel()
	begin := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	a, b := queue.HandedOut{Consumer: "norm", Seq: 7, ID: "a", Work: true}, queue.HandedOut{Consumer: "norm", Seq: 9, ID: "b", Work: true}
	kept := queue.HandedOut{Consumer: "archive", Seq: 9, ID: "b"}
	var d orphanedJobs
	for _, step := range []struct {
		after  time.Duration
		out    []queue.HandedOut
		inHand doc.ID
		want   []string
	}{
		{0, []queue.HandedOut{a}, "a", nil},
		{redeliverAfter, []queue.HandedOut{a}, "a", nil}, // somebody reads it, however long
		{redeliverAfter + time.Second, []queue.HandedOut{a}, "", nil},
		{2 * redeliverAfter, []queue.HandedOut{a}, "", nil},
		{2*redeliverAfter + time.Second, []queue.HandedOut{a}, "", []string{"norm"}},
		{2*redeliverAfter + 2*time.Second, []queue.HandedOut{a}, "", nil}, // called back a moment ago
		{3 * redeliverAfter, []queue.HandedOut{b}, "", nil},               // it was answered
		{4*redeliverAfter - time.Second, []queue.HandedOut{b}, "b", nil},  // it came again by itself
		{4 * redeliverAfter, []queue.HandedOut{b, kept}, "", nil},
		{5 * redeliverAfter, []queue.HandedOut{b, kept}, "b", []string{"archive"}}, // who reads a document does not archive it
	} {
		if got := d.overdueConsumers(begin.Add(step.after), step.out, func(id doc.ID) bool { return id == step.inHand }); !slices.Equal(got, step.want) {
			t.Errorf("after %s: %v, want %v", step.after, got, step.want)
		}
	}
}
