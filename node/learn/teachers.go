package learn

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/digestcodec"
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
		err := l.cfg.Documents.Teachers(ctx, func(id doc.ID, digest []byte) error {
			delete(remaining, id)
			return l.restoreTeacher(id, digest)
		})
		if doc.CodeOf(err) == doc.Unavailable {
			return errIndexIncomplete
		}
		if err != nil {
			return fmt.Errorf("find reviewed documents: %w", err)
		}
	}
	for ids := slices.Collect(maps.Keys(remaining)); ; {
		for _, id := range ids {
			r, _ := l.cfg.Documents.Known(id)
			r.ID = id // an unknown document teaches nothing
			if err := cmp.Or(ctx.Err(), l.updateTeacher(ctx, r, types)); err != nil {
				return err
			}
		}
		if ids = l.wantedWithoutInput(); len(ids) == 0 {
			break
		}
	}
	if !l.cfg.Documents.IsComplete() {
		return errIndexIncomplete
	}
	return nil
}

// restoreTeacher records a teacher from the result of Digest. The teacher has no Input, which only the teachers that
// are remembered need.
func (l *Learner) restoreTeacher(id doc.ID, digest []byte) error {
	var s teacherSummary
	if err := digestcodec.Decode(digest, s.code); err != nil {
		return fmt.Errorf("document %s: %w", id, err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.putTeacher(s.typeName, teacher{ID: id, At: s.at, IsUnconfirmed: s.isUnconfirmed, reviewed: s.reviewed}, s.verdicts)
	return nil
}

// wantedWithoutInput returns the teachers that should be remembered, but whose records have not been read.
func (l *Learner) wantedWithoutInput() (ids []doc.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.types {
		if !s.stale {
			continue
		}
		for _, x := range s.wantedTeachers(l.forgottenReviews()) {
			if x.Input == "" {
				ids = append(ids, x.ID)
			}
		}
	}
	return ids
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
	x.ID = r.ID
	l.putTeacher(name, x, summariseTeacher(r).verdicts)
}

// putTeacher is setTeacher for a caller that has the document's verdicts instead of its record.
func (l *Learner) putTeacher(name string, x teacher, verdicts []verdict) {
	for other, s := range l.types {
		if _, ok := s.teachers[x.ID]; ok && other != name {
			delete(s.teachers, x.ID)
			delete(s.verdicts, x.ID)
			s.stale = true
			s.updateKnowledge()
		}
	}
	if name == "" {
		return
	}
	s := l.stateOf(name)
	old := s.teachers[x.ID]
	if x.Input != "" && old.Input == x.Input {
		return
	}
	x.Contribution = nil
	s.teachers[x.ID], s.stale = x, true
	delete(s.verdicts, x.ID)
	if x.reviewed {
		s.verdicts[x.ID] = verdicts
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
	room := map[bool]int{false: maxRemembered, true: maxRememberedAnswers} // so that answers displace no review
	kept := len(out)
	for _, x := range slices.Backward(out) {
		if room[x.IsUnconfirmed]--; room[x.IsUnconfirmed] >= 0 {
			kept--
			out[kept] = x
		}
	}
	return out[kept:]
}
