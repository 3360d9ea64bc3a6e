package wipe

import (
	"testing"
	"time"
)

func TestBatch_EndsAfterAPauseOrWhenFullOrOld(t *testing.T) {
	t.Parallel()
	var b Batch
	now := time.Unix(0, 0)
	if b.Add(now); !b.IsCollecting(now.Add(BatchPause/2)) || b.IsCollecting(now.Add(BatchPause)) {
		t.Error("the batch does not end with the pause")
	}
	b.Reset()
	for interval, want := range map[time.Duration]int{0: maxBatchDocuments, time.Second: int(maxBatchAge/time.Second) + 1} {
		for b.Add(now); b.IsCollecting(now); b.Add(now) {
			now = now.Add(interval)
		}
		if got := b.Reset(); got != want {
			t.Errorf("with a document every %v, the batch has %d, want %d", interval, got, want)
		}
	}
}
