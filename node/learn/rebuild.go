package learn

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// A changed or reopened review makes the Learner rebuild memory from all reviews of the type. To limit the CPU share
// of rebuilds, each is followed by a pause of rebuildPauseFactor times its duration, but at most maxRebuildPause.
const (
	rebuildPauseFactor = 20
	maxRebuildPause    = time.Minute
)

// pauseRebuilds starts or extends the pause after a rebuild that began at the given time.
func (l *Learner) pauseRebuilds(began time.Time) {
	if end := time.Now().Add(min(rebuildPauseFactor*time.Since(began), maxRebuildPause)); end.After(l.pausedUntil) {
		l.pausedUntil = end
	}
}

// catchUpIfDue calls catchUp, unless the pause after a rebuild lasts and nothing is urgent. It returns the rest of the
// pause if it has postponed the call, and otherwise 0. Only run calls it.
func (l *Learner) catchUpIfDue(ctx context.Context, now time.Time) (postponed time.Duration, err error) {
	l.mu.Lock()
	urgent := l.urgent
	l.urgent = false
	l.mu.Unlock()
	if !urgent && now.Before(l.pausedUntil) {
		return l.pausedUntil.Sub(now), nil
	}
	return 0, l.catchUp(ctx)
}

// lateReview is a review that was added to the live memory while catchUp was building its replacement.
type lateReview struct {
	record  doc.Record
	docType doc.Type
	reading doc.Reading
	// before and after are the live memory without and with the review.
	before, after *remembered
}

// recordLateReviews starts or stops collecting the reviews that arrive, and drops those collected so far.
func (l *Learner) recordLateReviews(on bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.rebuilding, l.late = on, nil
}

// replaceMemory makes next, which was built while have was live, the memory of a type. It first adds the reviews that
// have arrived since, so that a rebuild also ends while people keep reviewing.
func (l *Learner) replaceMemory(s *typeState, have, next *remembered) {
	l.recalling.Lock()
	defer l.recalling.Unlock()
	l.mu.Lock()
	live, late := s.memory, l.late
	l.mu.Unlock()
	stale := false
	for _, r := range late {
		if r.before != have {
			continue // another type, or already part of have
		}
		have = r.after
		at, again := next.Documents[r.record.ID]
		if again && at.Equal(r.record.Review.At) {
			continue
		}
		stale = stale || again || r.docType.Revision() != next.Revision
		next.learn(r.record, r.docType, r.reading)
	}
	usable := have == live // unless memory was loaded from the store meanwhile
	if usable {
		l.swap(s, next)
	}
	if stale || !usable {
		l.mu.Lock()
		s.stale = true
		l.mu.Unlock()
		l.wakeUp()
	}
}
