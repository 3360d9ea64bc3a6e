package prompt_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// schemaSize holds what providers count in a response schema.
type schemaSize struct {
	properties, unions, options, depth int
	literals                           []string
}

func (n *schemaSize) add(schema object, depth int) {
	branches, isUnion := schema["anyOf"].([]any)
	if _, hasSeveralTypes := schema["type"].([]any); isUnion || hasSeveralTypes {
		n.unions++
	}
	for _, branch := range branches {
		n.add(branch.(object), depth)
	}
	options, _ := schema["enum"].([]any)
	for _, option := range options {
		n.options, n.literals = n.options+1, append(n.literals, fmt.Sprint(option))
	}
	properties, _ := schema["properties"].(object)
	for name, p := range properties {
		n.properties, n.depth, n.literals = n.properties+1, max(n.depth, depth), append(n.literals, name)
		n.add(p.(object), depth+1)
	}
	if items, ok := schema["items"].(object); ok {
		n.add(items, depth+1)
	}
	definitions, _ := schema["$defs"].(object)
	for _, d := range definitions {
		n.add(d.(object), 1)
	}
}

// checkLimits reports where a response schema exceeds the limits of Anthropic or OpenAI, and returns its size.
func checkLimits(t *testing.T, raw []byte) (n schemaSize) {
	t.Helper()
	var schema object
	if err := json.Unmarshal(raw, &schema); err != nil {
		t.Fatal(err)
	}
	n.add(schema, 1)
	literals := strings.Join(n.literals, "")
	if n.unions > 16 || n.properties > 5000 || n.options > 1000 || n.depth > 10 || len(literals) > 120_000 || strings.ContainsAny(literals, "\"\n") {
		t.Errorf("%d unions, %d properties, %d options, %d levels, literals %.200s", n.unions, n.properties, n.options, n.depth, literals)
	}
	return n
}

func TestBuiltInTypesFitAllProviders(t *testing.T) {
	t.Parallel()
	for _, typ := range types.Shipped() {
		for _, redacted := range []bool{false, true} {
			q := prompt.Request{Kinds: types.Shipped(), Fields: typ.Fields, FurtherDocuments: true, Redacted: redacted}.Build()
			if n := checkLimits(t, q.Schema); n.properties > 100 || n.depth > 5 {
				t.Errorf("%s exceeds Azure's limits: %d properties in %d levels", typ.Name, n.properties, n.depth)
			}
		}
	}
}

// repeated returns n copies of a member of a JSON object, each with its number in place of #.
func repeated(n int, member string) string {
	members := make([]string, n)
	for i := range members {
		members[i] = strings.ReplaceAll(member, "#", fmt.Sprint(i))
	}
	return strings.Join(members, ",")
}

func TestSchemasBeyondTheLimitsKeepTheirValues(t *testing.T) {
	t.Parallel()
	wide := repeated(20, `"pad#":{"type":"string"}`) + ","
	for name, c := range map[string]struct{ properties, answer, want string }{
		"scalars as strings": {
			wide + `"n":{"type":"integer"},"ok":{"type":"boolean"},"none":{"type":["number","null"]},"blank":{"type":"string"},"size":{"enum":[1,2]},"zip":{"type":"string"}`,
			`{"n":"12","ok":"false","none":"null","blank":"","size":"2","zip":"01067","pad0":"null"}`, `{"n":12,"ok":false,"none":null,"blank":"","size":2,"zip":"01067"}`,
		},
		"without enforcement": {wide + `"n":{"type":"integer"},"m":{"type":"number"},"zip":{"type":"string"}`, `{"n":12,"m":"","zip":1067,"pad0":null}`, `{"n":12,"zip":"1067"}`},
		"lists in a row": {
			`"rows":{"type":"array","items":{"properties":{` + repeated(20, `"l#":{"type":"array","items":{"type":"number"}}`) + `}}}`,
			`{"rows":[{"l0":["1.5"],"l1":null,"l18":"null","l19":"[2,3]"},{"l0":null,"l19":"null"}]}`, `{"rows":[{"l0":[1.5],"l19":[2,3]}]}`,
		},
		"quotes in options": {`"size":{"enum":["1/2\"","3/4\""]}`, `{"size":"3/4\""}`, `{"size":"3/4\""}`},
		"quotes in names":   {`"size in \"":{"type":"number"}`, `{"size_in":2}`, `{"size in \"":2}`},
		"quotes within a structured value": {
			`"rows":{"type":"array","items":{"type":"array","items":{"properties":{"a\"":{"type":"number"}}}}}`, `{"rows":[["{\"a\\\"\":1}"]]}`, `{"rows":[[{"a\"":1}]]}`,
		},
		"deep objects": {
			strings.Repeat(`"a":{"properties":{`, 11) + `"b":{"type":"number"}` + strings.Repeat("}}", 11),
			`{"a_a_a_a_a_a_a_a_a_a_a_b":1}`, strings.Repeat(`{"a":`, 11) + `{"b":1}` + strings.Repeat("}", 11),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			typ, err := jsonschema.Convert([]byte(`{"type":"object","properties":{`+c.properties+`}}`), "x")
			if err != nil {
				t.Fatal(err)
			}
			checkLimits(t, prompt.Request{Fields: typ.Fields, Schema: typ.Schema}.Build().Schema)
			parsed, _ := prompt.ParseAnswer(`{"fields":`+c.answer+`}`, typ.Fields)
			if shaped, err := jsonschema.Shape(typ, resultOf(t, typ.Fields, parsed)); err != nil || string(shaped.Data) != c.want {
				t.Errorf("got %s, %v, want %s", shaped.Data, err, c.want)
			}
		})
	}
}

func TestSchemaExplainsItsFieldsAlone(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"jobSite":{"description":"The\nplace","properties":{"hazardClass":{"type":"string"}}},
		"crew":{"type":"array","items":{"properties":{"fullName":{"type":"string"}}}}}}`), "x")
	if err != nil {
		t.Fatal(err)
	}
	q := prompt.Request{Fields: typ.Fields, Schema: typ.Schema}.Build()
	for _, name := range []string{"jobSite", "hazardClass", "fullName"} {
		if strings.Count(q.User, name) != 1 || !strings.Contains(string(q.Schema), name) || strings.Contains(q.User, prompt.FieldsHeading) {
			t.Errorf("%s in\n%s\n%s", name, q.User, q.Schema)
		}
	}
	typ.Fields[1].Columns[0].Description = "with initials"
	if q = (prompt.Request{Fields: typ.Fields, Schema: typ.Schema}).Build(); !strings.Contains(q.User, "\ncrew (table)\n- fullName: with initials\n") {
		t.Errorf("a changed description is not in %s", q.User)
	}
}

func TestPassages(t *testing.T) {
	t.Parallel()
	fields := []doc.FieldSpec{payslip[0], payslip[1], payslip[2], {Name: "job_until", Pointer: "/job/until", Schema: []byte(`{"type":"string"}`)}}
	a, _ := prompt.ParseAnswer(`{"fields":{"net_pay":null,"paid":true,"signer":["Ada","Bo"],"job":{"until":"2027-03-14"}},"passages":[
		{"field":"net_pay","text":"5,50"},{"field":"paid","text":"Settled"},{"field":"signer[1]","text":"B."},{"field":"job.until","text":"14 March"},7]}`, fields)
	got := fmt.Sprintf("%s", a.Values)
	if want := `map[job_until:[{"2027-03-14" 14 March }] paid:[{true Settled }] signer:[{"Ada"  } {"Bo" B. }]]`; got != want {
		t.Errorf("got %s, want %s: a passage beside null must leave the field unanswered", got, want)
	}
	if a, _ = prompt.ParseAnswer(`{"fields":{"net_pay":{"printed":"5,50","value":null},"paid":{"printed":"","value":null}}}`, fields); len(a.Values) != 1 {
		t.Errorf("the former format gives %v", a.Values)
	}
}
