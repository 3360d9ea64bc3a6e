package review

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// applyWithConstraints is like apply, but a correction that enters a value which breaks a constraint is no approval, and
// ends an earlier one. The page may print that value, so it is stored, and a reviewer who has seen the finding may approve it.
func (e *edit) applyWithConstraints(t doc.Type, words doc.Reading, by string, at time.Time) (doc.Record, error) {
	next, err := e.apply(t, words, by, at)
	if err != nil || !addsViolation(t.Fields, e.base.Result.Fields, next.Result.Fields) {
		return next, err
	}
	if e.Approve {
		e.Approve = false
		if next, err = e.apply(t, words, by, at); err != nil {
			return next, err
		}
	}
	next.Review.Unapproved = true
	return next, nil
}

// addsViolation reports whether after has a value or a cell that before lacks, and that breaks a constraint of specs.
func addsViolation(specs []doc.FieldSpec, before, after []doc.Field) bool {
	type entry struct{ name, value string }
	surplus, rows := map[entry]int{}, map[string][2][]doc.Field{}
	for side, fs := range [][]doc.Field{before, after} {
		for _, f := range fs {
			surplus[entry{f.Name, f.Value}] += 2*side - 1
			if cells := rows[f.Name]; len(f.Rows) > 0 {
				cells[side] = slices.Concat(f.Rows...)
				rows[f.Name] = cells
			}
		}
	}
	for e, n := range surplus {
		spec, _ := doc.Type{Fields: specs}.Field(e.name)
		if cells := rows[e.name]; n > 0 && jsonschema.BreaksConstraint(spec, e.value) ||
			spec.Type == doc.Table && addsViolation(spec.Columns, cells[0], cells[1]) {
			return true
		}
	}
	return false
}
