package jsonschema

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDerivedSchema_IsSharedUntilTheTypeIsEdited(t *testing.T) {
	typ := doc.Type{Name: "order", Fields: []doc.FieldSpec{{Name: "buyer"}, {Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "price"}}}}}
	first := withDerivedSchema(typ, doc.Result{}).Schema
	if again := withDerivedSchema(typ, doc.Result{}).Schema; &again[0] != &first[0] {
		t.Error("the schema was derived again")
	}
	seen := map[string]bool{string(first): true}
	for i, edit := range []func(){
		func() { typ.Needed = []string{"buyer"} },
		func() { typ.Fields[0].Repeated = true },
		func() { typ.Fields[0].Name = "customer" },
		func() { typ.Fields[1].Required = true },
		func() { typ.Fields[1].Columns[0].Name = "amount" },
		func() { typ.Fields[1].Type = doc.Text },
	} {
		edit()
		schema := string(withDerivedSchema(typ, doc.Result{}).Schema)
		if seen[schema] {
			t.Errorf("edit %d left the schema %s", i, schema)
		}
		seen[schema] = true
	}
}

func TestAppendString_EscapesLikeTheEncoder(t *testing.T) {
	for _, s := range []string{"", "a <b> & ~", `"`, `\`, "\n", "\x1f", "\x7f", "é", "\u2028", "\xff"} {
		var want strings.Builder
		e := json.NewEncoder(&want)
		e.SetEscapeHTML(false)
		if err := e.Encode(s); err != nil || string(appendString(nil, s))+"\n" != want.String() {
			t.Errorf("%q is encoded as %s, want %s (%v)", s, appendString(nil, s), want.String(), err)
		}
	}
}
