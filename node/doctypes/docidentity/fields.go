package docidentity

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/textmatch"
	"github.com/recto-edge/recto/node/doctypes/typechange"
)

// Fields is the attribute of two documents that agree in the identifying fields of their type.
const Fields = "fields"

// ValueOf returns the value that r, a result of type t, has in a field, also under a former name of that field.
func ValueOf(t doc.Type, r *doc.Result, field string) string {
	spec, _ := t.Field(field)
	value := valueOf(r, field)
	for _, name := range typechange.FormerNames(t, spec) {
		value = cmp.Or(value, valueOf(r, name))
	}
	return value
}

// Values returns the values that r has in the identifying fields of its type t.
func Values(t doc.Type, r *doc.Result) (values []string) {
	for _, field := range t.IdentifiedBy {
		values = append(values, ValueOf(t, r, field))
	}
	return values
}

// Keys returns the values that identify r, a result of type t, in the form in which they are compared. It returns nil if r
// has none of them. If r lacks some, the rest does not identify it, so Keys adds the values of all fields.
func Keys(t doc.Type, r *doc.Result) []string {
	keys := Values(t, r)
	for i, field := range t.IdentifiedBy {
		// The sign and the decimal point of a quantity matter.
		if spec, _ := t.Field(field); !slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent}, spec.Type) {
			keys[i] = doc.IdentityKey(keys[i])
		}
	}
	if cmp.Or(keys...) == "" {
		return nil
	}
	if slices.Contains(keys, "") {
		for _, spec := range t.Fields {
			keys = append(keys, textmatch.Key(ValueOf(t, r, spec.Name)))
		}
	}
	return keys
}
