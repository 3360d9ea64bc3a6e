package fill

import (
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

const (
	// layoutCheckInterval is the number of documents that a learned layout reads on one node before a model reads one too.
	layoutCheckInterval = 50
	maxCountedLayouts   = 10_000
)

// layoutChecks chooses the documents that a model reads although their layout is learned. A layout is identified by its
// newest example, so a further answer or review restarts its count. It is safe for concurrent use.
type layoutChecks struct {
	mu       sync.Mutex
	byLayout map[doc.ID]layoutCheck
}

type layoutCheck struct {
	count   int    // documents since the last check
	last    doc.ID // the document that was counted last, which may be planned and then processed
	checked doc.ID
}

// isDue counts a document of a layout, and reports whether a model is to read it. A check stays due until a caller that
// may send requests takes it, because the job of a planned request may run on another node.
func (l *layoutChecks) isDue(layout, document doc.ID, maySend bool) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byLayout == nil || len(l.byLayout) > maxCountedLayouts {
		l.byLayout = map[doc.ID]layoutCheck{}
	}
	c := l.byLayout[layout]
	switch {
	case c.checked == document:
		return true
	case c.count >= layoutCheckInterval && maySend:
		l.byLayout[layout] = layoutCheck{checked: document}
		return true
	case c.count >= layoutCheckInterval:
		return true
	case c.last != document:
		l.byLayout[layout] = layoutCheck{count: c.count + 1, last: document, checked: c.checked}
	}
	return false
}
