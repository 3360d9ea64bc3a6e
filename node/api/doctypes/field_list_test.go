package doctypes

import (
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
)

func TestSchemaOf(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"\ufeff {\"properties\": {\"a\": {}}}\n": `{"properties": {"a": {}}}`,
		"Lease: tenant, start date, rents (year, amount)": `{"title":"Lease","type":"object","properties":{"tenant":{"type":"string"},` +
			`"start_date":{"type":"string","format":"date"},` +
			`"rents":{"type":"array","items":{"type":"object","properties":{"year":{"type":"number"},"amount":{"type":"number"}}}}}}`,
		"school year":              `{"type":"object","properties":{"school_year":{"type":"string"}}}`,
		"net pay (\"Auszahlung\")": `{"type":"object","properties":{"net_pay":{"type":"number","title":"\"Auszahlung\""}}}`,
	} {
		schema := SchemaOf(text)
		if _, err := jsonschema.Convert(schema, ""); string(schema) != want || err != nil {
			t.Errorf("%q:\n got %s, %v\nwant %s", text, schema, err, want)
		}
	}
}

func TestAsNewType_NumbersATakenTitleAndLeavesTheInvoicesAlone(t *testing.T) {
	t.Parallel()
	all := append([]doc.Type{{Name: "invoice_2", Title: "Invoice 2"}}, types.Shipped()...)
	if got := asNewType(doc.Type{Title: "Invoice"}, all); got.Name != "invoice_3" || got.Title != "Invoice 3" || !got.OnRequest {
		t.Errorf("got %+v", got)
	}
	if got := asNewType(doc.Type{Title: "Gate pass"}, all); got.Name != "gate_pass" || got.Title != "Gate pass" || got.OnRequest {
		t.Errorf("got %+v", got)
	}
}
