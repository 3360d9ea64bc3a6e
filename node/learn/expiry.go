package learn

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/wipe"
)

// expiries holds the training runs that wait for the end of a retention sweep. It is guarded by Learner.mu.
type expiries struct {
	types map[string]bool // that have lost a reviewed document
	batch wipe.Batch
}

// ForgetExpired is like Forget for a document whose retention period has ended. Its type is trained once for a whole
// batch of expired documents.
func (l *Learner) ForgetExpired(before doc.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if teachingType(before) != "" {
		l.markChanged(before.ID)
		if before.Review != nil {
			if l.expired.types == nil {
				l.expired.types = map[string]bool{}
			}
			l.expired.types[before.Review.Type] = true
		}
	}
	if len(l.expired.types) > 0 { // any document shows that the sweep is still running
		l.expired.batch.Add(time.Now())
	}
}

// requestTrainingAfterSweep requests the training runs that have waited for a sweep, unless it is still running. The
// caller holds mu.
func (l *Learner) requestTrainingAfterSweep(now time.Time) (isSweeping bool) {
	if l.expired.batch.IsCollecting(now) {
		return true
	}
	for name := range l.expired.types {
		l.stateOf(name).asked = true
	}
	clear(l.expired.types)
	l.expired.batch.Reset()
	return false
}
