package doctypes

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// clickedValue is a value that the user has clicked in the previewed document.
type clickedValue struct {
	Value string    `json:"value"`
	Place doc.Place `json:"place"`
}

// withPlaces returns t with the added places, which replace those of their fields on the same documents, and without
// the places of removed fields.
func withPlaces(t doc.Type, added []doc.FieldPlace) doc.Type {
	var places []doc.FieldPlace
	for _, p := range slices.Concat(t.Places, added) {
		if spec, ok := t.Meant(p.Field); ok {
			p.Field = spec.Name
			isReplaced := func(old doc.FieldPlace) bool { return old.Field == p.Field && old.Document == p.Document }
			places = append(slices.DeleteFunc(places, isReplaced), p)
		}
	}
	t.Places = places
	return t
}

// findObstacle returns why a click cannot teach the field spec, as a key below "editor.unlearnable_", or "" if it can.
func (v *foundValues) findObstacle(spec doc.FieldSpec, click clickedValue) string {
	found := v.outcome.Result.Field(spec.Name)
	place := doc.FieldPlace{Field: spec.Name, Page: max(1, click.Place.Page), Box: click.Place.Box}
	t := v.docType
	t.Name = cmp.Or(t.Name, jsonschema.AdHocName)
	switch {
	case !fields.TakesPlace(t, spec):
		return "field"
	case found != nil && fields.IsTaughtByReviews(*found):
		return "reviewed"
	case !matchesPrinted(spec.Type, fields.ReadByPlace(t, place, v.outcome.Reading), click.Value):
		return "value"
	}
	return ""
}
