// Package jsonschema converts a JSON Schema, as Pydantic, Zod and other extraction tools write it, to a document type.
package jsonschema

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
)

// IsSchema reports whether data is a JSON Schema, and not the definition of a document type.
func IsSchema(data []byte) bool {
	var members map[string]json.RawMessage
	if json.Unmarshal(doc.UTF8(data), &members) != nil || members["fields"] != nil {
		return false
	}
	return slices.ContainsFunc([]string{"properties", "$schema", "$ref", "type", "allOf"}, func(key string) bool { return members[key] != nil })
}

// Convert returns the document type that the JSON Schema in data describes. If name is empty, it is derived from the
// schema's title, and stays empty if there is none. Errors: Invalid.
func Convert(data []byte, name string) (doc.Type, error) {
	data = doc.UTF8(data)
	var syntax json.RawMessage
	if err := json.Unmarshal(data, &syntax); err != nil {
		return doc.Type{}, problem("", types.WithLine(data, err).Error())
	}
	r := &resolver{root: data, targets: map[string]json.RawMessage{}}
	root, err := r.resolve(data, "", nil)
	if err != nil {
		return doc.Type{}, err
	}
	if len(root.Properties) == 0 {
		return doc.Type{}, problem("", `the top level must be an object with "properties"`)
	}
	leaves, err := r.flatten(root, leaf{required: true})
	if err != nil {
		return doc.Type{}, err
	}
	t := doc.Type{Name: cmp.Or(name, types.NameOf(splitWords(root.Title))), Title: titleOf(root.Title, name)}
	if t.Fields, err = r.fieldsOf(leaves, false); err != nil {
		return doc.Type{}, err
	}
	named := t
	named.Name = cmp.Or(t.Name, "unnamed")
	return t, named.Validate()
}

// problem returns the error for the property at path, or for the whole schema if path is empty.
func problem(path, reason string) error {
	if path == "" {
		return doc.Errorf(doc.Invalid, "cannot import the JSON Schema: %s", reason)
	}
	return doc.Errorf(doc.Invalid, "cannot import property %s of the JSON Schema: %s", path, reason)
}

// leaf is a property that is not an object. It becomes one field.
type leaf struct {
	*schema
	path, name    string // with those of the enclosing objects
	title, parent string // of the property itself, and of the enclosing object
	required      bool
}

// flatten returns the properties of an object, with those of nested objects in their place. outer describes the object.
func (r *resolver) flatten(object *schema, outer leaf) (out []leaf, err error) {
	for _, p := range object.Properties {
		l := leaf{path: strings.TrimPrefix(outer.path+"."+p.name, "."), name: outer.name + " " + splitWords(p.name), parent: outer.title}
		if l.schema, err = r.resolve(p.schema, l.path, object.refs); err != nil {
			return nil, err
		}
		l.title, l.required = titleOf(l.Title, p.name), outer.required && !l.Nullable && slices.Contains(object.Required, p.name)
		if l.kind() != "object" {
			out = append(out, l)
			continue
		}
		if len(l.Properties) == 0 {
			return nil, problem(l.path, `an object needs "properties": list them`)
		}
		nested, err := r.flatten(l.schema, l)
		if err != nil {
			return nil, err
		}
		out = append(out, nested...)
	}
	return out, nil
}

// fieldsOf returns a field for each leaf, or a column if areColumns is set.
func (r *resolver) fieldsOf(leaves []leaf, areColumns bool) (out []doc.FieldSpec, err error) {
	for _, l := range leaves {
		f := doc.FieldSpec{Name: types.NameOf(l.name), Title: l.title, Required: l.required && !areColumns}
		f.Description = strings.Join(strings.Fields(l.Description), " ")
		if f.Name == "" || slices.ContainsFunc(out, func(other doc.FieldSpec) bool { return other.Name == f.Name }) {
			return nil, problem(l.path, "its name has no Latin letter, or gives the same field name as another property: rename it")
		}
		if l.parent != "" {
			f.Title = l.parent + " " + lowerFirst(l.title)
			f.Labels = nestedLabels(l, f.Title, leaves)
		}
		switch {
		case l.kind() == "array" && areColumns:
			err = problem(l.path, "a table cannot contain an array: move the array to the top level")
		case l.kind() == "array":
			err = r.setArray(&f, l)
		default:
			err = setScalar(&f, l.schema, l.path)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

// nestedLabels returns the labels of a property in a nested object: its full title, and its own title unless another
// property has that too. The name of a customer is printed after the label "Customer".
func nestedLabels(l leaf, title string, all []leaf) []string {
	switch {
	case strings.EqualFold(l.title, "name"):
		return []string{title, l.parent}
	case slices.ContainsFunc(all, func(other leaf) bool { return other.path != l.path && strings.EqualFold(other.title, l.title) }):
		return []string{title}
	}
	return []string{title, l.title}
}

// setArray makes f a table for an array of objects, and a repeated field for an array of values.
func (r *resolver) setArray(f *doc.FieldSpec, l leaf) error {
	path := l.path + "[]"
	if len(l.Items) == 0 || l.Items[0] != '{' {
		return problem(l.path, `an array needs one schema for all its "items"`)
	}
	items, err := r.resolve(l.Items, path, l.refs)
	switch {
	case err != nil:
		return err
	case items.kind() == "array":
		return problem(l.path, "an array of arrays is not supported: use an array of objects")
	case items.kind() != "object":
		err := setScalar(f, items, path)
		if f.Repeated = true; f.Type == doc.Currency {
			f.Type = doc.Text
		}
		return err
	case len(items.Properties) == 0:
		return problem(path, `an object needs "properties": list them`)
	}
	columns, err := r.flatten(items, leaf{path: path})
	if err != nil {
		return err
	}
	f.Type, f.Labels = doc.Table, nil
	f.Columns, err = r.fieldsOf(columns, true)
	return err
}

// formats maps the values of the keyword "format" to field types. Other formats are text.
var formats = map[string]doc.FieldType{
	"date": doc.Date, "date-time": doc.Date, "duration": doc.Duration, "email": doc.Email, "idn-email": doc.Email, "uuid": doc.Identifier,
	"name": doc.Name, "address": doc.Address, "money": doc.Money, "percent": doc.Percent, "identifier": doc.Identifier, "iban": doc.IBAN,
	"vat_id": doc.VATID, "currency": doc.Currency, "country": doc.Country, "phone": doc.Phone,
}

// setScalar sets the type and the pattern of f from s, the schema of a single value.
func setScalar(f *doc.FieldSpec, s *schema, path string) error {
	switch s.kind() {
	case "boolean":
		f.Type = doc.YesNo
	case "number", "integer":
		if f.Type = formats[s.Format]; f.Type != doc.Money && f.Type != doc.Percent {
			f.Type = doc.Number
		}
	case "string":
		f.Type = cmp.Or(formats[s.Format], doc.Text)
		if f.Type == doc.Text || f.Type == doc.Identifier { // the pattern of a date or an amount describes its printed form
			f.Pattern = cmp.Or(patternOf(s.Enum), s.Pattern)
		}
		if _, err := regexp.Compile(f.Pattern); err != nil {
			return problem(path, "the pattern is not a valid RE2 expression: remove lookarounds and backreferences")
		}
	default:
		return problem(path, `"type" must be string, number, integer, boolean, object or array`)
	}
	return nil
}

// patternOf returns a pattern that matches the options of an enumeration as they may be printed: "bank_transfer" also
// matches "Bank transfer". It returns "" if there are none.
func patternOf(options []any) string {
	var forms []string
	for _, option := range options {
		if option != nil {
			words := strings.Fields(strings.NewReplacer("_", " ", "-", " ").Replace(regexp.QuoteMeta(fmt.Sprint(option))))
			forms = append(forms, strings.Join(words, "[ _-]?"))
		}
	}
	if len(forms) == 0 {
		return ""
	}
	return "(?i)^(" + strings.Join(forms, "|") + ")$"
}

var wordStart = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})`)

// splitWords separates the words of an identifier such as netWeight or net_weight.
func splitWords(identifier string) string {
	return strings.Join(strings.Fields(wordStart.ReplaceAllString(strings.ReplaceAll(identifier, "_", " "), "$1$3 $2$4")), " ")
}

// titleOf returns a title for display. A title that a generator derived from an identifier, such as "NetWeight" or
// "Net Weight", becomes "Net weight". Without a title, the name serves.
func titleOf(title, name string) string {
	if title = strings.TrimSpace(title); strings.Contains(title, " ") && !strings.EqualFold(title, splitWords(name)) {
		return title
	}
	words := strings.Fields(splitWords(cmp.Or(title, name)))
	for i, w := range words {
		words[i] = lowerFirst(w)
	}
	runes := []rune(strings.Join(words, " "))
	if len(runes) > 0 {
		runes[0] = unicode.ToUpper(runes[0])
	}
	return string(runes)
}

// lowerFirst lowers the first letter of text, unless text begins with an abbreviation such as "VAT".
func lowerFirst(text string) string {
	runes := []rune(text)
	if len(runes) > 1 && unicode.IsLower(runes[1]) {
		runes[0] = unicode.ToLower(runes[0])
	}
	return string(runes)
}
