package postgres

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestPublicFacts_NameOnlySuppliers(t *testing.T) {
	t.Parallel()
	statement := &doc.Result{Type: "bank_statement", Fields: []doc.Field{
		{Name: "account_holder", Value: "Nora Quill"}, {Name: "account_number", Value: "4417"}, {Name: "period_end", Value: "2026-05-31"},
	}}
	if statement.Facts().Vendor != "Nora Quill" || publicFacts(statement) != (doc.Facts{}) {
		t.Errorf("statement: facts %+v, public %+v", statement.Facts(), publicFacts(statement))
	}
	note := &doc.Result{Type: "delivery_note", Fields: []doc.Field{
		{Name: "seller_name", Value: "Quellmoor GmbH"}, {Name: "delivery_note_number", Value: "LS-12"},
	}}
	if got := publicFacts(note); got.Vendor != "Quellmoor GmbH" || got.Number != "LS-12" {
		t.Errorf("delivery note: %+v", got)
	}
}
