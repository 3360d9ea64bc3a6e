package record

import (
	"fmt"
	"maps"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// progressLifetime is how long an event describes a document. A running job repeats its event more often.
const progressLifetime = 15 * time.Second

// partProgress is the part of a document that a model is reading.
type partProgress struct {
	revision    uint64
	part, parts int
	received    time.Time
}

func (p partProgress) isStale() bool { return time.Since(p.received) > progressLifetime }

// recordPart stores the progress in e, if it has any. The caller holds w.mu.
func (w *watchers) recordPart(e doc.Event) {
	if e.Parts > 0 {
		maps.DeleteFunc(w.parts, func(_ doc.ID, p partProgress) bool { return p.isStale() })
		w.parts[e.ID] = partProgress{e.Revision, e.Part, e.Parts, time.Now()}
	}
}

// WithProgress returns r with the part that a model is reading, on any node, in its reason. Do not store the result.
func (l *Log) WithProgress(r doc.Record) doc.Record {
	l.watchers.mu.Lock()
	defer l.watchers.mu.Unlock()
	if p := l.watchers.parts[r.ID]; r.Reason != nil && p.revision == r.Revision && !p.isStale() {
		reason := *r.Reason
		reason.Message += fmt.Sprintf(" (part %d of %d)", p.part, p.parts)
		r.Reason = &reason
	}
	return r
}
