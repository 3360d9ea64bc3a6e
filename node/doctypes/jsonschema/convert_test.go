package jsonschema

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// pydanticSchema has the form that Pydantic 2 writes.
const pydanticSchema = `{
  "$defs": {
    "Party": {"title": "Party", "type": "object", "required": ["name"], "properties": {
      "name": {"title": "Name", "type": "string"}, "email": {"anyOf": [{"type": "string", "format": "email"}, {"type": "null"}], "default": null}}},
    "Load": {"title": "Load", "type": "object", "required": ["material"], "properties": {
      "material": {"type": "string"}, "netWeight": {"type": "integer"}}},
    "Payment": {"title": "Payment", "type": "string", "enum": ["cash", "bank_transfer"]}
  },
  "title": "WeighbridgeTicket", "type": "object", "required": ["ticket_number", "weighed_on", "customer", "price"],
  "properties": {
    "ticket_number": {"title": "Ticket Number", "type": "string", "description": "Printed at\n the top"},
    "weighed_on": {"title": "Date of Weighing", "type": "string", "format": "date"},
    "customer": {"$ref": "#/$defs/Party"},
    "price": {"anyOf": [{"type": "number"}, {"type": "string", "pattern": "^(?!x)"}, {"type": "null"}]},
    "paid_by": {"anyOf": [{"$ref": "#/$defs/Payment"}, {"type": "null"}]},
    "covered": {"type": ["boolean", "null"]},
    "seals": {"type": "array", "items": {"type": "string"}},
    "loads": {"type": "array", "items": {"$ref": "#/$defs/Load"}}
  }
}`

func summarise(fields []doc.FieldSpec) string {
	var out []string
	for _, f := range fields {
		text := fmt.Sprintf("%s %q %s", f.Name, f.Title, f.Type)
		text += map[bool]string{true: " required"}[f.Required] + map[bool]string{true: " repeated"}[f.Repeated]
		if f.Type == doc.Table {
			text += "(" + summarise(f.Columns) + ")"
		}
		out = append(out, text)
	}
	return strings.Join(out, "; ")
}

func TestConvert(t *testing.T) {
	t.Parallel()
	got, err := Convert([]byte(pydanticSchema), "")
	if err != nil {
		t.Fatal(err)
	}
	const want = `ticket_number "Ticket number" text required; weighed_on "Date of Weighing" date required; ` +
		`customer_name "Customer name" text required; customer_email "Customer email" email; price "Price" number; ` +
		`paid_by "Paid by" text; covered "Covered" yes_no; seals "Seals" text repeated; ` +
		`loads "Loads" table(material "Material" text; net_weight "Net weight" number)`
	if got.Name != "weighbridge_ticket" || got.Title != "Weighbridge ticket" || summarise(got.Fields) != want {
		t.Fatalf("got %s %q: %s", got.Name, got.Title, summarise(got.Fields))
	}
	if got.Fields[0].Description != "Printed at the top" {
		t.Errorf("description %q", got.Fields[0].Description)
	}
	if options := regexp.MustCompile(got.Fields[5].Pattern); !options.MatchString("Bank transfer") || options.MatchString("cheque") {
		t.Errorf("pattern %s", options)
	}
	if !IsSchema([]byte(pydanticSchema)) || IsSchema([]byte(`{"name": "a", "fields": []}`)) {
		t.Error("a schema is not distinguished from a type definition")
	}
}

func TestConvertNamesTheProblem(t *testing.T) {
	t.Parallel()
	for property, want := range map[string]string{
		`{"$ref": "#/properties/a"}`:                          "only to itself",
		`{"$ref": "other.json#/a"}`:                           "is not in this file",
		`{"$ref": "#/$defs/missing"}`:                         "is not in this file",
		`{"type": "text"}`:                                    `"type" must be`,
		`"string"`:                                            "expected a schema",
		`{"type": "string", "required": true}`:                `"required" has an invalid value`,
		`{"items": {"properties": {"b": {"type": "float"}}}}`: "property a[].b of",
	} {
		_, err := Convert([]byte(`{"properties": {"a": `+property+`}}`), "x")
		if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "property a") {
			t.Errorf("%s: error %v, want %s", property, err, want)
		}
	}
	for _, schema := range []string{``, `{`, `[]`, `{"type": "string"}`, `{"type": "object"}`, `{}`} {
		if _, err := Convert([]byte(schema), "x"); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%s: error %v", schema, err)
		}
	}
}
