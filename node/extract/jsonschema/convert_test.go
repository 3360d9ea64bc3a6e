package jsonschema

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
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

// Documents and corrections refer to fields by name, so importing a schema again must give the same fields.
func TestConvertKeepsTheFieldsOfRelease10(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("testdata/fields-0.10.0.tsv")
	if err != nil {
		t.Fatal(err)
	}
	all, titles := samples(t), regexp.MustCompile(` "[^"]*"`)
	for line := range strings.Lines(string(data)) {
		name, want, _ := strings.Cut(strings.TrimSpace(line), "\t")
		s := all[slices.IndexFunc(all, func(s sample) bool { return s.Name == name })]
		got := titles.ReplaceAllString(summarise(mustConvert(t, string(s.Schema)).Fields), "")
		if got != want && !strings.HasPrefix(got, want+"; ") { // properties that were ignored now have fields
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

// repeat joins n copies of format with commas. %[1]d is the number of a copy, and %[2]d that of the next.
func repeat(format string, n int) string {
	parts := make([]string, n)
	for i := range parts {
		parts[i] = fmt.Sprintf(format+"%.0[3]s", i, i+1, "")
	}
	return strings.Join(parts, ",")
}

// oversized maps schemas that are too large to the limit that each breaks.
func oversized() map[string]string {
	chain := func(definition string, n int) string {
		return fmt.Sprintf(`{"properties":{"a":{"$ref":"#/$defs/0"}},"$defs":{%s,"%d":{"type":"string"}}}`, repeat(`"%[1]d":`+definition, n), n)
	}
	const next = `{"$ref":"#/$defs/%[2]d"}`
	options := `"$defs":{"e":{"enum":[` + repeat(`"option %[1]d"`, 20_000) + `]}}`
	return map[string]string{
		`{"description":"` + strings.Repeat("x", MaxSize) + `"}`:                        "1 MiB",
		strings.Repeat(`{"properties":{"a":`, 3000) + "{}" + strings.Repeat("}}", 3000): "200 levels",
		strings.Repeat(`{"properties":{"a":`, 9000) + "{}" + strings.Repeat("}}", 9000): "200 levels",
		strings.Repeat(`{"properties":{"a":`, 70) + "{}" + strings.Repeat("}}", 70):     "64 levels",
		chain(next, 2000): "64 levels",
		chain(`{"properties":{"a":`+next+`,"b":`+next+`}}`, 40):                                                                   "5000 subschemas",
		chain(`{"anyOf":[`+next+`,`+next+`]}`, 40):                                                                                "5000 subschemas",
		chain(`{"allOf":[{"properties":{"a":`+next+`,"b":`+next+`}},`+next+`]}`, 40):                                              "5000 subschemas",
		`{"properties":{` + repeat(`"p%[1]d":{"type":"string"}`, 501) + `}}`:                                                      "500 properties",
		`{"properties":{` + repeat(`"p%[1]d":{"$ref":"#/$defs/e"}`, 400) + `},` + options + `}`:                                   "2 MiB",
		`{"properties":{` + repeat(`"p%[1]d":{"$ref":"#/$defs/%[1]d"}`, 2000) + `},"$defs":{` + repeat(`"%[1]d":{}`, 2000) + `}}`: "1000 definitions",
	}
}

func TestConvertNamesTheLimit(t *testing.T) {
	t.Parallel()
	for schema, want := range oversized() {
		if _, err := Convert([]byte(schema), "x"); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: error %v, want %s", schema, err, want)
		}
	}
}

func BenchmarkRefuseOversized(b *testing.B) {
	for schema, limit := range oversized() {
		b.Run(limit, func(b *testing.B) {
			for b.Loop() {
				Convert([]byte(schema), "x")
			}
		})
	}
}

func TestConvertTakesLargeSchemas(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("Long text ", 1000)
	got := mustConvert(t, `{"title":"`+long+`","properties":{"`+long+`":{"description":"`+long+`"},"ticketNumber":{"title":"Ticketnumber"},`+
		`"country":{"enum":[`+repeat(`"country %[1]d"`, 250)+`]},`+repeat(`"p%[1]d":{"enum":[`+repeat(`"option %[1]d"`, 30)+`]}`, 400)+`}}`)
	if len(got.Fields) != 403 || got.Fields[1].Title != "Ticket number" {
		t.Errorf("%d fields, title %q", len(got.Fields), got.Fields[1].Title)
	}
	if Check(got.Fields[2], "Country 249") != nil || Check(got.Fields[2], "country 250") == nil {
		t.Error("the options of a long enumeration are not checked")
	}
}

func TestLoadTypesTakesSchemas(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, title := range map[string]string{"a.json": "LeaseAgreement", "invoice.schema.json": "Invoice", "payslip.json": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(`{"title":"`+title+`","properties":{"a":{}}}`), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	all, err := LoadTypes(dir)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, typ := range all[len(types.Shipped()):] {
		names = append(names, typ.Name)
	}
	if want := []string{"lease_agreement", "invoice_schema", "payslip"}; !slices.Equal(names, want) {
		t.Errorf("got %v, want %v", names, want)
	}
}

func FuzzConvert(f *testing.F) {
	f.Add([]byte(pydanticSchema))
	for _, s := range samples(f) {
		f.Add([]byte(s.Schema))
	}
	f.Fuzz(func(t *testing.T, schema []byte) {
		typ, err := Convert(schema, "x")
		if err != nil {
			return
		}
		if got, err := Shape(typ, doc.Result{}); err != nil || !json.Valid(got.Data) {
			t.Errorf("an empty result gives %s, %v", got.Data, err)
		}
	})
}
