// Package lookup finds fields and document types by name.
package lookup

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Field returns the first field with the given name, or nil.
func Field(fs []doc.Field, name string) *doc.Field { return (&doc.Result{Fields: fs}).Field(name) }

// FieldOrZero returns a copy of the first field with the given name, or a zero Field.
func FieldOrZero(fs []doc.Field, name string) doc.Field {
	return *cmp.Or(Field(fs, name), &doc.Field{})
}

// Type returns the document type with the given name, and whether there is one.
func Type(types []doc.Type, name string) (doc.Type, bool) {
	if i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == name }); i >= 0 {
		return types[i], true
	}
	return doc.Type{}, false
}
