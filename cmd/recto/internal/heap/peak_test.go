package heap

import (
	"runtime"
	"runtime/debug"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

func TestPeakLimit_IgnoresImages(t *testing.T) {
	if got := peakLimit(400<<20, 50<<20); got != 0 {
		t.Errorf("a heap with few pointers gets the limit %d", got)
	}
}

func TestLimitFollowsAHeapWithManyPointers(t *testing.T) {
	const size = 160 << 20
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	var w Limiter
	w.limit.setSteady(baseLimit)
	tasks := background.New()
	defer tasks.Stop()
	tasks.Go(w.followCollections)
	collectUntil := func(want string, isMet func(limit int64) bool) {
		t.Helper()
		for deadline := time.Now().Add(time.Minute); !isMet(debug.SetMemoryLimit(-1)); runtime.GC() {
			if time.Now().After(deadline) {
				t.Fatalf("the limit is %d, want %s", debug.SetMemoryLimit(-1), want)
			}
		}
	}
	pointers := make([]*byte, size/8)
	collectUntil("twice the heap", func(limit int64) bool { return limit >= 2*size })
	runtime.KeepAlive(pointers)
	collectUntil("the base limit again", func(limit int64) bool { return limit == baseLimit })
}
