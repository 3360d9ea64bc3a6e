package batches

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// receipt returns a done receipt of 27.84 with a number that is accepted or unverified.
func receipt(id doc.ID, number string, accepted bool) doc.Record {
	r := invoice(id, "27.84", "invoice_number="+number)
	r.Result.Type, r.Result.Field("invoice_number").Accepted = "receipt", accepted
	return r
}

func TestReceiptCountsOnce(t *testing.T) {
	t.Parallel()
	q := doc.Query{Type: "receipt"}
	// Both copies are done, as 0.14.0 leaves them. Equal purchases may share an unverified number.
	f := newFixture(t, receipt("a", "41704", true), receipt("b", "41704", true), receipt("c", "41705", true),
		receipt("d", "3507405", false), receipt("e", "3507405", false))
	b, err := f.Create(t.Context(), q, newCSV, "anna")
	if got, want := summarise(b.Invoices, b.Omitted, nil), "a c d e b:duplicate"; err != nil || got != want {
		t.Fatalf("the batch is %q, %v; want %q", got, err, want)
	}
	f.erase("c")
	f.docs.put(receipt("f", "41705", true), answered(receipt("g", "3507405", false), doc.TwinCorrection, "d"))
	p, err := f.otherNode().Preview(t.Context(), q, newCSV)
	if got, want := summarise(p.Invoices, p.Omitted, nil), "b:original_exported f:original_exported g:original_exported"; err != nil || got != want {
		t.Errorf("the next batch is %q, %v; want %q", got, err, want)
	}
}
