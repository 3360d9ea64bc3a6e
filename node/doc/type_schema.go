package doc

import (
	"encoding/json"
	"strings"
)

// validateSchema checks the members that tie t to a JSON Schema. Package jsonschema checks their content.
func (t Type) validateSchema() error {
	if len(t.Schema) > 0 && !json.Valid(t.Schema) {
		return Errorf(Invalid, "type %s: \"json_schema\" is not valid JSON", t.Name)
	}
	return validateImported("type "+t.Name, t.Fields)
}

func validateImported(where string, specs []FieldSpec) error {
	pointers := map[string]bool{}
	for _, f := range specs {
		at := where + ", field " + f.Name
		switch {
		case len(f.Schema) > 0 && !json.Valid(f.Schema):
			return Errorf(Invalid, "%s: \"json_schema\" is not valid JSON", at)
		case f.Pointer != "" && (!strings.HasPrefix(f.Pointer, "/") || pointers[f.Pointer]):
			return Errorf(Invalid, "%s: \"pointer\" must be the JSON pointer of a property that no other field has, such as /vendor/name", at)
		case f.Structured && (f.Type != Text || f.Repeated || len(f.Schema) == 0):
			return Errorf(Invalid, "%s: a structured field needs the type text and a \"json_schema\", and cannot be repeated", at)
		}
		pointers[f.Pointer] = true
		if err := validateImported(at, f.Columns); err != nil {
			return err
		}
	}
	return nil
}
