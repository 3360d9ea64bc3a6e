package learn

import (
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// minDocumentsToReplace is the number of reviewed documents that a model needs to replace a shipped one. A model
// from fewer may extract more values correctly, but its confidence rests on too little to accept them.
const minDocumentsToReplace = 50

// objection returns why the candidate must not replace the shipped model although it may extract more values
// correctly, or "" if nothing speaks against it.
func (l *Learner) objection(t doc.Type, candidate *lesson.Model, lessons []lesson.Lesson) string {
	live := l.liveOf(t.Name)
	if live == nil || l.madeHere(t.Name, live) {
		return ""
	}
	if len(lessons) < minDocumentsToReplace {
		return fmt.Sprintf("not activated: it was trained on %d documents, and replacing the shipped model takes %d", len(lessons), minDocumentsToReplace)
	}
	if now, before := l.countStraightThrough(t, candidate, lessons), l.countStraightThrough(t, live, lessons); now < before {
		return fmt.Sprintf("not activated: %d of %d documents would need no review and be correct, against %d with the shipped model", now, len(lessons), before)
	}
	return ""
}

// countStraightThrough returns how many of the reviewed documents a model would process correctly and without
// review, under the thresholds that it would have, and without vendor memory.
func (l *Learner) countStraightThrough(t doc.Type, m *lesson.Model, lessons []lesson.Lesson) (n int) {
	k := lesson.Knowledge{Model: m}
	l.mu.Lock()
	l.applyReviews(t.Name, &k, l.stateOf(t.Name).verdicts)
	l.mu.Unlock()
	atLowPriority(func() {
		for _, x := range lessons {
			fs := fields.PickWith(x.Reading, t, k)
			if _, needsReview := simulateReview(t, fs, k); !needsReview && rightOf(t, x, fs) == len(x.Labels) {
				n++
			}
		}
	})
	return n
}
