package jsonschema

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestAdaptLeavesAnUneditedTypeAlone(t *testing.T) {
	t.Parallel()
	for _, s := range samples(t) {
		typ := mustConvert(t, string(s.Schema))
		for _, before := range []doc.Type{{}, typ, mustConvert(t, pydanticSchema)} {
			if got, err := Adapt(before, typ); err != nil || got.Revision() != typ.Revision() {
				t.Errorf("%s: %v, schema %s", s.Name, err, got.Schema)
			}
		}
	}
}

// A new field must not disturb the other properties, whatever references they use.
func TestAdaptAddsAFieldToAnySchema(t *testing.T) {
	t.Parallel()
	for _, s := range samples(t) {
		before := mustConvert(t, string(s.Schema))
		after := before
		after.Fields = append(slices.Clone(before.Fields), doc.FieldSpec{Name: "added", Type: doc.YesNo})
		after, err := Adapt(before, after)
		if err != nil || after.Validate() != nil || len(after.Fields) != len(before.Fields)+1 {
			t.Errorf("%s: %v, %v, %s", s.Name, err, after.Validate(), summarise(after.Fields))
			continue
		}
		value, _ := decode(s.Value)
		r := answer(t, before.Fields, value, false)
		r.Fields = append(r.Fields, doc.Field{Name: "added", Value: "yes"})
		old, got := mustShape(t, before, r), mustShape(t, after, r)
		if len(got.Problems) > 0 || len(got.Values) != len(old.Values)+1 {
			t.Errorf("%s: got %s %v", s.Name, got.Data, got.Problems)
		}
	}
}

func TestAdaptFollowsEdits(t *testing.T) {
	t.Parallel()
	before := mustConvert(t, `{"required":["theId","party"],"additionalProperties":false,"properties":{"theId":{"type":"string"},
		"party":{"required":["age"],"properties":{"age":{"type":"integer"}}},"rows":{"items":{"properties":{"a":{"type":"string"}}}}}}`)
	r := doc.Result{Fields: []doc.Field{
		{Name: "the_id", Value: "7"}, {Name: "renamed", Value: "8"}, {Name: "party_age", Value: "40"}, {Name: "extra", Value: "9"},
		{Name: "rows", Rows: [][]doc.Field{{{Name: "a", Value: "x"}, {Name: "b", Value: "1.50"}}}},
	}}
	const rows = `"rows":[{"a":"x"}]`
	for want, edit := range map[string]func(*doc.Type){
		`{"theId":"8","party":{"age":40},` + rows + `}`:   func(e *doc.Type) { e.Fields[0].Name = "renamed" },
		`{"theId":"7",` + rows + `}`:                      func(e *doc.Type) { e.Fields = slices.Delete(e.Fields, 1, 2) },
		`{"theId":"7","party":{"age":"40"},` + rows + `}`: func(e *doc.Type) { e.Fields[1].Type = doc.Text },
		`{"theId":["7"],"party":{"age":40},` + rows + `}`: func(e *doc.Type) { e.Fields[0].Repeated = true },
		`{"theId":"7","party":{"age":40},"rows":[{"a":"x","b":1.50}]}`: func(e *doc.Type) {
			e.Fields[2].Columns = append(e.Fields[2].Columns, doc.FieldSpec{Name: "b", Type: doc.Money})
		},
		`{"theId":"7","party":{"age":40},` + rows + `}`: func(e *doc.Type) { // a client that does not know the new members
			e.Schema, e.Fields = nil, []doc.FieldSpec{
				{Name: "the_id", Type: doc.Identifier}, {Name: "party_age", Type: doc.Number},
				{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "a", Type: doc.Text}}},
			}
		},
		`{"theId":7,"extra":9}`: func(e *doc.Type) { // the schema itself is edited
			e.Schema, e.Fields = json.RawMessage(`{"properties":{"theId":{"type":["integer","string"]},"extra":{"type":"number"}}}`), e.Fields[:1]
		},
	} {
		after := before
		after.Fields = cloneFields(before.Fields)
		edit(&after)
		after, err := Adapt(before, after)
		if err != nil || after.Validate() != nil {
			t.Fatalf("%s: %v, %v", want, err, after.Validate())
		}
		if got := mustShape(t, after, r); string(got.Data) != want || len(got.Problems) > 0 {
			t.Errorf("got %s %v, want %s", got.Data, got.Problems, want)
		}
	}
}

func TestAdaptRemovesTheSchemaOnRequest(t *testing.T) {
	t.Parallel()
	before := mustConvert(t, pydanticSchema)
	after := before
	after.Schema = json.RawMessage("null")
	if got, err := Adapt(before, after); err != nil || got.Schema != nil {
		t.Errorf("schema %s, %v", got.Schema, err)
	}
	after.Schema = json.RawMessage(`{"properties":{"other":{}}}`)
	if _, err := Adapt(before, after); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("pointers without a property give %v", err)
	}
}
