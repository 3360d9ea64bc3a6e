package jsonschema

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// sample is a schema with a valid value.
type sample struct {
	Name          string
	Schema, Value json.RawMessage
}

func samples(t *testing.T) (out []sample) {
	t.Helper()
	for _, name := range []string{"generated", "handwritten"} {
		data, err := os.ReadFile("testdata/" + name + ".jsonl")
		if err != nil {
			t.Fatal(err)
		}
		for line := range bytes.Lines(data) {
			var s sample
			if err := json.Unmarshal(line, &s); err != nil {
				t.Fatal(err)
			}
			out = append(out, s)
		}
	}
	return out
}

func mustConvert(t *testing.T, schema string) doc.Type {
	t.Helper()
	converted, err := Convert([]byte(schema), "x")
	if err != nil {
		t.Fatal(err)
	}
	// A node stores the type as JSON.
	stored, _ := json.Marshal(converted)
	var out doc.Type
	if err := json.Unmarshal(stored, &out); err != nil {
		t.Fatal(err)
	}
	return out
}

func mustShape(t *testing.T, typ doc.Type, r doc.Result) Shaped {
	t.Helper()
	got, err := Shape(typ, r)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// answer returns the result of a model that answers with data.
func answer(t *testing.T, specs []doc.FieldSpec, data any, inRow bool) (r doc.Result) {
	t.Helper()
	for _, spec := range specs {
		v := data
		for _, step := range strings.Split(spec.Pointer, "/")[1:] {
			v = asObject(v).get(pointerUnescaper.Replace(step))
		}
		items, isList := v.([]any)
		f := doc.Field{Name: spec.Name, Type: spec.Type, Source: doc.FromLLMLocal}
		switch {
		case v == nil:
			continue
		case !inRow && !spec.Structured && (v == "" || isList && len(items) == 0):
			r.Empty = append(r.Empty, spec.Name)
			continue
		case spec.Type == doc.Table:
			for _, row := range items {
				f.Rows = append(f.Rows, answer(t, spec.Columns, row, true).Fields)
			}
			r.Fields = append(r.Fields, f)
			continue
		case !spec.Repeated:
			items = []any{v}
		}
		for _, item := range items {
			var err error
			if f.Value, err = FromJSON(spec, encode(item)); err != nil {
				t.Fatal(err)
			}
			r.Fields = append(r.Fields, f)
		}
	}
	return r
}

func TestShapeReturnsTheAnswer(t *testing.T) {
	t.Parallel()
	for _, s := range samples(t) {
		t.Run(s.Name, func(t *testing.T) {
			typ := mustConvert(t, string(s.Schema))
			want, _ := decode(s.Value)
			got := mustShape(t, typ, answer(t, typ.Fields, want, false))
			if !bytes.Equal(got.Data, encode(want)) || len(got.Problems) > 0 {
				t.Errorf("got %s %v, want %s", got.Data, got.Problems, encode(want))
			}
			var pointers []string
			walkScalars(want, "", func(pointer string, _ any) { pointers = append(pointers, pointer) })
			if len(got.Values) != len(pointers) || slices.ContainsFunc(pointers, func(p string) bool { return got.Values[p].Field == "" }) {
				t.Errorf("values %v, want %v", got.Values, pointers)
			}
		})
	}
}
