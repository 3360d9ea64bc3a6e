package filing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/extract/core/types"
)

var placeholder = regexp.MustCompile(`\{[^{}]*\}`)

// reservedFolder matches a path or pattern in the folder of the notices or of the ledger. On a Windows share, those folders also
// have short names.
var reservedFolder = regexp.MustCompile(`(?i)^ *(` + noticeFolder + `|\.recto|recto-?~\d+)[. ]*[/\\]`)

func (s Filing) pattern() string { return cmp.Or(s.Pattern, defaultPattern) }

// parsePattern parses a pattern whose placeholders may name the fields of all, also by former names. Errors: Invalid.
func parsePattern(pattern string, all []doc.Type) (filename.Pattern, error) {
	all = slices.Clone(all)
	for i, t := range all {
		all[i].Fields = slices.Clone(t.Fields)
		for _, spec := range t.Fields {
			for _, name := range typechange.FormerNames(t, spec) {
				all[i].Fields = append(all[i].Fields, doc.FieldSpec{Name: name, Type: spec.Type})
			}
		}
	}
	parsed, err := filename.Parse(pattern, pdfExtension, all)
	return parsed.MarkingMissing(), err
}

// checkFields returns a cause if a filed type that is switched on lacks a field of the pattern.
func (s Filing) checkFields(all []doc.Type) error {
	for _, t := range doc.EnabledTypes(all) {
		if err := s.checkType(t); err != nil && s.selectsType(t.Name) {
			return err
		}
	}
	return nil
}

// checkType returns a cause if no document of type t can have a value for a placeholder of the pattern.
func (s Filing) checkType(t doc.Type) error {
	if braced := s.missingPlaceholder(t); braced != "" {
		return doc.NewCause("field_missing", "the pattern has the placeholder %[1]s, but the document type %[2]s has no such field",
			"change the pattern or the types of the filing, or add the field", braced, t.Name)
	}
	return nil
}

// missingPlaceholder returns the first placeholder of the pattern for which t has no field, or "".
func (s Filing) missingPlaceholder(t doc.Type) string {
	example := doc.Record{Result: &doc.Result{Type: t.Name}}
	for _, spec := range t.Fields {
		f := doc.Field{Name: spec.Name, Type: spec.Type, Value: "2000-01-01"} // valid wherever a placeholder parses a value
		if spec.Type == doc.Money {
			f.Currency = "EUR"
		}
		example.Result.Fields = append(example.Result.Fields, f)
	}
	example = withAllNames(example, t)
	for _, braced := range placeholder.FindAllString(s.pattern(), -1) {
		if _, err := parsePattern(braced, []doc.Type{t}); err != nil || filename.LacksFact(braced, example) {
			return braced
		}
	}
	return ""
}

// stemOf returns the path of the files of r, which must have a result, without an extension.
func (s Filing) stemOf(r doc.Record, all []doc.Type) (string, error) {
	t, _ := types.Find(all, r.Kind()) // a deleted type has no fields
	t.Name = r.Kind()
	if err := s.checkType(t); err != nil {
		return "", err
	}
	pattern, err := parsePattern(s.pattern(), []doc.Type{t})
	if err != nil {
		return "", err
	}
	stem := strings.TrimSuffix(pattern.Name(withAllNames(r, t)), pdfExtension)
	if reservedFolder.MatchString(stem) {
		stem = "_" + stem
	}
	return stem, nil
}

// withAllNames returns r with the values of each renamed field under its current name in t and under all former names.
// The document and the pattern may each be older than a renaming. In a user's type, no other field stands in for the
// party, the number or the date, because removing a field would otherwise change the names unnoticed.
func withAllNames(r doc.Record, t doc.Type) doc.Record {
	current := typechange.WithCurrentNames(r, t).Result
	result := *r.Result
	result.Fields = slices.Clone(result.Fields)
	if types.IsCustom(t) {
		result.KeyFields = map[string]string{}
	}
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
