package learn

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/learn/layoutstats"
	"github.com/recto-edge/recto/node/store/setting"
)

// kindFreeAreas is the kind of the settings that list the free areas of a document type. The key is the type's name.
const kindFreeAreas = "free_areas"

// maxFreeAreas keeps the list of a type below the size limit of a setting.
const maxFreeAreas = 300

// storedArea is a free area with its layout. It holds no text, and depends on no document.
type storedArea struct {
	doc.FreeArea
	Layout induction.LayoutKey `json:"layout"`
}

func (a storedArea) appliesTo(examples []*induction.Example) bool {
	return slices.ContainsFunc(examples, a.Layout.Matches)
}

func (l *Learner) storedAreas(typeName string) setting.Setting[[]storedArea] {
	return setting.New[[]storedArea](l.cfg.State, kindFreeAreas, typeName)
}

// freedMemory caches a memory with the free areas of its type, so that the pointer changes only if either does.
type freedMemory struct {
	plain, freed *lesson.Memory
	setting      []byte
}

// memoryWithFreeAreas returns the memory with which documents of a type are read, or nil. It compares the setting on
// each call, so a reading never begins with an area that this node knows to be undone. The caller holds mu.
func (l *Learner) memoryWithFreeAreas(typeName string, s *typeState) *lesson.Memory {
	raw, _, _ := l.cfg.State.Get(kindFreeAreas, typeName)
	if plain := s.uncalibrated.Memory; s.freed.plain != plain || !bytes.Equal(s.freed.setting, raw) {
		var areas []lesson.FreeArea
		stored, _ := l.storedAreas(typeName).Lookup() // an unreadable setting frees nothing
		for _, a := range stored {
			areas = append(areas, lesson.FreeArea{ID: a.ID, Layout: a.Layout})
		}
		s.freed = freedMemory{plain, lesson.WithFreeAreas(plain, areas), raw}
	}
	return s.freed.freed
}

// examplesOf returns the examples that the given documents are for a type.
func (l *Learner) examplesOf(typeName string, documents []doc.ID) []*induction.Example {
	wanted := map[doc.ID]bool{}
	for _, id := range documents {
		wanted[id] = true
	}
	return slices.DeleteFunc(l.Memory(typeName).AllExamples(), func(e *induction.Example) bool { return !wanted[e.ID] })
}

// FreeAreas returns the free areas of the layout that the given documents have taught, oldest first.
func (l *Learner) FreeAreas(typeName string, layout []doc.ID) (areas []doc.FreeArea) {
	stored, _ := l.storedAreas(typeName).Lookup()
	if len(stored) == 0 {
		return nil
	}
	examples := l.examplesOf(typeName, layout)
	for _, a := range stored {
		if a.appliesTo(examples) && !slices.ContainsFunc(areas, func(o doc.FreeArea) bool { return o.ID == a.ID }) {
			areas = append(areas, a.FreeArea)
		}
	}
	return areas
}

var (
	errAreaNotOffered = doc.Errorf(doc.Invalid, "cannot let the text vary, because this document offers no such area: reload the document")
	errAreaNotFree    = doc.Errorf(doc.NotFound, "the layout has no such free area: the choice may have been undone already")
	errUnchanged      = errors.New("the free areas are unchanged")
)

// FreeArea allows the text to vary in an area that the document r offers, for all documents in its layout and on all
// nodes. If the area is free already, it returns the earlier choice. Errors: Invalid, Conflict, Unavailable.
func (l *Learner) FreeArea(ctx context.Context, r doc.Record, areaID, by string) (doc.FreeArea, error) {
	offered, ok := layoutstats.OfferedArea(r, areaID)
	if !ok {
		return doc.FreeArea{}, errAreaNotOffered
	}
	if err := l.WaitCurrent(ctx); err != nil {
		return doc.FreeArea{}, err
	}
	words, err := l.cfg.Documents.Reading(ctx, r)
	if err != nil {
		return doc.FreeArea{}, err
	}
	examples := l.Memory(r.Result.Type).AllExamples()
	area := storedArea{
		doc.FreeArea{TextArea: offered, Document: r.ID, By: by, At: time.Now().UTC()}, induction.NewLayoutKey(examples, r.ID, words),
	}
	if area.Layout == nil {
		return doc.FreeArea{}, doc.Errorf(doc.Conflict, "cannot let the text vary, because the layout of this document is no longer known: reprocess the document")
	}
	nearest := induction.Nearest(examples, r.ID, words)
	err = l.updateAreas(ctx, r.Result.Type, func(stored []storedArea) ([]storedArea, error) {
		if i := slices.IndexFunc(stored, func(a storedArea) bool { return a.ID == areaID && a.Layout.Matches(nearest) }); i >= 0 {
			area = stored[i]
			return stored, nil
		}
		if len(stored) >= maxFreeAreas { // make room by dropping the areas of layouts that have no example left
			stored = slices.DeleteFunc(stored, func(a storedArea) bool { return !a.appliesTo(examples) })
		}
		if len(stored) >= maxFreeAreas {
			return nil, doc.Errorf(doc.Conflict, "cannot let the text vary, because the document type has too many free areas: undo some on its tab Layouts")
		}
		return append(stored, area), nil
	})
	return area.FreeArea, err
}

// IsAreaFree reports whether an area that the document r offers has been freed since r was read.
func (l *Learner) IsAreaFree(ctx context.Context, r doc.Record, areaID string) bool {
	stored, _ := l.storedAreas(r.Result.Type).Lookup()
	if !slices.ContainsFunc(stored, func(a storedArea) bool { return a.ID == areaID }) {
		return false
	}
	words, err := l.cfg.Documents.Reading(ctx, r)
	if err != nil {
		return false
	}
	nearest := induction.Nearest(l.Memory(r.Result.Type).AllExamples(), r.ID, words)
	return nearest != nil && slices.ContainsFunc(stored, func(a storedArea) bool { return a.ID == areaID && a.Layout.Matches(nearest) })
}

// UnfreeArea undoes FreeArea in the layout of the document r, which need not offer the area. It changes no document.
// Errors: NotFound, Unavailable.
func (l *Learner) UnfreeArea(ctx context.Context, r doc.Record, areaID string) error {
	if r.Result == nil {
		return errAreaNotFree
	}
	examples, err := l.layoutOf(ctx, r)
	if err != nil {
		return err
	}
	return l.updateAreas(ctx, r.Result.Type, func(stored []storedArea) ([]storedArea, error) {
		isUndone := func(a storedArea) bool { return a.ID == areaID && (a.Document == r.ID || a.appliesTo(examples)) }
		if !slices.ContainsFunc(stored, isUndone) {
			return nil, errAreaNotFree
		}
		return slices.DeleteFunc(stored, isUndone), nil
	})
}

// layoutOf returns the examples of the layout of r, as TypeLayouts groups them. r must have a result.
func (l *Learner) layoutOf(ctx context.Context, r doc.Record) ([]*induction.Example, error) {
	if err := l.WaitCurrent(ctx); err != nil {
		return nil, err
	}
	name := r.Result.Type
	layouts := l.TypeLayouts(name)
	find := func(id doc.ID) int {
		return slices.IndexFunc(layouts, func(layout []doc.ID) bool { return slices.Contains(layout, id) })
	}
	i := find(r.ID)
	if i < 0 {
		words, err := l.cfg.Documents.Reading(ctx, r)
		if err != nil {
			return nil, err
		}
		if nearest := induction.Nearest(l.Memory(name).AllExamples(), r.ID, words); nearest != nil {
			i = find(nearest.ID)
		}
	}
	if i < 0 {
		return nil, nil
	}
	return l.examplesOf(name, layouts[i]), nil
}

// forgetFreeAreas removes the free areas of the layout that the given documents have taught.
func (l *Learner) forgetFreeAreas(ctx context.Context, typeName string, layout []doc.ID) error {
	examples := l.examplesOf(typeName, layout)
	return l.updateAreas(ctx, typeName, func(stored []storedArea) ([]storedArea, error) {
		return slices.DeleteFunc(stored, func(a storedArea) bool { return a.appliesTo(examples) }), nil
	})
}

// DeleteFreeAreas removes all free areas of a document type. Call it before the type is deleted.
func (l *Learner) DeleteFreeAreas(ctx context.Context, typeName string) error {
	if stored := l.storedAreas(typeName); stored.Exists() {
		return stored.Delete(ctx)
	}
	return nil
}

// updateAreas stores the list that change makes of a type's free areas, unless that list is the same. An unreadable list
// counts as empty.
func (l *Learner) updateAreas(ctx context.Context, typeName string, change func([]storedArea) ([]storedArea, error)) error {
	err := l.storedAreas(typeName).Update(ctx, func(old []storedArea, _ uint64, _ error) ([]storedArea, error) {
		next, err := change(slices.Clone(old))
		if err == nil && slices.EqualFunc(old, next, func(a, b storedArea) bool { return a.FreeArea == b.FreeArea }) {
			err = errUnchanged
		}
		return next, err
	})
	if errors.Is(err, errUnchanged) {
		return nil
	}
	return err
}
