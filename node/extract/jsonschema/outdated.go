package jsonschema

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// outdatedGaps returns a remark if an earlier definition of t has read the stored document r, and a field or column of t
// is empty. Of a built-in type, whose definition changes with each release, only those that a user has added count.
func outdatedGaps(t doc.Type, r doc.Record) []doc.ExtractionProblem {
	if !r.State.Settled() || r.Result.TypeRevision == "" {
		return nil
	}
	var builtIn doc.Type
	if !types.IsCustom(t) {
		builtIn, _ = types.Find(types.Shipped(), t.Name) // without a built-in definition, all fields count
	}
	var reviewed map[string]string
	if r.Review != nil && r.Review.Type == t.Name {
		reviewed = r.Review.Stands()
	}
	var gaps []string
	for _, spec := range t.Fields {
		f := r.Result.Field(spec.Name)
		shipped, isShipped := builtIn.Field(spec.Name)
		label, isReviewed := reviewed[spec.Name]
		isKnownEmpty := isReviewed && label == "" || slices.Contains(r.Result.Empty, spec.Name)
		title := cmp.Or(spec.Title, spec.Name)
		if f == nil && !isShipped && !isKnownEmpty {
			gaps = append(gaps, title)
		}
		for _, column := range spec.Columns {
			hasCell := func(row []doc.Field) bool { return (&doc.Result{Fields: row}).Field(column.Name) != nil }
			_, isShipped := doc.Type{Fields: shipped.Columns}.Field(column.Name)
			if f != nil && !isShipped && len(f.Rows) > 0 && !slices.ContainsFunc(f.Rows, hasCell) {
				gaps = append(gaps, title+" ("+cmp.Or(column.Title, column.Name)+")")
			}
		}
	}
	if len(gaps) == 0 || r.Result.TypeRevision == types.Revision(t) {
		return nil
	}
	const message = "the type has been edited since the document was read; update the document to look for: "
	return []doc.ExtractionProblem{{Code: doc.ProblemOutdated, Message: message + strings.Join(gaps, ", ")}}
}
