package finding

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Findings on pages are tested through package extract.
func TestEInvoices(t *testing.T) {
	for _, tc := range []struct {
		code, due, notes string
		want             doc.ReasonCode
	}{
		{"380", "119.00", "Wird der Auftrag storniert, berechnen wir 10 %.", ""},
		{"380", "119.00", "STORNIERT - bitte nicht zahlen", doc.ReasonCancelled},
		{"325", "119.00", "", doc.ReasonAdvancePayment},
		{"386", "119.00", "", doc.ReasonAdvancePayment},
		{"386", "0.00", "", ""},
	} {
		var got doc.ReasonCode
		for _, f := range Find(nil, []doc.Field{
			{Name: "type_code", Value: tc.code, Source: doc.FromXML}, {Name: "due_total", Value: tc.due, Source: doc.FromXML}, {Name: "notes", Value: tc.notes, Source: doc.FromXML},
		}) {
			got += f.Code
		}
		if got != tc.want {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}
