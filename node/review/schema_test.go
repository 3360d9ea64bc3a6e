package review

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestCorrect_ImportedTypeStaysInItsShape(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"fees":{"type":"object","additionalProperties":{"type":"number"}},"at":{"type":"string","format":"date-time"},
		"pay":{"enum":["bank_transfer","card"]},"floors":{"type":"integer"},"notes":{"items":{"type":"string"}},
		"rows":{"items":{"properties":{"tags":{"items":{"type":"string"}}}}}}}`), "lease")
	if err != nil {
		t.Fatal(err)
	}
	correct := func(c doc.Correction) (jsonschema.Shaped, error) {
		rec := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: typ.Name, Fields: []doc.Field{
			{Name: "fees", Type: doc.Text, Value: `{"a":1}`, Source: doc.FromLLMLocal, Parts: []doc.Field{{Name: "/a", Page: 1, Raw: "1"}}},
			{Name: "notes", Type: doc.Text, Value: "two\nlines", Source: doc.FromLLMLocal},
		}}}
		next, err := Correct(rec, typ, fixturetest.Lines("Lease"), c, "anna", time.Now())
		if err != nil {
			return jsonschema.Shaped{}, err
		}
		return jsonschema.Shape(typ, *next.Result)
	}
	got, err := correct(doc.Correction{
		Approve: true, Rows: map[string][]map[string]string{"rows": {{"tags": `[ "x" ]`}}},
		Fields: map[string]*string{"fees": new("{\n \"a\": 2.50\n}"), "at": new("2026-03-04T10:15:00Z"), "pay": new("Bank transfer")},
	})
	const want = `{"fees":{"a":2.50},"at":"2026-03-04T10:15:00Z","pay":"bank_transfer","notes":["two\nlines"],"rows":[{"tags":["x"]}]}`
	if v := got.Values["/fees/a"]; err != nil || string(got.Data) != want || !v.Accepted || v.Source != doc.FromPerson || v.Evidence != "" {
		t.Errorf("got %s, %+v, %v", got.Data, v, err)
	}
	for text, field := range map[string]string{`{"a": 1`: "fees", `{"a": "x"}`: "fees", `[]`: "fees", `null`: "fees", "2.5": "floors"} {
		if _, err := correct(doc.Correction{Fields: map[string]*string{field: &text}}); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), field) {
			t.Errorf("%s as %s: error %v", text, field, err)
		}
	}
}
