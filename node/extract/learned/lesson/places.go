package lesson

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// shownPlaces returns, by field name, the places at which the reviewer was shown the confirmed values. A typed value has
// none, because its box is only a guess.
func (l Lesson) shownPlaces() map[string][]doc.Place {
	places := map[string][]doc.Place{}
	for _, f := range l.Fields {
		if f.Box != nil && f.Source != doc.FromPerson && l.Labels[f.Name] != "" && template.Same(f.Type, f.Value, l.Labels[f.Name]) {
			places[f.Name] = append(places[f.Name], doc.Place{Page: f.Page, Box: *f.Box})
		}
	}
	return places
}

// placesOf returns the places that the reviewer pointed at for a field, or else those at which its value was shown.
func (l Lesson) placesOf(field string) []doc.Place {
	if pointed := l.Places[field]; len(pointed) > 0 {
		return pointed
	}
	return l.shownPlaces()[field]
}

// straighten returns places as they are on the pages that t has straightened.
func straighten(places map[string][]doc.Place, t layout.Transform) map[string][]doc.Place {
	out := map[string][]doc.Place{}
	for field, all := range places {
		for _, p := range all {
			out[field] = append(out[field], t.ToStraight(p))
		}
	}
	return out
}

// straightenFields returns a copy of fs with the boxes as they are on the pages that t has straightened.
func straightenFields(fs []doc.Field, t layout.Transform) []doc.Field {
	fs = slices.Clone(fs)
	for i, f := range fs {
		if f.Box != nil {
			fs[i].Box = new(t.ToStraight(doc.Place{Page: f.Page, Box: *f.Box}).Box)
		}
	}
	return fs
}
