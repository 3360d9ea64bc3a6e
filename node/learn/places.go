package learn

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// A type's places (doc.FieldPlace) name documents that teach single fields, whatever their state. Their examples are
// never stored: each node derives them when it starts, when the type changes, and when one of the documents is erased.

// shownPlaces holds the examples of a type's places.
type shownPlaces struct {
	revision  string          // of the type
	documents map[doc.ID]bool // whether each document that the places name was stored
	examples  []*induction.Example
	hasFailed bool // the words of a document could not be loaded

	plain, view *lesson.Memory // view is plain with the examples
}

// addTo returns m, which may be nil, with the examples. It returns the same view for as long as m is the same.
func (p *shownPlaces) addTo(m *lesson.Memory) *lesson.Memory {
	if p.view == nil || p.plain != m {
		p.plain, p.view = m, lesson.WithPlaces(m, p.examples)
	}
	return p.view
}

// learnPlaces brings the places of all types up to date. Unless all may have changed, it looks only at the types that
// had places.
func (l *Learner) learnPlaces(ctx context.Context, c changes, types typeCache) error {
	have := map[string]shownPlaces{}
	if c.all {
		for name := range l.cfg.State.List(l.cfg.TypeKind) {
			have[name] = shownPlaces{}
		}
	}
	l.mu.Lock()
	for name, s := range l.types {
		if len(s.places.documents) > 0 {
			have[name] = s.places
		}
	}
	l.mu.Unlock()
	for name, old := range have {
		t, err := types.get(ctx, name)
		if err != nil {
			return err
		}
		next := shownPlaces{revision: t.revision, documents: map[doc.ID]bool{}}
		for _, place := range t.Places {
			r, isKnown := l.cfg.Documents.Known(place.Document)
			next.documents[place.Document] = isKnown && r.State != doc.StateErased
		}
		isCurrent := old.revision == next.revision && maps.Equal(old.documents, next.documents) && (!old.hasFailed || !c.all)
		if isCurrent || len(old.documents)+len(next.documents) == 0 {
			continue
		}
		l.loadPlaces(ctx, t.Type, &next)
		l.mu.Lock()
		l.stateOf(name).places = next
		l.mu.Unlock()
		if l.hasLostDocument(next) { // erased while it was loaded
			l.markAllStale()
		}
	}
	return ctx.Err()
}

// loadPlaces adds to p the examples of its stored documents, oldest first.
func (l *Learner) loadPlaces(ctx context.Context, t doc.Type, p *shownPlaces) {
	for id, isStored := range p.documents {
		if !isStored {
			continue
		}
		r, _ := l.cfg.Documents.Known(id)
		attempt, cancel := context.WithTimeout(ctx, readTimeout)
		words, err := l.loadWords(attempt, r)
		if cancel(); err != nil {
			l.log.Warn("cannot read a document that shows the place of a field", "type", t.Name, "id", id, "error", err)
			p.hasFailed = true
		} else if example := fields.LearnPlaces(t, id, words); example != nil {
			p.examples = append(p.examples, example)
		}
	}
	slices.SortFunc(p.examples, func(a, b *induction.Example) int { return a.At.Compare(b.At) })
}

// hasLostDocument reports whether the document of an example in p is no longer stored.
func (l *Learner) hasLostDocument(p shownPlaces) bool {
	return slices.ContainsFunc(p.examples, func(e *induction.Example) bool {
		r, _ := l.cfg.Documents.Known(e.ID)
		return r.State == doc.StateErased
	})
}

// notePlaceChange schedules a catch-up if r is the document of a place, and has arrived or been erased.
func (l *Learner) notePlaceChange(r doc.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.types {
		if wasStored, isNamed := s.places.documents[r.ID]; isNamed && wasStored == (r.State == doc.StateErased) {
			l.markChanged(r.ID)
		}
	}
}
