package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// labelPlaces returns the places of the labels of the fields of t, by field name. It leaves out guessed labels and
// words in running text. A built-in type has so many labels that only exact matches count.
func (r *reader) labelPlaces(t doc.Type, transform layout.Transform) map[string][]doc.Place {
	places := map[string][]doc.Place{}
	for _, m := range r.page.Matches {
		name := r.page.Fields[m.Field].Name
		isLabel := m.Edge || m.At.From == m.Row.CellOf(m.At.From).From
		if isLabel && (m.Sim == 1 || types.IsCustom(t)) && !r.lesson.Guessed.HasLabel(name, m.Form) {
			places[name] = append(places[name], transform.ToOriginal(doc.Place{Page: r.page.PageNumber(m.Row.Page), Box: m.Row.BoxOf(m.At)}))
		}
	}
	return places
}

// malformedEntries returns a field with its printed text, but without a value, for each entry of a user's type that
// lacks the format of its field. It leaves out the fields that fs has, and those that the confirmed examples have read.
func (r *reader) malformedEntries(t doc.Type, fs []doc.Field, transform layout.Transform) (entries []doc.Field) {
	if !types.IsCustom(t) {
		return nil
	}
	for i, spec := range r.page.Fields {
		if validate.HasField(fs, spec.Name) || slices.Contains(r.byExamples, spec.Name) {
			continue
		}
		if c, ok := (forms.Reader{Page: r.page}).MalformedEntry(i, r.lesson.Guessed.HasLabel); ok {
			at := transform.ToOriginal(doc.Place{Page: r.page.PageNumber(c.Page), Box: c.Box})
			entries = append(entries, doc.Field{Name: spec.Name, Type: spec.Type, Raw: c.Raw, Page: at.Page, Box: &at.Box, Source: r.sourceOf(c)})
		}
	}
	return entries
}
