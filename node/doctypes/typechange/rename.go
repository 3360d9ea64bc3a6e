package typechange

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// Rename returns after, an edit of before, in which added fields and columns continue removed ones. renamed maps each
// Loss.Path to a Candidate.Name.
//
// In a type with a JSON Schema, the added property takes the stored name of the removed one, so that values, reviews and
// examples apply at once. In other types the name is the JSON name. There the former name becomes an alias for
// WithCurrentNames. Errors: Invalid.
func Rename(before, after doc.Type, renamed map[string]string) (doc.Type, error) {
	hasSchema, moves := len(after.Schema) > 0, map[string]string{}
	after.Fields = slices.Clone(after.Fields)
	for _, path := range slices.Sorted(maps.Keys(renamed)) { // a table precedes its columns
		former, specs, from, to := before.Fields, after.Fields, path, renamed[path]
		table, column, isColumn := strings.Cut(path, ".")
		if isColumn {
			successors, _ := pair(former, specs)
			old, _ := before.Field(table)
			former, specs, from = old.Columns, slices.Clone(successors[table].Columns), column
			if i := indexOf(after.Fields, successors[table].Name); i >= 0 {
				after.Fields[i].Columns, table = specs, after.Fields[i].Name
			}
		}
		if !continueField(former, specs, from, to, hasSchema) {
			return after, doc.Errorf(doc.Invalid,
				"cannot rename %q to %q: choose a removed and an added field, and use each only once", path, to)
		}
		if hasSchema {
			from, to = to, from
		}
		if isColumn {
			from, to = table+"."+from, table+"."+to
		}
		after.Needed, after.Checks = replaceName(after.Needed, from, to), replaceName(after.Checks, from, to)
		after.IdentifiedBy = replaceName(after.IdentifiedBy, from, to)
		moves[from] = to
	}
	after.Rules = renameInRules(after, moves)
	return after, nil
}

// continueField changes the field to of specs, in place, so that it continues the field from of former. It reports
// whether that is possible, or is already the case.
func continueField(former, specs []doc.FieldSpec, from, to string, hasSchema bool) bool {
	successors, added := pair(former, specs)
	if successor, remains := successors[from]; remains {
		return successor.Name == to || hasSchema && strings.HasSuffix(successor.Pointer, "/"+to)
	}
	old, existed := doc.Type{Fields: former}.Field(from)
	if !existed || indexOf(added, to) < 0 {
		return false
	}
	spec := &specs[indexOf(specs, to)]
	aliases := slices.Concat(spec.Aliases, old.Aliases, []string{old.Name})
	if hasSchema {
		spec.Name, spec.Columns = old.Name, jsonschema.KeepNames(old.Columns, spec.Columns)
		if spec.Type == old.Type { // a schema cannot state these settings
			spec.Hint = cmp.Or(spec.Hint, old.Hint)
		}
		if len(spec.Labels) == 0 {
			spec.Labels = old.Labels
		}
	}
	slices.Sort(aliases)
	spec.Aliases = slices.DeleteFunc(slices.Compact(aliases), func(name string) bool { return name == spec.Name })
	return isTable(old) == isTable(*spec)
}

func indexOf(specs []doc.FieldSpec, name string) int {
	return slices.IndexFunc(specs, func(spec doc.FieldSpec) bool { return spec.Name == name })
}

var fieldName = regexp.MustCompile(`[\w.]+`)

// replaceName returns texts, which are field names or equations, with another name for a field or for a
// column, which is written as table.column.
func replaceName(texts []string, from, to string) []string {
	texts = slices.Clone(texts)
	for i, text := range texts {
		texts[i] = fieldName.ReplaceAllStringFunc(text, func(name string) string {
			if strings.HasPrefix(name+".", from+".") {
				return to + name[len(from):]
			}
			return name
		})
	}
	return texts
}
