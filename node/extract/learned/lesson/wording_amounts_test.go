package lesson

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestLabelsOfInvoiceAmountsAreNotShared(t *testing.T) {
	const field = "previous_balance"
	invoice := fixturetest.Type(t, "invoice")
	learned := Wording{}
	learned.Learn(invoice, Lesson{Reading: fixturetest.Lines("Old debt|640.00"), Labels: map[string]string{field: "640.00"}})
	if len(learned[field]) > 0 {
		t.Errorf("learned the labels %v for all suppliers", learned[field])
	}

	stored := Wording{field: {"amount": {Label: "Amount", Right: 3, Of: 3}}} // as release 0.13.0 learned it
	for name, want := range map[string]bool{"invoice": false, "rent_statement": true} {
		invoice.Name = name
		typ, _ := taught(invoice, func(string) Wording { return stored })
		if spec, _ := typ.Field(field); slices.Contains(spec.Labels, "Amount") != want {
			t.Errorf("type %s has the labels %v", name, spec.Labels)
		}
	}
}
