package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

// pinEnteredValues handles a correction that names a derived field with its current value, although the field's inputs
// have changed. r holds the fields before the correction, confirmed those after it, and named the correction's values.
// The result is r with each such field as a value that the reviewer entered, so that it no longer follows its inputs.
//
// It returns false if there is no such field, or if the correction also repeats a value that is unaffected: a program
// that sends back all fields has not chosen any of them.
func pinEnteredValues(r, confirmed doc.Result, t doc.Type, named map[string]string, finder *fields.Finder) (doc.Result, bool) {
	isPinned := false
	r.Fields = slices.Clone(r.Fields)
	for i, f := range r.Fields {
		if label, ok := named[f.Name]; !ok || label != f.Value {
			continue
		}
		if slices.Contains(confirmed.Values(f.Name), f.Value) {
			return doc.Result{}, false
		}
		entered := doc.Field{Name: f.Name, Value: f.Value, Type: f.Type, Currency: f.Currency, Source: doc.FromPerson, Method: "review"}
		locate(&entered, t, finder)
		accept.Propose(&r.Fields[i], entered)
		isPinned = true
	}
	return r, isPinned
}
