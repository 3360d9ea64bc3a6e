package fields

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// This file reads the fields whose places a user has shown in the type editor; see doc.FieldPlace.

// TakesPlace reports whether a place can teach the field spec of t. It can teach a single value, unless the rules for
// invoices, which check their values against each other, read that value.
func TakesPlace(t doc.Type, spec doc.FieldSpec) bool {
	isSingle := spec.Type != doc.Table && !spec.Repeated && !spec.Structured
	return isSingle && (lesson.ReadsByExamples(t) || spec.Role() == doc.RoleNone)
}

// LearnPlaces returns the example that the places of t on the document id give, or nil if they teach nothing.
func LearnPlaces(t doc.Type, id doc.ID, words doc.Reading) *induction.Example {
	a, hints := induction.Answer{ID: id, IsPartial: true, IsReviewed: true}, NewFinder(words, t).Hints()
	for i, place := range t.Places {
		spec, isDefined := t.Meant(place.Field)
		if !isDefined || place.Document != id || !TakesPlace(t, spec) {
			continue
		}
		raw := textAt(words, place)
		parsed, ok := value.Parse(spec.Type, raw, hints)
		if !ok || parsed.Value == "" || parsed.Doubts&value.Unexplained != 0 {
			continue
		}
		a.At, a.Corrected = time.Unix(int64(i), 0), append(a.Corrected, spec.Name) // a later place outranks an earlier one
		a.Result.Fields = append(a.Result.Fields, doc.Field{
			Name: spec.Name, Type: spec.Type, Value: parsed.Value, Raw: raw, Page: place.Page, Box: &place.Box, Source: doc.FromPerson,
		})
	}
	return induction.Learn(t, words, a)
}

// ReadByPlace returns the value that place alone gives its own document, or "" if the place teaches nothing.
func ReadByPlace(t doc.Type, place doc.FieldPlace, words doc.Reading) string {
	place.Document = "preview" // an example needs an ID, which an uploaded file lacks
	t.Places = []doc.FieldPlace{place}
	example := LearnPlaces(t, place.Document, words)
	if example == nil {
		return ""
	}
	known := lesson.Knowledge{Memory: lesson.WithPlaces(nil, []*induction.Example{example})}
	result := doc.Result{Fields: Extract(words, t, known, nil).Fields}
	return doc.JoinValues(result.Values(place.Field))
}

// textAt returns the words whose centres lie in place.
func textAt(words doc.Reading, place doc.FieldPlace) string {
	if place.Page > len(words.Pages) {
		return ""
	}
	var texts []string
	for _, w := range words.Pages[place.Page-1].Words {
		x, y := (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2
		if b := place.Box; b[0] <= x && x < b[2] && b[1] <= y && y < b[3] {
			texts = append(texts, w.Text)
		}
	}
	return strings.Join(texts, " ")
}

// applyPlaces returns fs with the values at the places of t. A place outranks the rules, and reviews outrank a place.
func (r *reader) applyPlaces(t doc.Type, fs []doc.Field, memory *lesson.Memory) []doc.Field {
	if len(t.Places) == 0 {
		return fs
	}
	reading := lesson.ReadPlaces(memory, t, doc.Reading{Pages: r.page.Layout.Pages})
	for _, spec := range t.Fields {
		v, found := reading.Values[spec.Name], induction.ValuesOf(doc.Result{Fields: fs}, spec)
		isReviewed := slices.Contains(r.byExamples, spec.Name) || slices.ContainsFunc(found, IsTaughtByReviews)
		if isReviewed || len(t.PlacesOf(spec.Name)) == 0 {
			continue
		}
		if len(v.Fields) == 0 && len(found) == 0 {
			v = reading.AtPosition(spec)
		}
		if len(v.Fields) != 1 || v.Fields[0].Box == nil {
			continue
		}
		// A label outranks a place whose surroundings have changed. Invoices have too many layouts for any doubtful place.
		hasMoved := slices.ContainsFunc(v.Doubts, func(d induction.Doubt) bool { return d.Change != "" })
		if hasMoved && len(found) > 0 || !isCertain(v) && !lesson.ReadsByExamples(t) {
			continue
		}
		if isCertain(v) {
			r.byPlaces = append(r.byPlaces, spec.Name)
		}
		if HaveSameData(found, v.Fields) {
			continue
		}
		f := v.Fields[0]
		if f.Type == doc.Money {
			f.Currency = r.page.Hints.Currency
		}
		if len(found) > 0 {
			f.Alternatives = []doc.Alternative{{Value: found[0].Value, Confidence: min(found[0].Confidence, 1-f.Confidence)}}
		}
		fs = setField(t, fs, f)
	}
	return fs
}

// IsTaughtByReviews reports whether f stands where reviewers have confirmed it on documents in the same layout.
func IsTaughtByReviews(f doc.Field) bool { return slices.Contains(f.Checks, lesson.FromTemplate) }
