package learn

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// typeCache holds the document types for the duration of a catch-up.
type typeCache struct {
	documents Documents
	known     map[string]cachedType
}

// cachedType is a document type with its revision, which is "" if the type does not exist.
type cachedType struct {
	doc.Type
	revision string
}

func (c typeCache) get(ctx context.Context, name string) (cachedType, error) {
	if t, ok := c.known[name]; ok {
		return t, nil
	}
	t, err := c.documents.Type(ctx, name)
	switch {
	case err == nil:
		c.known[name] = cachedType{t, t.Revision()}
	case doc.CodeOf(err) == doc.NotFound:
		c.known[name], err = cachedType{}, nil
	}
	return c.known[name], err
}

// updateTeachers compares the teachers and verdicts of all types with the changed documents.
func (l *Learner) updateTeachers(ctx context.Context, c changes, types typeCache) error {
	remaining := maps.Clone(c.documents)
	if c.all {
		l.mu.Lock()
		for _, s := range l.types {
			s.stale = true
			for id := range s.teachers {
				remaining[id] = true
			}
		}
		l.mu.Unlock()
		err := l.cfg.Documents.Reviewed(ctx, func(r doc.Record) error {
			delete(remaining, r.ID)
			return l.updateTeacher(ctx, r, types)
		})
		if err != nil {
			return fmt.Errorf("find reviewed documents: %w", err)
		}
	}
	for id := range remaining {
		r, _ := l.cfg.Documents.Known(id)
		r.ID = id // an unknown document teaches nothing
		if err := l.updateTeacher(ctx, r, types); err != nil {
			return err
		}
	}
	if !l.cfg.Documents.IsComplete() {
		return errIndexIncomplete
	}
	return nil
}

// updateTeacher records whether and what the latest revision of a document teaches.
func (l *Learner) updateTeacher(ctx context.Context, r doc.Record, types typeCache) error {
	var x teacher
	name := teachingType(r)
	if name != "" {
		t, err := types.get(ctx, name)
		if err != nil {
			return err
		}
		x = newTeacher(r, t.revision)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.setTeacher(r, name, x)
	return nil
}

// setTeacher records that r teaches the named type as x, and no other type. If name is "", r teaches nothing. The
// caller holds mu.
func (l *Learner) setTeacher(r doc.Record, name string, x teacher) {
	for other, s := range l.types {
		if _, ok := s.teachers[r.ID]; ok && other != name {
			delete(s.teachers, r.ID)
			delete(s.verdicts, r.ID)
			s.stale = true
			s.updateKnowledge()
		}
	}
	if name == "" {
		return
	}
	s := l.stateOf(name)
	old := s.teachers[r.ID]
	if old.Input == x.Input {
		return
	}
	x.Contribution = nil
	s.teachers[r.ID], s.stale = x, true
	delete(s.verdicts, r.ID)
	if x.reviewed {
		s.verdicts[r.ID] = verdictsOf(r)
	}
	if x.reviewed && !old.At.Equal(x.At) {
		s.setUntrainedReviews(s.training.Reviews + 1)
	}
	s.updateKnowledge()
}

// isTeacher reports whether a document taught any type at the last catch-up.
func (l *Learner) isTeacher(id doc.ID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.types {
		if _, ok := s.teachers[id]; ok {
			return true
		}
	}
	return false
}

// setUntrainedReviews sets the number of reviews since the last training.
func (s *typeState) setUntrainedReviews(n int) {
	if s.training.Reviews == 0 && n > 0 {
		s.first = time.Now()
	}
	s.training.Reviews = n
}

// recountReviews limits each type's number of untrained reviews to the reviewed documents that are newer than its
// newest model.
func (l *Learner) recountReviews() {
	for _, name := range l.names() {
		var newest time.Time
		if entries := l.entries(name); len(entries) > 0 {
			newest = entries[0].MadeAt
		}
		l.mu.Lock()
		s, n := l.stateOf(name), 0
		for _, x := range s.teachers {
			if x.reviewed && x.At.After(newest) {
				n++
			}
		}
		s.setUntrainedReviews(min(n, s.training.Reviews))
		l.mu.Unlock()
	}
}

// wantedTeachers returns the teachers that the type's memory should have, oldest first. The caller holds mu.
func (s *typeState) wantedTeachers(forgotten reviewTimes) []teacher {
	out := slices.DeleteFunc(slices.Collect(maps.Values(s.teachers)), func(x teacher) bool { return forgotten.has(x.ID, x.At) })
	slices.SortFunc(out, func(a, b teacher) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) })
	return out[max(0, len(out)-maxRemembered):]
}
