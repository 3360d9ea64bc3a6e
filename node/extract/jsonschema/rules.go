package jsonschema

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// splitRules returns schema without the keyword "rules", and those rules, so that a model never receives them. The rules
// are nil if there is no such keyword, or if it belongs to another tool. Errors: Invalid.
func splitRules(schema []byte) ([]byte, []doc.Rule, error) {
	decoded, _ := decode(schema) // compile reports a syntax error
	root := asObject(decoded)
	entries, isList := root.get("rules").([]any)
	resemblesRule := func(entry any) bool {
		text, _ := entry.(string)
		return asObject(entry).hasAny("check", "message") || strings.ContainsAny(text, "<=>")
	}
	if isEmpty := isList && len(entries) == 0; !isEmpty && !slices.ContainsFunc(append(slices.Clip(entries), root.get("rules")), resemblesRule) {
		return schema, nil, nil
	}
	rules := []doc.Rule{}
	d := json.NewDecoder(bytes.NewReader(encode(root.get("rules"))))
	if d.DisallowUnknownFields(); d.Decode(&rules) != nil {
		return nil, nil, doc.Errorf(doc.Invalid, `the rules in the schema cannot be read: write "rules" as a list of objects with "check" and "message"`)
	}
	if rules == nil {
		rules = []doc.Rule{}
	}
	return encode(root.without("rules")), rules, nil
}
