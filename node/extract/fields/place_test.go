package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
)

// TestCommaLeavesRoom: letters of one width leave a gap behind a comma that would end a cell elsewhere.
func TestCommaLeavesRoom(t *testing.T) {
	t.Parallel()
	p := page("Seller:", "Blue Door LLC", "12 Mill Creek Rd", "", "", "", "Invoice no. 12", "Total|12.00")
	for i, w := range []string{"Fremont,", "CA", "94538"} {
		x := 40 + 106*i
		p.Pages[0].Words = append(p.Pages[0].Words, doc.Word{Text: w, Box: doc.Box{x, 130, x + 80, 150}, Confidence: 1, Line: 99})
	}
	p.Pages[0].Words[len(p.Pages[0].Words)-1].Box = doc.Box{176, 130, 226, 150}
	if got := get(fields.Pick(p, shipped(t, "invoice")), "seller_city").Value; got != "Fremont" {
		t.Errorf("the town is read as %q", got)
	}
}
