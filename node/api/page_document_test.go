package api

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// The page of a document that waits for a person says in one line for which values.
func TestDocumentSaysWhyItWaits(t *testing.T) {
	t.Parallel()
	w := start(t)
	w.node.types["bill"] = doc.Type{Name: "bill", Title: "Bill", Needed: []string{"seller", "sum"}, Fields: []doc.FieldSpec{
		{Name: "seller", Title: "Seller", Type: doc.Name}, {Name: "sum", Title: "Sum", Type: doc.Money},
		{Name: "note", Title: "Remark", Type: doc.Text}, {Name: "number", Title: "Number", Type: doc.Identifier, Required: true},
	}}
	id := w.put("scan.pdf", "hello").ID
	rec := w.node.docs[id]
	rec.Result = &doc.Result{Type: "bill", Fields: []doc.Field{{Name: "seller", Value: "Acme"}, {Name: "sum", Value: "1.00", Accepted: true}, {Name: "note", Value: "x"}}}
	w.node.docs[id] = rec
	w.node.settle(id, doc.StateReview)
	_, line, _ := strings.Cut(w.as(auth.Reader, "GET", "/documents/"+string(id), "").text, `class="doc-waits">`)
	line, _, _ = strings.Cut(line, "</p>")
	if want := "Uncertain: <strong>Supplier</strong> · Not found: <strong>Number</strong>"; line != want {
		t.Errorf("got %q, want %q", line, want)
	}
}
