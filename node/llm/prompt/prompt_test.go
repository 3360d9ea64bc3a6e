package prompt_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/prompt"
)

var payslip = []doc.FieldSpec{
	{Name: "net_pay", Title: "Net pay", Type: doc.Money, Description: "what the\nemployee gets"},
	{Name: "paid", Type: doc.YesNo},
	{Name: "signer", Type: doc.Name, Repeated: true},
	{Name: "deductions", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "amount", Type: doc.Money}}},
}

func TestBuildExplainsTheFields(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"title":"Permit","description":"Issued on site","properties":{"job":{"description":"The planned job",
		"properties":{"hazardClass":{"enum":["hot_work","confined_space"]},"until":{"type":"string","format":"date"}}}}}`), "")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		request prompt.Request
		want    []string
	}{
		{prompt.Request{Fields: payslip}, []string{
			"net_pay (money): what the employee gets\n", "signer (name) (list)\n", "deductions (table)\n- what\n- amount (money)\n", "Write null for",
		}},
		{prompt.Request{Fields: typ.Fields, Schema: typ.Schema}, []string{"Permit", "Issued on site", "The planned job", `"hazardClass"`, "confined_space", `"format":"date"`}},
		{prompt.Request{Fields: typ.Fields}, []string{"The planned job", "job.hazardClass", "confined_space", `"format":"date"`}},
		{prompt.Request{Kinds: []doc.Type{typ}}, []string{"permit: Permit (", `"labels": `}},
	} {
		q := c.request.Build()
		for _, want := range c.want {
			if !strings.Contains(q.User, want) {
				t.Errorf("%q is not in %s", want, q.User)
			}
		}
	}
}

func TestParseAnswerIsLenient(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"fields":{"net_pay":{"printed":"5,50","value":5.50},"paid":{"printed":"","value":null},"signer":null,"deductions":[]}}`: `net_pay [5.50 5,50]; paid []; signer []; deductions []; `,
		`{"net_pay":"5.5","paid":"Yes","signer":" Ada ","more":1}`:                                                                `net_pay [5.5 ]; paid [true ]; signer ["Ada" ]; `,
		`{"fields":{"net_pay":{"printed":"5"},"signer":[{"printed":"","value":""},{"value":7}]}}`:                                 `net_pay [5 5]; signer ["7" ]; `,
		`{"fields":{"deductions":[{"what":"Tax","amount":[]},{"what":""},["Fee","2"],{"amount":{"printed":"3","value":3}},7]}}`:   `deductions ["Tax"    "Fee"  2    3 3]; `,
		`{"fields":{"deductions":"none"}}`: "", `{}`: "", `[1]`: "", `{"fields":{"net_pay":`: "",
	} {
		a, ok := prompt.ParseAnswer(text, payslip)
		got := ""
		for _, s := range payslip {
			values, hasValue := a.Values[s.Name]
			rows, hasTable := a.Tables[s.Name]
			texts := []string{}
			for _, v := range append(values, slices.Concat(rows...)...) {
				texts = append(texts, string(v.JSON), v.Printed)
			}
			if hasValue || hasTable {
				got += fmt.Sprint(s.Name, " ", texts, "; ")
			}
		}
		if got != want || ok != (want != "") {
			t.Errorf("%s: got %q, %t, want %q", text, got, ok, want)
		}
	}
}

type object = map[string]any

// checkStrict reports where schema breaks the rules of OpenAI's strict mode.
func checkStrict(t *testing.T, schema, defs object) {
	t.Helper()
	for keyword := range schema {
		if !slices.Contains([]string{"type", "enum", "anyOf", "items", "properties", "required", "additionalProperties", "$ref", "$defs"}, keyword) {
			t.Errorf("keyword %s in %v", keyword, schema)
		}
	}
	children, _ := schema["anyOf"].([]any)
	switch ref, isRef := schema["$ref"].(string); {
	case isRef && (len(schema) > 1 || defs[strings.TrimPrefix(ref, "#/$defs/")] == nil), !isRef && schema["type"] == nil && children == nil:
		t.Errorf("bad reference or no type in %v", schema)
	case schema["type"] == "array":
		children = []any{schema["items"]}
	case schema["type"] == "object":
		children = slices.Collect(maps.Values(schema["properties"].(object)))
		if schema["additionalProperties"] != false || len(schema["required"].([]any)) != len(children) {
			t.Errorf("open object %v", schema)
		}
	}
	for _, child := range children {
		checkStrict(t, child.(object), defs)
	}
}

// inStrictForm returns v as a model that obeys the strict schema writes it, or false if the schema does not allow v.
func inStrictForm(v any, schema, defs object) (any, bool) {
	if ref, ok := schema["$ref"].(string); ok {
		schema = defs[strings.TrimPrefix(ref, "#/$defs/")].(object)
	}
	branches, _ := schema["anyOf"].([]any)
	for _, branch := range branches {
		if _, isString := v.(string); !isString && branch.(object)["type"] == "string" {
			continue
		}
		if out, ok := inStrictForm(v, branch.(object), defs); ok {
			return out, true
		}
	}
	types, ok := fmt.Sprint(schema["type"]), true
	switch v := v.(type) {
	case object:
		properties, _ := schema["properties"].(object)
		out, entries := object{}, []any{}
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if properties[name] == nil {
				entries = append(entries, object{"key": name, "value": v[name]})
			}
		}
		for name, property := range properties {
			member, fits := v[name], false
			if name == "passages" && v["fields"] != nil {
				member = []any{}
			}
			if name == "_entries" {
				member, entries = entries, nil
			}
			out[name], fits = inStrictForm(member, property.(object), defs)
			ok = ok && fits
		}
		return out, ok && types == "object" && len(entries) == 0
	case []any:
		out := []any{}
		for i := 0; i < len(v) && types == "array"; i++ {
			item, fits := inStrictForm(v[i], schema["items"].(object), defs)
			out, ok = append(out, item), ok && fits
		}
		return out, ok && types == "array"
	}
	if _, isString := v.(string); types == "string" && !isString && schema["enum"] == nil || types == "string" && v == nil {
		v = string(prompt.Marshal(v)) // as in a schema with too many unions
	}
	options, isEnum := schema["enum"].([]any)
	kind := map[string]string{"string": "string", "bool": "boolean", "float64": "number", "<nil>": "null"}[fmt.Sprintf("%T", v)]
	return v, schema["type"] != nil && strings.Contains(strings.ReplaceAll(types, "integer", "number"), kind) && (!isEnum || slices.Contains(options, v))
}

// answerFor returns the members of data that specs point to, where the response schema has them.
func answerFor(specs []doc.FieldSpec, data any) object {
	out := object{}
	for i, path := range prompt.Paths(specs) {
		s, v := specs[i], data
		for _, step := range strings.Split(s.Pointer, "/")[1:] {
			members, _ := v.(object)
			v = members[strings.NewReplacer("~1", "/", "~0", "~").Replace(step)]
		}
		if members, isRest := v.(object); isRest && strings.HasPrefix(s.Description, "Further properties") {
			members = maps.Clone(members)
			maps.DeleteFunc(members, func(name string, _ any) bool { return strings.Contains(s.Description, " "+name) })
			v = members
		}
		if rows, ok := v.([]any); ok && s.Type == doc.Table {
			rows = slices.Clone(rows)
			for n, row := range rows {
				rows[n] = answerFor(s.Columns, row)
			}
			v = rows
		}
		parent := out
		for _, name := range path[:len(path)-1] {
			if parent[name] == nil {
				parent[name] = object{}
			}
			parent = parent[name].(object)
		}
		parent[path[len(path)-1]] = v
	}
	return out
}

// resultOf returns the result that holds the values of an answer.
func resultOf(t *testing.T, specs []doc.FieldSpec, a prompt.Answer) doc.Result {
	t.Helper()
	r := doc.Result{Empty: a.Empty}
	add := func(fields []doc.Field, s doc.FieldSpec, v prompt.Value) []doc.Field {
		if v.JSON == nil {
			return fields
		}
		text, err := jsonschema.FromJSON(s, v.JSON)
		if err != nil {
			t.Fatal(err)
		}
		return append(fields, doc.Field{Name: s.Name, Type: s.Type, Value: text, Raw: string(v.JSON), Source: doc.FromLLMLocal})
	}
	for _, s := range specs {
		for _, v := range a.Values[s.Name] {
			r.Fields = add(r.Fields, s, v)
		}
		table := doc.Field{Name: s.Name, Type: s.Type, Source: doc.FromLLMLocal, Rows: make([][]doc.Field, len(a.Tables[s.Name]))}
		for i, row := range a.Tables[s.Name] {
			for c, cell := range row {
				table.Rows[i] = add(table.Rows[i], s.Columns[c], cell)
			}
		}
		if len(table.Rows) > 0 {
			r.Fields = append(r.Fields, table)
		}
	}
	return r
}

// The samples are schemas that Pydantic and Zod generated, and unusual ones, each with a valid value.
func TestStrictSchemaCarriesEveryValue(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"generated", "handwritten"} {
		data, err := os.ReadFile("../../extract/jsonschema/testdata/" + file + ".jsonl")
		if err != nil {
			t.Fatal(err)
		}
		for line := range bytes.Lines(data) {
			var sample struct {
				Name   string
				Schema json.RawMessage
				Value  any
			}
			if err := json.Unmarshal(line, &sample); err != nil {
				t.Fatal(err)
			}
			t.Run(sample.Name, func(t *testing.T) {
				typ, err := jsonschema.Convert(sample.Schema, "x")
				var schema object
				if err != nil || json.Unmarshal(prompt.Request{Fields: typ.Fields}.Build().Schema, &schema) != nil {
					t.Fatalf("no schema: %v", err)
				}
				defs, _ := schema["$defs"].(object)
				for _, s := range append(slices.Collect(maps.Values(defs)), schema) {
					checkStrict(t, s.(object), defs)
				}
				checkLimits(t, prompt.Request{Fields: typ.Fields}.Build().Schema)
				fields := answerFor(typ.Fields, sample.Value)
				answer, ok := inStrictForm(object{"fields": fields}, schema, defs)
				if !ok {
					t.Fatalf("%s does not allow %v", prompt.Marshal(schema), fields)
				}
				parsed, _ := prompt.ParseAnswer(string(prompt.Marshal(answer)), typ.Fields)
				shaped, err := jsonschema.Shape(typ, resultOf(t, typ.Fields, parsed))
				var got any
				if err != nil || json.Unmarshal(shaped.Data, &got) != nil || !reflect.DeepEqual(got, sample.Value) {
					t.Errorf("got %s, %v, want %s", shaped.Data, err, prompt.Marshal(sample.Value))
				}
			})
		}
	}
}

func TestStrictSchemaLimitsEnums(t *testing.T) {
	t.Parallel()
	var fields []doc.FieldSpec
	for i := range 300 {
		fields = append(fields, doc.FieldSpec{Name: fmt.Sprint("f", i), Type: doc.Text, Schema: []byte(`{"enum":[1,2,3,4,5,6,7,8,9]}`)})
	}
	q := prompt.Request{Fields: fields}.Build()
	if n := 9 * bytes.Count(q.Schema, []byte(`"enum"`)); n == 0 || n > 1000 || strings.Count(q.User, `"enum"`) != len(fields) {
		t.Errorf("%d options in the schema", n)
	}
}

func FuzzParse(f *testing.F) {
	fields := append(slices.Clone(payslip), doc.FieldSpec{Name: "tree", Structured: true, Schema: []byte(`{"$ref":"#/$defs/a","$defs":{"a":{"additionalProperties":{"$ref":"#/$defs/a"}}}}`)})
	f.Add(`{"fields":{"net_pay":"5,00","deductions":[{"what":"Tax","amount":1},null],"tree":{"value":{"_entries":[{"key":"a"}]},"printed":""}}}`)
	f.Fuzz(func(t *testing.T, text string) {
		a, _ := prompt.ParseAnswer(text, fields)
		for _, v := range slices.Concat(append(a.Tables["deductions"], slices.Collect(maps.Values(a.Values))...)...) {
			if v.JSON != nil && !json.Valid(v.JSON) {
				t.Errorf("invalid value %s", v.JSON)
			}
		}
	})
}
