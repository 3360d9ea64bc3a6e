package typechange

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestDiff(t *testing.T) {
	a, b, c := doc.FieldSpec{Name: "a", Type: doc.Text}, doc.FieldSpec{Name: "b", Type: doc.Date}, doc.FieldSpec{Name: "c", Type: doc.Text}
	stored := doc.NewTypeFile(doc.Type{Keywords: []string{"x", "y"}, Fields: []doc.FieldSpec{a, b, c}, DueWithin: "2d"})
	b.Required = true
	saved := doc.NewTypeFile(doc.Type{Keywords: []string{"y", "z"}, Fields: []doc.FieldSpec{b, a}, Rules: []doc.Rule{{Check: "b < received"}}})
	stored.Review, saved.Review = doc.ReviewAll, doc.ReviewNever
	want := []doc.TypeDifference{
		{Path: "due_within", Stored: `"2d"`},
		{Path: "fields.b.required", Saved: "true"},
		{Path: "fields.c", Stored: `{"name":"c","type":"text"}`},
		{Path: "fields", Stored: `["a","b"]`, Saved: `["b","a"]`},
		{Path: "keywords", Stored: `["x"]`, Saved: `["z"]`},
		{Path: "review", Stored: `"all"`, Saved: `"never"`},
		{Path: "rules", Saved: `[{"check":"b < received","message":""}]`},
	}
	if got, err := Diff(stored, saved); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %+v, error %v", got, err)
	}
}

func TestRename_KeepsRules(t *testing.T) {
	const former, current = `code != "code" and all(items, .bin != "")`, `key != "code" and all(rows, .shelf != "")`
	renamed := map[string]string{"code": "key", "items": "rows", "items.bin": "shelf"}
	for _, hasSchema := range []bool{true, false} {
		for _, check := range []string{former, current} {
			before, after := slipType(t, "code", "string", "items", "bin"), slipType(t, "key", "string", "rows", "shelf")
			before.Rules, before.DueWithin = []doc.Rule{{Check: check, Message: "Wrong."}}, "2d"
			after, want := jsonschema.KeepSettings(after, []doc.Type{before}), former // a schema's fields keep their stored names
			if !hasSchema {
				before.Schema, after.Schema, want = nil, nil, current
			}
			got, err := Rename(before, after, renamed)
			if err != nil || len(got.Rules) != 1 || got.Rules[0].Check != want || got.DueWithin != "2d" {
				t.Errorf("schema %t, %s: got %+v, error %v", hasSchema, check, got.Rules, err)
			}
		}
	}
}
