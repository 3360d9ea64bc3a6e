package extract

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
)

// inDoubt is the confidence in what the page neither confirms nor contradicts: a person is asked.
const inDoubt = 0.6

// named gives the first field of a name, nil for none.
func named(fs []doc.Field, name string) *doc.Field { return (&doc.Result{Fields: fs}).Field(name) }

// copyOf gives a copy of the first field of a name; an empty one where there is none.
func copyOf(fs []doc.Field, name string) doc.Field { return *cmp.Or(named(fs, name), &doc.Field{}) }

func proven(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }

// with and without give new lists of checks: fields share theirs with their copies.
func with(checks []string, check string) []string {
	if slices.Contains(checks, check) {
		return checks
	}
	return append(slices.Clone(checks), check)
}

func without(checks []string, names ...string) []string {
	return slices.DeleteFunc(slices.Clone(checks), func(c string) bool { return slices.Contains(names, c) })
}

func typeNamed(types []doc.Type, name string) (doc.Type, bool) {
	if i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == name }); i >= 0 {
		return types[i], true
	}
	return doc.Type{}, false
}
