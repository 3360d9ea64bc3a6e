// Package jsonschema converts a JSON Schema, as Pydantic, Zod and other extraction tools write it, to a document type,
// and returns the results of that type in the shape of the schema.
//
// Nested objects are flattened into fields, and a list of objects becomes a table. Whatever fields and tables cannot
// hold becomes a structured field, whose value is JSON. The package never fetches a reference.
package jsonschema

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/sys/charset"
)

// AdHocName is the name of the type that a schema has if it is sent with a file instead of being imported.
const AdHocName = "schema"

// Limits of a document type that Convert keeps to. doc.Type.Validate enforces them.
const (
	maxFields      = 500
	maxName        = 63
	maxTitle       = 200
	maxDescription = 4000
	maxPattern     = 1000
	maxAllOptions  = 30_000 // characters in the patterns that are made from enumerations
)

// IsSchema reports whether data is a JSON Schema, and not the definition of a document type.
func IsSchema(data []byte) bool {
	var members map[string]json.RawMessage
	if json.Unmarshal([]byte(charset.Decode(data, charset.Hints{Default: charset.UTF8}).Text), &members) != nil || members["fields"] != nil {
		return false
	}
	return slices.ContainsFunc([]string{"properties", "$schema", "$ref", "type", "allOf", "anyOf", "oneOf"}, func(key string) bool { return members[key] != nil })
}

// Convert returns the document type that the JSON Schema in data describes. If name is empty, it is derived from the
// schema's title, and stays empty if there is none. Errors: Invalid.
func Convert(data []byte, name string) (doc.Type, error) {
	if len(data) > MaxSize {
		return doc.Type{}, problem("", fmt.Sprintf("it is larger than %d MiB: remove some properties or options", MaxSize>>20))
	}
	data, rules, err := splitRules([]byte(charset.Decode(data, charset.Hints{Default: charset.UTF8}).Text))
	if err != nil {
		return doc.Type{}, err
	}
	c, err := compile(data)
	if err != nil {
		return doc.Type{}, err
	}
	title := shorten(c.layout.body.text("title"), maxTitle)
	t := doc.Type{Name: cmp.Or(name, types.NameOf(splitWords(title))), Title: titleOf(title, name), Schema: compact(data), Rules: rules}
	if t.Fields, err = fieldsOf(c.document, c.layout); err != nil {
		return doc.Type{}, err
	}
	named := t
	named.Name = cmp.Or(t.Name, "unnamed")
	if err := named.Validate(); err != nil {
		return t, err
	}
	_, err = c.validator()
	return t, err
}

// converter makes the fields of one schema.
type converter struct {
	document
	schemaBytes, optionBytes int
}

// fieldsOf returns the fields of a schema, one for each of layout.leaves.
func fieldsOf(d document, layout *node) ([]doc.FieldSpec, error) {
	count := 0
	for _, n := range layout.leaves() {
		if count++; n.form == formTable {
			count += len(n.item.leaves())
		}
	}
	switch {
	case count > maxFields:
		return nil, problem("", fmt.Sprintf("it has more than %d properties: remove some", maxFields))
	case count == 0, layout.form == formScalar, layout.isDictionary() && layout.body.child("additionalProperties") == nil:
		return nil, problem("", `the top level must be an object with "properties", or an array`)
	}
	leaves := flatten(layout, leaf{required: true})
	if layout.form != formRecord {
		name := topLevelName(layout)
		leaves = []leaf{{node: layout, name: name, title: titleOf("", name)}}
	}
	c := &converter{document: d}
	fields := c.fields(leaves, false)
	if c.schemaBytes > maxExpandedSize {
		return nil, problem("", fmt.Sprintf("it is larger than %d MiB once its references are resolved: remove some properties or options", maxExpandedSize>>20))
	}
	return fields, nil
}

// leaf is a property that becomes one field or column.
type leaf struct {
	*node
	name          string // with those of the enclosing objects
	title, parent string // of the property itself, and of the enclosing object
	context       string // the description of the nearest enclosing object that has one
	required      bool   // like all enclosing objects
}

// flatten returns the properties of a record, with those of nested records in their place. outer describes the record.
func flatten(record *node, outer leaf) (out []leaf) {
	for _, n := range record.children {
		l := leaf{node: n, name: outer.name + " " + splitWords(shorten(n.key, maxTitle)), parent: outer.title, context: outer.context}
		l.title, l.required = titleOf(n.body.text("title"), n.key), outer.required && n.required && !n.nullable
		if n.form != formRecord {
			out = append(out, l)
			continue
		}
		if description := n.body.text("description"); description != "" {
			l.context = "(" + l.title + ": " + shorten(description, maxDescription) + ")"
		}
		out = append(out, flatten(n, l)...)
	}
	return out
}

// fields returns a field for each leaf, or a column if areColumns is set.
func (c *converter) fields(leaves []leaf, areColumns bool) (out []doc.FieldSpec) {
	for i, name := range namesOf(leaves) {
		l := leaves[i]
		f := doc.FieldSpec{Name: name, Title: l.title, Type: doc.Text, Required: l.required && !areColumns, Pointer: l.pointer}
		description := l.body.text("description")
		if l.item != nil {
			description = cmp.Or(description, l.item.body.text("description"))
		}
		f.Description = shorten(strings.Join(strings.Fields(description+" "+l.context), " "), maxDescription)
		if l.parent != "" {
			f.Title = shorten(l.parent+" "+lowerFirst(l.title), maxTitle)
			f.Labels = nestedLabels(l, f.Title, leaves)
		}
		switch l.form {
		case formTable:
			f.Type, f.Labels, f.Columns = doc.Table, nil, c.fields(flatten(l.item, leaf{}), true)
		case formStructured:
			f.Structured, f.Labels, f.Schema = true, nil, c.schemaOf(l.node)
		case formRepeated:
			c.setScalar(&f, l.item)
			if f.Repeated = true; f.Type == doc.Currency {
				f.Type = doc.Text
			}
		default:
			c.setScalar(&f, l.node)
		}
		out = append(out, f)
	}
	return out
}

// namesOf returns a distinct field name for each leaf. Of the leaves whose names collide, the first keeps the name.
func namesOf(leaves []leaf) []string {
	names, taken := make([]string, len(leaves)), map[string]bool{}
	for i, l := range leaves {
		if name := types.NameOf(l.name); name != "" && !taken[name] && !l.isRest && !l.conditional {
			names[i], taken[name] = name, true
		}
	}
	for i, l := range leaves {
		if names[i] == "" {
			name := cmp.Or(types.NameOf(l.name), types.NameOf(l.title), fmt.Sprint("field_", i+1))
			names[i] = freeName(name, func(name string) bool { return taken[name] })
			taken[names[i]] = true
		}
	}
	return names
}

// schemaOf returns the self-contained schema of n, or nil once the schemas of all fields together are too large.
func (c *converter) schemaOf(n *node) json.RawMessage {
	if c.schemaBytes > maxExpandedSize {
		return nil
	}
	out := encode(c.standalone(n.schema.without("title")))
	c.schemaBytes += len(out)
	return out
}

// nestedLabels returns the labels of a property in a nested object: its full title, and its own title unless another
// property has that too. The name of a customer is printed after the label "Customer".
func nestedLabels(l leaf, title string, all []leaf) []string {
	switch {
	case strings.EqualFold(l.title, "name"):
		return []string{title, l.parent}
	case slices.ContainsFunc(all, func(other leaf) bool { return other.node != l.node && strings.EqualFold(other.title, l.title) }):
		return []string{title}
	}
	return []string{title, l.title}
}

// formats maps the values of the keyword "format" to field types. Other formats are text.
var formats = map[string]doc.FieldType{
	"date": doc.Date, "date-time": doc.Date, "duration": doc.Duration, "email": doc.Email, "idn-email": doc.Email, "uuid": doc.Identifier,
	"name": doc.Name, "address": doc.Address, "money": doc.Money, "percent": doc.Percent, "identifier": doc.Identifier, "iban": doc.IBAN,
	"vat_id": doc.VATID, "currency": doc.Currency, "country": doc.Country, "phone": doc.Phone,
}

// fieldTypeOf returns the field type for a scalar. A number or a string, as Pydantic describes a Decimal, is a number.
func fieldTypeOf(s summary) doc.FieldType {
	format := formats[s.body.text("format")]
	switch {
	case s.kinds == kindBoolean:
		return doc.YesNo
	case s.kinds == kindString:
		return cmp.Or(format, doc.Text)
	case s.kinds&^(kindString|kindNumber) != 0, s.declared&kindFraction == 0 && (s.declared != s.kinds || s.kinds != kindInteger || s.isUnion):
		return doc.Text
	case format == doc.Money, format == doc.Percent:
		return format
	}
	return doc.Number
}

// setScalar sets the type, the schema and the pattern of f from n, a single value.
func (c *converter) setScalar(f *doc.FieldSpec, n *node) {
	f.Type, f.Schema = fieldTypeOf(n.summary), c.schemaOf(n)
	if f.Type != doc.Text && f.Type != doc.Identifier { // the pattern of a date or an amount describes its printed form
		return
	}
	pattern := n.body.text("pattern")
	if len(n.options) > 0 {
		if pattern = patternOf(*f, n.options); c.optionBytes+len(pattern) > maxAllOptions {
			return
		}
		c.optionBytes += len(pattern)
	}
	if len(pattern) > maxPattern {
		return
	}
	if _, err := syntax.Parse(pattern, syntax.Perl); err == nil {
		f.Pattern = pattern
	}
}

// patternOf returns a pattern that matches the options of an enumeration as they may be printed: "bank_transfer" also
// matches "Bank transfer". It returns "" if there are too many options for a pattern.
func patternOf(f doc.FieldSpec, options []any) string {
	var forms []string
	size := 0
	for _, option := range options {
		text, _ := FromJSON(f, encode(option)) // a text field holds every option
		words := strings.FieldsFunc(regexp.QuoteMeta(text), isSeparator)
		if forms = append(forms, strings.Join(words, "[ _-]?")); len(strings.Join(words, " ")) != len(regexp.QuoteMeta(text)) {
			forms = append(forms, regexp.QuoteMeta(text)) // "A-", "1 - low"
		}
		if size += len(text) + 1; size > maxPattern {
			return ""
		}
	}
	return "(?i)^(" + strings.Join(forms, "|") + ")$"
}

func isSeparator(r rune) bool { return r == ' ' || r == '_' || r == '-' }
