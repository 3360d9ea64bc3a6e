package typeimport

import (
	"cmp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestTypeFileIsRefusedWithTheReason(t *testing.T) {
	const field = `{"name":"number","type":"identifier"`
	for rest, want := range map[string]string{
		field + `,"required":true}]}`:                 "",
		field + `,"requried":true}]}`:                 `unknown field "requried"`,
		field + `,"minimum":1}]}`:                     `unknown field "minimum"`,
		field + `}],"checks":["start<=end"]}`:         "write a sum of fields",
		field + `}],"checks":["net+tax=total"]}`:      `no amount or number called "net"`,
		field + `},{"name":"number","type":"text"}]}`: "duplicate name",
		field + `}]} {}`:                              "after top-level value",
	} {
		got, err := Parse([]byte(`{"fields":[`+rest), nil, Options{Name: "probe"})
		if err = cmp.Or(err, got.File.Validate()); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", rest, err, want)
		}
	}
}

func TestSchemaReplacesATypeOnlyByName(t *testing.T) {
	t.Parallel()
	all := append([]doc.Type{{Name: "lease", Title: "Rental contract"}}, types.Shipped()...)
	for title, name := range map[string]string{"PurchaseOrder": "purchase_order", "Lease": "lease", "rental contract": "lease"} {
		schema := []byte(`{"title": "` + title + `", "properties": {"total": {"type": "number"}}}`)
		if _, err := Parse(schema, all, Options{}); doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), "--name "+name) {
			t.Errorf("%s without a name: %v", title, err)
		}
		if got, err := Parse(schema, all, Options{Name: name}); err != nil || got.File.Name != name {
			t.Errorf("%s with the name: %s, %v", title, got.File.Name, err)
		}
	}
}

func TestSchemaKeepsItsRules(t *testing.T) {
	t.Parallel()
	stored := doc.Type{Name: "slip", Rules: []doc.Rule{{Check: "net > 0"}}, DueWithin: "4h"}
	for member, want := range map[string]string{`"rules": [{"check": "net < 9"}],`: "net < 9", ``: "net > 0", `"rules": [],`: ""} {
		got, err := Parse([]byte(`{`+member+`"properties": {"net": {"type": "number"}}}`), []doc.Type{stored}, Options{Name: "slip"})
		saved, checks := got.File.Definition(doc.Type{}), ""
		for _, rule := range saved.Rules {
			checks += rule.Check
		}
		if err != nil || checks != want || saved.DueWithin != stored.DueWithin {
			t.Errorf("%s: rules %q, deadline %q, error %v", member, checks, saved.DueWithin, err)
		}
	}
}
