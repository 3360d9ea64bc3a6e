package heap

import (
	"os"
	"runtime"
	"runtime/debug"
	"sync"
)

const (
	// gcBallast is the size of an allocation that is never touched, and so uses no memory itself. It lets this many more
	// bytes of garbage accumulate between collections. Unlike a higher GOGC, the addition does not grow with large scans.
	gcBallast = 48 << 20
	// hugeHeap is the size of the part of the heap that uses huge pages. It is what one worker needs for invoices.
	hugeHeap = 160 << 20
	// usedHeapEnd exceeds the size of the pages at the end of the heap that the program's start has used and freed.
	usedHeapEnd = 4 << 20
)

// ballast stays allocated until the process ends.
var ballast []byte

// The packages that are initialised after this one allocate megabytes, which would cause several collections
// before main starts.
func init() {
	if len(os.Args) > 1 && os.Args[1] == "extract" {
		Prepare()
	}
}

var prepareOnce sync.Once

// Prepare tunes the heap for a command that reads files and exits. It allocates the ballast, and requests huge pages
// for the addresses that the heap uses next, which saves page faults and TLB misses. Most distributions provide them
// only on request, and the runtime makes none. Only the first call has an effect.
func Prepare() { prepareOnce.Do(prepare) }

func prepare() {
	// The runtime clears, and so touches, the whole of an allocation if any of its pages was used before. A small
	// allocation therefore takes those pages first, and no collection may free others meanwhile.
	percent := debug.SetGCPercent(-1)
	used := make([]byte, usedHeapEnd)
	ballast = make([]byte, gcBallast)
	requestHugePages(make([]byte, hugeHeap))
	runtime.KeepAlive(used)
	runtime.GC() // frees the addresses, for which the request remains in force
	debug.SetGCPercent(percent)
	runtime.KeepAlive(ballast)
}
