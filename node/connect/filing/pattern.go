package filing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/export/filename"
)

var placeholder = regexp.MustCompile(`\{[^{}]*\}`)

func (s Filing) pattern() string { return cmp.Or(s.Pattern, defaultPattern) }

// parsePattern parses a pattern whose placeholders may name the fields of types, also by former names. Errors: Invalid.
func parsePattern(pattern string, types []doc.Type) (filename.Pattern, error) {
	types = slices.Clone(types)
	for i, t := range types {
		types[i].Fields = slices.Clone(t.Fields)
		for _, spec := range t.Fields {
			for _, name := range typechange.FormerNames(t, spec) {
				types[i].Fields = append(types[i].Fields, doc.FieldSpec{Name: name, Type: spec.Type})
			}
		}
	}
	parsed, err := filename.Parse(pattern, pdfExtension, types)
	return parsed.MarkingMissing(), err
}

// typeGroups returns the groups of types that must each have all fields of the pattern: every chosen type on its own, or
// else all types together.
func (s Filing) typeGroups(types []doc.Type) (groups [][]doc.Type) {
	if len(s.Types) == 0 {
		return [][]doc.Type{types}
	}
	for _, t := range types {
		if s.selectsType(t.Name) {
			groups = append(groups, []doc.Type{t})
		}
	}
	return groups
}

// checkFields returns a cause if a field of the pattern has been removed from a filed type.
func (s Filing) checkFields(types []doc.Type) error {
	for _, group := range s.typeGroups(types) {
		for _, braced := range placeholder.FindAllString(s.pattern(), -1) {
			if _, err := parsePattern(braced, group); err != nil {
				return doc.NewCause("field_missing", "the pattern has the placeholder %[1]s, but a filed document type no longer has this field",
					"change the pattern of the filing, or restore the field", braced)
			}
		}
	}
	return nil
}

// stemOf returns the path of the files of r, which must have a result, without an extension.
func (s Filing) stemOf(r doc.Record, types []doc.Type) (string, error) {
	if err := s.checkFields(types); err != nil {
		return "", err
	}
	pattern, err := parsePattern(s.pattern(), types)
	if err != nil {
		return "", err
	}
	if i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == r.Kind() }); i >= 0 {
		r = withAllNames(r, types[i])
	}
	return strings.TrimSuffix(pattern.Name(r), pdfExtension), nil
}

// withAllNames returns r with the values of each renamed field under its current name in t and under all former names.
// The document and the pattern may each be older than a renaming.
func withAllNames(r doc.Record, t doc.Type) doc.Record {
	current := typechange.WithCurrentNames(r, t).Result
	result := *r.Result
	result.Fields = slices.Clone(result.Fields)
	for _, spec := range t.Fields {
		for _, name := range append(typechange.FormerNames(t, spec), spec.Name) {
			for _, f := range current.Fields {
				if f.Name == spec.Name && r.Result.Field(name) == nil {
					f.Name = name
					result.Fields = append(result.Fields, f)
				}
			}
		}
	}
	r.Result = &result
	return r
}
