package statement

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// The descriptions of transactions name other accounts, currencies and companies than the statement's own. This file
// keeps them out of the other fields.

// WithoutDescriptions returns pages without the words that describe transactions.
func (s *Statement) WithoutDescriptions(pages []doc.Page) []doc.Page {
	isDescription, out := s.DescriptionFilter(), slices.Clone(pages)
	for i, p := range out {
		out[i].Words = slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return isDescription(doc.Field{Page: p.Number, Box: &w.Box}) })
	}
	return out
}

// DescriptionFilter returns a function that reports whether a field is printed in the description of a transaction.
func (s *Statement) DescriptionFilter() func(doc.Field) bool {
	var texts []doc.Field
	for _, t := range s.transactions {
		for _, p := range t.description {
			texts = append(texts, s.field(doc.FieldSpec{}, "", p))
		}
	}
	boxes := map[int][]doc.Box{}
	for _, f := range s.transform.MapToOriginal(texts) {
		boxes[f.Page] = append(boxes[f.Page], *f.Box)
	}
	return func(f doc.Field) bool {
		return f.Box != nil && slices.ContainsFunc(boxes[f.Page], func(b doc.Box) bool {
			x, y := (f.Box[0]+f.Box[2])/2, (f.Box[1]+f.Box[3])/2
			return b[0] <= x && x <= b[2] && b[1] <= y && y <= b[3]
		})
	}
}
