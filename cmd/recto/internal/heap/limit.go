// Package heap tunes the garbage collector for the recto command. These settings apply to the whole process, so no
// library package may change them.
package heap

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

const (
	// baseLimit is the memory at which the collector starts to work harder. Page images come and go by tens of
	// megabytes, and the appliance shares its machine. The limit is soft: a larger page may still allocate what it
	// needs.
	baseLimit = 232 << 20 // bytes
	// baseLiveHeap is how much of baseLimit may stay in use permanently: the rules and engines take that much from the
	// first document on. The log keeps a few hundred bytes per document, so large installations exceed it. The limit
	// then rises, or the collector would run continuously.
	baseLiveHeap = 72 << 20
	// idleLiveHeap is the most that a process uses before it has loaded the rules and engines.
	idleLiveHeap = 40 << 20
	// headroom is the minimum gap between the current live heap and the limit. Without it the collector would run
	// continuously until growth counts as permanent, for example while a long log loads at start.
	headroom = 48 << 20
	// busyGarbage is the additional garbage that a heap above idleLiveHeap may hold. It would otherwise be collected for
	// every other document.
	busyGarbage = 64 << 20
)

// period is how often Limiter.Adjust is called.
const period = 5 * time.Second

// Limit adjusts the Go runtime's soft memory limit until stop is called. That keeps a long-running process small without
// making the garbage collector run continuously. Limit does nothing if GOMEMLIMIT is set.
func Limit() (stop func()) {
	tasks := background.New()
	if os.Getenv("GOMEMLIMIT") == "" {
		w := new(Limiter)
		tasks.Every(period, w.Adjust)
		tasks.Go(w.followCollections)
	}
	return tasks.Stop
}

// An idle process runs no collections, so it would keep unused memory, about half as much again as it uses, until
// there is work. Idleness is judged from the total over several samples: periodic tasks, such as compacting the log,
// allocate up to 10 MB at once, and must not postpone the release.
const (
	idleSamples     = 6        // number of periods over which allocations are added up
	idleAllocBytes  = 24 << 20 // bytes allocated in that time that still count as idle
	minReleaseBytes = 12 << 20 // minimum bytes to release for a collection to be worthwhile
)

// Limiter sets the soft memory limit from the heap that stays in use, ignoring peaks while a page is processed.
type Limiter struct {
	seen [6]uint64 // live heap bytes at the most recent samples
	// number of samples so far; selects the next element of seen
	next      int
	allocated [idleSamples]uint64 // cumulative bytes allocated at the most recent samples, oldest first
	percent   int                 // as last set

	limit softLimit
}

// nextLimit returns the soft memory limit for the Go runtime, in bytes. used is the current live heap size, which
// is recorded as a sample. The limit grows with the smallest recent sample, so that short peaks are ignored, but
// always leaves headroom above used.
func (w *Limiter) nextLimit(used uint64) int64 {
	w.seen[w.next%len(w.seen)] = used
	w.next++
	minLive := used
	for _, s := range w.seen[:min(w.next, len(w.seen))] {
		minLive = min(minLive, s)
	}
	limit := int64(baseLimit)
	if minLive > baseLiveHeap {
		limit += int64(minLive-baseLiveHeap) * 2
	}
	return max(limit, int64(used)+headroom)
}

// gcPercent returns the garbage collector's target for a live heap of the given size; see debug.SetGCPercent.
func gcPercent(live uint64) int {
	if live <= idleLiveHeap {
		return 100
	}
	return 100 + int(100*busyGarbage/live)
}

// shouldRelease reports whether to return memory to the OS: the process has been idle for a while and enough
// memory is unused. allocated is the cumulative bytes allocated, and unused is the bytes held but not in use.
func (w *Limiter) shouldRelease(allocated, unused uint64) bool {
	recent := allocated - w.allocated[0]
	copy(w.allocated[:], w.allocated[1:])
	w.allocated[idleSamples-1] = allocated
	return recent <= idleAllocBytes && unused >= minReleaseBytes
}

// Adjust samples the heap, updates the soft memory limit and, if the process is idle, returns unused memory to the
// OS.
func (w *Limiter) Adjust(context.Context) {
	samples := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"}, {Name: "/gc/heap/allocs:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/free:bytes"},
	}
	metrics.Read(samples)
	live, allocated, objects, free := samples[0].Value.Uint64(), samples[1].Value.Uint64(), samples[2].Value.Uint64(), samples[3].Value.Uint64()
	w.limit.setSteady(w.nextLimit(live))
	if percent := gcPercent(live); percent != w.percent && os.Getenv("GOGC") == "" {
		w.percent = percent
		debug.SetGCPercent(percent)
	}
	if w.shouldRelease(allocated, free+objects-min(objects, live)) {
		debug.FreeOSMemory()
	}
}
