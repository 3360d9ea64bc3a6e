package extract

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
)

// unverifiedConfidence is the confidence of a value that the page neither confirms nor contradicts, which leads to
// a review.
const unverifiedConfidence = 0.6

// findField returns the first field with the given name, or nil.
func findField(fs []doc.Field, name string) *doc.Field { return (&doc.Result{Fields: fs}).Field(name) }

// fieldOrZero returns a copy of the first field with the given name, or a zero Field.
func fieldOrZero(fs []doc.Field, name string) doc.Field {
	return *cmp.Or(findField(fs, name), &doc.Field{})
}

// isPageConfirmed reports whether other evidence on the page, such as amounts that add up, confirms the field's
// value. This is recorded as the check page.Proven.
func isPageConfirmed(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }

func findType(types []doc.Type, name string) (doc.Type, bool) {
	if i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == name }); i >= 0 {
		return types[i], true
	}
	return doc.Type{}, false
}
