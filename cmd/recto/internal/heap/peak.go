package heap

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// softLimit sets the runtime's soft memory limit to the greater of two limits, in bytes.
type softLimit struct {
	mu     sync.Mutex
	steady int64 // see Limiter.nextLimit; 0 before the first sample, when there is no limit
	peak   int64 // see peakLimit
}

func (l *softLimit) setSteady(limit int64) { l.set(&l.steady, limit) }
func (l *softLimit) setPeak(limit int64)   { l.set(&l.peak, limit) }

func (l *softLimit) set(part *int64, limit int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if *part == limit { // setting the limit stops the world
		return
	}
	if *part = limit; l.steady > 0 {
		debug.SetMemoryLimit(max(l.steady, l.peak))
	}
}

// peakLimit returns the limit that a heap with many pointers needs, such as one with the cells of a long table, or
// else 0. A collection takes time in proportion to the scannable bytes, so the room for garbage must grow with them.
// Page images have no pointers, and get no more room.
func peakLimit(live, scannable uint64) int64 {
	if scannable = min(scannable, live); scannable <= baseLiveHeap {
		return 0
	}
	return int64(live + scannable + headroom)
}

// followCollections updates the peak limit after each garbage collection, until ctx is done. One request can outgrow
// the limit long before the next call of Adjust, and the collector would run continuously meanwhile.
func (w *Limiter) followCollections(ctx context.Context) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
	for {
		collected := make(chan struct{})
		runtime.AddCleanup(new(*byte), func(c chan struct{}) { close(c) }, collected)
		select {
		case <-ctx.Done():
			return
		case <-collected:
		}
		metrics.Read(samples)
		w.limit.setPeak(peakLimit(samples[0].Value.Uint64(), samples[1].Value.Uint64()))
	}
}
