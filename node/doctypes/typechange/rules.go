package typechange

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/rules"
)

// renameInRules returns the rules of t with the names that its fields have. moves maps other names to these; a column is
// written as table.column, with the table's name in t.
func renameInRules(t doc.Type, moves map[string]string) []doc.Rule {
	current := map[string]string{}
	// withOtherNames adds a copy of each moved field, so that the rules compile with either name.
	withOtherNames := func(specs []doc.FieldSpec, prefix string) []doc.FieldSpec {
		out := slices.Clone(specs)
		for from, to := range moves {
			for _, spec := range specs {
				if prefix+spec.Name == to && indexOf(specs, from[len(prefix):]) < 0 {
					current[from], spec.Name = spec.Name, from[len(prefix):]
					out = append(out, spec)
				}
			}
		}
		return out
	}
	t.Fields = slices.Clone(t.Fields)
	for i, spec := range t.Fields {
		t.Fields[i].Columns = withOtherNames(spec.Columns, spec.Name+".")
	}
	t.Fields = withOtherNames(t.Fields, "")
	return rules.Rename(t, func(field, column string) string {
		if field = cmp.Or(current[field], field); column == "" {
			return field
		}
		return cmp.Or(current[field+"."+column], column)
	})
}
