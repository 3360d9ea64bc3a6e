package doc

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc/textmatch"
)

// typesWithoutIdentifyingFields lists the types that have their own check for duplicates, and the type without fields.
var typesWithoutIdentifyingFields = []string{TypeBooked, TypeNotice, "receipt", "purchase_order", "order", "delivery_note", "generic"}

// AcceptsIdentifyingFields reports whether the named type may have [Type.IdentifiedBy].
func AcceptsIdentifyingFields(typeName string) bool {
	return !slices.Contains(typesWithoutIdentifyingFields, typeName)
}

// CanIdentify reports whether f may be among the fields that identify a document.
func (f FieldSpec) CanIdentify() bool {
	return f.Type != Table && f.Type != YesNo && !f.Repeated && !f.Structured
}

// ProposeIdentifyingFields returns the fields with the number and the date of a document of type t, or nil if t has no
// number. The date is included because the number may be that of a customer or a patient.
func (t Type) ProposeIdentifyingFields() (names []string) {
	keys := t.KeyFields()
	for _, fact := range []string{factNumber, factDate} {
		f, ok := t.Field(keys[fact])
		if !ok || !f.CanIdentify() {
			break
		}
		names = append(names, f.Name)
	}
	return names
}

// IdentityKey returns the form in which the values of identifying fields are compared. Like the numbers of invoices, they
// are equal regardless of case, separators and leading zeros.
func IdentityKey(value string) string { return NumberKey(textmatch.Key(value)) }

// currentFieldNames returns names with each former name of a field of t replaced by the field's name.
func (t Type) currentFieldNames(names []string) (current []string) {
	for _, name := range names {
		f, _ := t.Meant(name)
		current = append(current, cmp.Or(f.Name, name))
	}
	return current
}

func (t Type) validateIdentifiedBy() error {
	if len(t.IdentifiedBy) > 0 && !AcceptsIdentifyingFields(t.Name) {
		return Errorf(Invalid, `type %s cannot have "identified_by", because Recto has its own way to compare such documents: remove that member`, t.Name)
	}
	for i, name := range t.IdentifiedBy {
		switch f, ok := t.Field(name); {
		case !ok:
			return Errorf(Invalid, "type %s has no field %q, but identifies its documents by that field: keep the field, or first choose other identifying fields", t.Name, name)
		case !f.CanIdentify():
			return Errorf(Invalid, "field %q cannot identify a document of type %s: choose a field with one value, such as a number, a name or a date", name, t.Name)
		case slices.Contains(t.IdentifiedBy[:i], name):
			return Errorf(Invalid, `type %s has %q twice in "identified_by": remove one`, t.Name, name)
		}
	}
	return nil
}
