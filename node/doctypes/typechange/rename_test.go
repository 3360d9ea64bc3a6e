package typechange

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func slipType(t *testing.T, field, format, table, column string) doc.Type {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(`{"properties": {"`+field+`": {"type": "`+format+`"},
		"`+table+`": {"type": "array", "items": {"properties": {"`+column+`": {"type": "string"}}}}}}`), "slip")
	if err != nil {
		t.Fatal(err)
	}
	return typ
}

func slip(code string) doc.Record {
	return doc.Record{Result: &doc.Result{Fields: []doc.Field{
		{Name: "code", Type: doc.Text, Value: code, Accepted: true},
		{Name: "items", Type: doc.Table, Rows: [][]doc.Field{{{Name: "bin", Type: doc.Text, Value: "A", Accepted: true}}}},
	}}}
}

func TestLosses(t *testing.T) {
	before := slipType(t, "code", "string", "items", "bin")
	for want, after := range map[string]doc.Type{
		"":                    before,
		"Code (2)":            slipType(t, "code", "number", "items", "bin"),
		"Code (3), Items (4)": slipType(t, "key", "string", "rows", "bin"),
		"Items: Bin (4)":      slipType(t, "code", "string", "items", "shelf"),
	} {
		var losses []Loss
		for _, code := range []string{"12", "012", "X", ""} {
			losses = CountLosses(losses, Risks(before, after), slip(code))
		}
		if got := Describe(losses); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestRenameInSchema(t *testing.T) {
	before, imported := slipType(t, "code", "string", "items", "bin"), slipType(t, "key", "string", "rows", "shelf")
	after, err := Rename(before, imported, map[string]string{"code": "key", "items": "rows", "items.bin": "shelf"})
	if err != nil || len(Risks(before, after)) > 0 {
		t.Fatalf("risks %v, error %v", Risks(before, after), err)
	}
	if shaped, err := jsonschema.Shape(after, *slip("X").Result); string(shaped.Data) != `{"key":"X","rows":[{"shelf":"A"}]}` {
		t.Errorf("data %s, error %v", shaped.Data, err)
	}
	if again := jsonschema.KeepSettings(imported, []doc.Type{after}); again.Revision() != after.Revision() {
		t.Errorf("importing the same schema changes the fields to %+v", again.Fields)
	}
	for _, renamed := range []map[string]string{{"code": "rows"}, {"code": "x"}, {"x": "key"}, {"items.bin": "shelf"}} {
		if _, err := Rename(before, imported, renamed); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%v: error %v", renamed, err)
		}
	}
}

func TestRenameWithoutSchema(t *testing.T) {
	typ := doc.Type{Fields: []doc.FieldSpec{{Name: "code", Type: doc.Text}}, Needed: []string{"code"}}
	for _, name := range []string{"key", "id"} {
		edited := doc.Type{Fields: []doc.FieldSpec{{Name: name, Type: doc.Text}}, Needed: typ.Needed}
		var err error
		if typ, err = Rename(typ, edited, map[string]string{typ.Fields[0].Name: name}); err != nil {
			t.Fatal(err)
		}
	}
	stored := slip("X")
	stored.Review = &doc.Review{
		Approved: map[string]string{"code": "X"}, Confirmed: []string{"code"}, Places: map[string][]doc.Place{"code": {{}}},
	}
	r := WithCurrentNames(stored, typ)
	if r.Result.Field("id") == nil || r.Review.ConfirmedValues()["id"] != "X" || len(r.Review.Places["id"]) != 1 ||
		!slices.Equal(typ.Needed, []string{"id"}) {
		t.Errorf("fields %+v, review %+v, needed %v", r.Result.Fields, r.Review, typ.Needed)
	}
	if stored.Result.Field("code") == nil || stored.Review.ConfirmedValues()["code"] != "X" {
		t.Error("the stored document was modified")
	}
}

func TestRenameToANameWithTheSameBuiltInAlias(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"slip": "quantity", "invoice": "qty"} {
		typ := doc.Type{Name: name, Fields: []doc.FieldSpec{{Name: "quantity", Aliases: []string{"qty"}}}}
		r := doc.Record{Result: &doc.Result{Type: name, Fields: []doc.Field{{Name: "qty", Value: "5"}}}}
		if got := WithCurrentNames(r, typ).Result.Fields[0].Name; got != want {
			t.Errorf("%s: the value is in %s, want %s", name, got, want)
		}
	}
}
