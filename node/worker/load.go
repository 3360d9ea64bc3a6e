package worker

import (
	"maps"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// slotUsage counts the processing slots in use on this node: for documents, for pages read on behalf of other
// nodes, and for additional pages of a document that are read in parallel.
type slotUsage struct {
	slots     int
	mu        sync.Mutex
	busy      int
	documents map[doc.ID]int
}

// beginDocument counts a slot as used by the document id until end is called.
func (l *slotUsage) beginDocument(id doc.ID) (end func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.busy++
	l.documents[id]++
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.busy--
		if l.documents[id]--; l.documents[id] == 0 {
			delete(l.documents, id)
		}
	}
}

// add changes the number of busy slots by n. A document that is only waiting releases its slot with -1.
func (l *slotUsage) add(n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.busy += n
}

// tryAcquire takes a free slot if there is one. Calling end releases it.
func (l *slotUsage) tryAcquire() (end func(), ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.busy >= l.slots {
		return nil, false
	}
	l.busy++
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.busy--
	}, true
}

// Busy returns the number of slots in use.
func (w *Worker) Busy() int {
	w.load.mu.Lock()
	defer w.load.mu.Unlock()
	return w.load.busy
}

// Reading returns the documents that this node is processing.
func (w *Worker) Reading() []doc.ID {
	w.load.mu.Lock()
	defer w.load.mu.Unlock()
	return slices.AppendSeq([]doc.ID{}, maps.Keys(w.load.documents))
}
