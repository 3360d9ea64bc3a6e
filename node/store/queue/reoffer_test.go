package queue_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// A consumer that has skipped a message reports no work, and its acknowledgement floor stays below that message.
// A filter that matches nothing produces the same state.
func TestReoffer_SkippedMessage(t *testing.T) {
	q, b := open(t, t.TempDir(), nil)
	js, ctx, waiting := streams(t, b), timeout(t), []doc.ID{record(0).ID}
	appendOK(t, q, record(0))
	consumer, err := js.Consumer(ctx, "DOCS", "worker-norm")
	if err != nil {
		t.Fatal(err)
	}
	config := consumer.CachedInfo().Config
	setFilter := func(filter string) {
		changed := config
		changed.FilterSubject = filter
		if _, err := js.UpdateConsumer(ctx, "DOCS", changed); err != nil {
			t.Fatal(err)
		}
	}

	setFilter("docs.none.*")
	if again, err := q.Reoffer(ctx, waiting); err != nil || !slices.Equal(again, waiting) {
		t.Errorf("after the message was skipped: offered again %v, %v", again, err)
	}
	setFilter(config.FilterSubject)
	if again, err := q.Reoffer(ctx, waiting); err != nil || len(again) > 0 {
		t.Errorf("while the message is still to be delivered: offered again %v, %v", again, err)
	}
}
