package learn

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// remembered is the vendor memory of a type with what it was made from. Each
// change makes another one, stored under memory/<type>/<time>-<digest>; the one before is
// removed then.
type remembered struct {
	Format    int                  `json:"format"`
	Learner   int                  `json:"learner"`   // see learnerVersion; 0 up to release 0.9.0
	Revision  string               `json:"revision"`  // of the type
	Documents map[doc.ID]time.Time `json:"documents"` // with the moment of the review
	Memory    *lesson.Memory       `json:"memory"`
	key       string               // of the object that it was read from; "": it was made here
}

const (
	memoryFormat = 4
	memoryPrefix = "memory/"
	maxMemory    = 256 << 20 // bytes
)

// learnerVersion must be raised when a change alters what is learned from a review. A memory of another version
// stays in use while it is rebuilt in the background.
const learnerVersion = 2

// maxRemembered is how many reviewed documents of a type are remembered and
// trained on, the newest first.
const (
	maxRemembered = 5000
	maxTrained    = 600
)

// lessonOf makes a lesson of a reviewed document. What does not stand on it
// teaches nothing.
func lessonOf(r doc.Record, t doc.Type, reading doc.Reading) lesson.Lesson {
	labels := r.Review.ConfirmedValues()
	for _, name := range r.Review.Unfound {
		delete(labels, name)
	}
	maps.DeleteFunc(labels, func(name, _ string) bool {
		spec, ok := t.Field(name)
		return !ok || spec.Type == doc.Table
	})
	vendor := r.Review.Vendor
	if vendor == "" {
		vendor = string(r.ID)
	}
	l := lesson.Lesson{ID: string(r.ID), Vendor: vendor, Reading: reading, Labels: labels, Unchecked: r.Review.Confirmed, Places: r.Review.Places}
	if r.Result != nil {
		l.Fields, l.Tables = r.Result.Fields, tablesOf(r.Result)
	}
	return l
}

// tablesOf gives the tables of a reviewed document that somebody looked through, or that their sums prove.
func tablesOf(r *doc.Result) []doc.Field {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return f.Type != doc.Table || !f.Accepted || f.Passed })
}

// remember adds one review to memory. Documents are read meanwhile with the memory as it was. It says what the
// review taught. Somebody waits for it: memory is stored in the background.
func (l *Learner) remember(r doc.Record, t doc.Type, reading doc.Reading) lesson.Learned {
	l.recalling.Lock()
	defer l.recalling.Unlock()
	l.mu.Lock()
	s := l.stateOf(t.Name)
	have := s.memory
	if _, again := have.Documents[r.ID]; again || have.Revision != "" && have.Revision != t.Revision() {
		s.stale = true // what the earlier review said is taken back in the background
	}
	l.mu.Unlock()
	next := have.next()
	next.Revision = t.Revision()
	learned := next.learn(r, t, reading)
	l.swap(s, next)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.rebuilding {
		l.late = append(l.late, lateReview{r, t, reading, have, next})
	}
	return learned
}

// learn adds what a review says. One of a document at whose values nobody looked says only what kind of paper it is.
func (m *remembered) learn(r doc.Record, t doc.Type, reading doc.Reading) (learned lesson.Learned) {
	if len(r.Review.ConfirmedValues()) > 0 {
		learned = m.Memory.Remember(t, withLayoutData(lessonOf(r, t, reading), r, t))
	} else {
		m.Memory.RememberForm(t, withLayoutData(lessonOf(r, t, reading), r, t))
	}
	m.Documents[r.ID] = r.Review.At
	return learned
}

// swap puts a memory in the place of another, and has it stored. The caller holds recalling.
func (l *Learner) swap(s *typeState, next *remembered) {
	l.mu.Lock()
	s.memory = next
	s.updateKnowledge()
	l.mu.Unlock()
	select {
	case l.unstored <- struct{}{}:
	default: // whoever stores has not looked yet
	}
}

// next gives a memory that begins with what m remembers, and can be added to while others read m.
func (m *remembered) next() *remembered {
	next := &remembered{Format: memoryFormat, Learner: learnerVersion, Revision: m.Revision, Documents: map[doc.ID]time.Time{}, Memory: &lesson.Memory{}}
	maps.Copy(next.Documents, m.Documents)
	if m.Memory != nil {
		next.Memory, next.Learner = m.Memory.Clone(), m.Learner
	}
	return next
}

// catchUp compares what was learned with the reviews there are, and makes up for
// what is missing or too much: after a start, a restore, an erasure, or when a
// review was changed.
func (l *Learner) catchUp(ctx context.Context) error {
	stale, behind := l.takeStale()
	if !behind {
		return nil
	}
	l.recordLateReviews(true)
	defer l.recordLateReviews(false)
	byType := map[string][]doc.Record{}
	had := l.memories() // before looking, so that a review in between is not taken for one too much
	err := l.cfg.Documents.Reviewed(ctx, func(r doc.Record) error {
		if r.Review != nil && r.State != doc.StateErased {
			byType[r.Review.Type] = append(byType[r.Review.Type], r)
		} else if r.IsAgreed() {
			byType[r.Result.Type] = append(byType[r.Result.Type], r)
		}
		return nil
	})
	if err != nil {
		l.putStale(stale)
		return fmt.Errorf("find reviewed documents: %w", err)
	}
	for name := range byType {
		l.mu.Lock()
		if _, ok := l.types[name]; !ok {
			l.stateOf(name)
			stale[name] = true
		}
		l.mu.Unlock()
	}
	for _, name := range l.names() {
		if err := l.catchUpType(ctx, name, had[name], byType[name], stale[name]); err != nil {
			l.putStale(stale)
			return err
		}
		delete(stale, name)
	}
	l.storeAll(ctx) // what was taken back is to be gone at once
	l.mu.Lock()
	defer l.mu.Unlock()
	l.caughtUp = true
	return nil
}

// takeStale gives the types whose memory has to be compared with the reviews, and
// whether there is anything to compare: once after the start, and when something was
// taken back. The marks are taken off before anybody looks at the reviews: one that
// is set meanwhile is for the next time.
func (l *Learner) takeStale() (stale map[string]bool, behind bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	stale = map[string]bool{}
	for name, s := range l.types {
		if s.stale {
			stale[name], s.stale = true, false
		}
	}
	return stale, len(stale) > 0 || !l.caughtUp
}

// putStale puts marks back that were taken for nothing.
func (l *Learner) putStale(stale map[string]bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for name := range stale {
		l.stateOf(name).stale = true
	}
}

// memories gives the memory of each type as it is now.
func (l *Learner) memories() map[string]*remembered {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := map[string]*remembered{}
	for name, s := range l.types {
		out[name] = s.memory
	}
	return out
}

func (l *Learner) catchUpType(ctx context.Context, name string, have *remembered, teaching []doc.Record, stale bool) error {
	reviewed := slices.DeleteFunc(slices.Clone(teaching), doc.Record.IsAgreed)
	l.mu.Lock()
	s := l.stateOf(name)
	if have == nil {
		have = s.memory
	}
	l.recount(name, s, reviewed)
	s.updateKnowledge()
	l.mu.Unlock()
	if !stale {
		return nil
	}
	t, err := l.cfg.Documents.Type(ctx, name)
	if err != nil {
		return nil // the type is gone; what was learned of it waits for it
	}
	l.count(name, reviewed)
	for _, r := range teaching {
		if r.IsAgreed() {
			reviewed = append(reviewed, asApproved(r, t))
		}
	}
	reviewed = l.teachingReviews(reviewed)
	missing, surplus := difference(have, t, reviewed)
	for _, id := range surplus {
		if r, ok := l.cfg.Documents.Known(id); ok && r.State == doc.StateErased {
			if err := l.markErased(ctx, name, id); err != nil {
				l.log.Warn("cannot mark models as trained on an erased document", "type", name, "error", err)
			}
		}
	}
	if len(missing)+len(surplus) == 0 {
		return nil
	}
	next := have.next()
	if len(surplus) > 0 {
		next, missing = (&remembered{}).next(), reviewed
		defer l.pauseRebuilds(time.Now())
	}
	for i := len(missing) - 1; i >= 0; i-- { // in the order in which they came
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		reading, err := l.cfg.Documents.Reading(ctx, missing[i])
		if err != nil {
			l.log.Warn("cannot read a reviewed document again; nothing is learned from it", "id", missing[i].ID, "error", err)
		} else {
			next.learn(missing[i], t, reading)
		}
		next.Documents[missing[i].ID] = missing[i].Review.At
	}
	next.Revision = t.Revision()
	l.replaceMemory(s, have, next)
	return nil
}

// recount takes over what people said of picked values. The caller holds mu.
func (l *Learner) recount(name string, s *typeState, reviewed []doc.Record) {
	for _, r := range reviewed {
		s.verdicts[r.ID] = verdictsOf(r)
	}
	for id := range s.verdicts {
		r, ok := l.cfg.Documents.Known(id)
		if !ok || r.State == doc.StateErased || r.Review == nil || r.Review.Type != name {
			delete(s.verdicts, id)
		}
	}
}

// difference says which reviews a memory lacks, and which documents it should not
// hold, or not as it does.
func difference(have *remembered, t doc.Type, reviewed []doc.Record) (missing []doc.Record, surplus []doc.ID) {
	now := map[doc.ID]bool{}
	for _, r := range reviewed {
		now[r.ID] = true
		at, ok := have.Documents[r.ID]
		switch {
		case !ok:
			missing = append(missing, r)
		case !at.Equal(r.Review.At) || have.Revision != t.Revision() || have.Learner != learnerVersion:
			surplus = append(surplus, r.ID)
		}
	}
	for id := range have.Documents {
		if !now[id] {
			surplus = append(surplus, id)
		}
	}
	return missing, surplus
}

// count says how many reviews are newer than the newest model.
func (l *Learner) count(name string, reviewed []doc.Record) {
	var newest time.Time
	if es := l.entries(name); len(es) > 0 {
		newest = es[0].MadeAt
	}
	n := 0
	for _, r := range reviewed {
		if r.Review.At.After(newest) {
			n++
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.stateOf(name)
	if s.training.Reviews == 0 && n > 0 {
		s.first = time.Now()
	}
	s.training.Reviews = n
}
