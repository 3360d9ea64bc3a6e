package fields

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestStreetIsNoName: a receipt without a name in print begins with its address.
func TestStreetIsNoName(t *testing.T) {
	t.Parallel()
	r := receiptOf("Ahornweg 21", "04207 Leipzig", "Tel. 0341 42 24 134", "Total|15.45")
	for _, c := range r.party.HeadRuns(doc.FieldSpec{Name: "company", Type: doc.Name, Hint: "top"}) {
		if c.Value == "Ahornweg 21" || c.Value == "Leipzig" {
			t.Errorf("%q may be the company", c.Value)
		}
	}
}
