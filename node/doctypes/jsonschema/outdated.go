package jsonschema

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
)

// codeOutdated is the code of the doubt that values may be absent only because they have never been looked for.
const codeOutdated = "outdated"

// outdatedGaps returns a doubt if an earlier definition of t has read the stored document r, and a field or column of t
// is empty. It ignores built-in types, whose definitions change with each release.
func outdatedGaps(t doc.Type, r doc.Record) []doc.ExtractionProblem {
	if !r.State.Settled() || r.Result.TypeRevision == "" || !types.IsCustom(t) {
		return nil
	}
	var reviewed map[string]string
	if r.Review != nil && r.Review.Type == t.Name {
		reviewed = r.Review.Stands()
	}
	var gaps []string
	for _, spec := range t.Fields {
		f := r.Result.Field(spec.Name)
		if _, isReviewed := reviewed[spec.Name]; f == nil && !isReviewed && !slices.Contains(r.Result.Empty, spec.Name) {
			gaps = append(gaps, spec.Name)
		}
		for _, column := range spec.Columns {
			hasCell := func(row []doc.Field) bool { return (&doc.Result{Fields: row}).Field(column.Name) != nil }
			if f != nil && len(f.Rows) > 0 && !slices.ContainsFunc(f.Rows, hasCell) {
				gaps = append(gaps, spec.Name+"."+column.Name)
			}
		}
	}
	if len(gaps) == 0 || r.Result.TypeRevision == t.Revision() {
		return nil
	}
	const message = "the type has been edited since the document was read; update the document to look for: "
	return []doc.ExtractionProblem{{Code: codeOutdated, Message: message + strings.Join(gaps, ", ")}}
}
