package fields

import (
	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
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
