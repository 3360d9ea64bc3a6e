package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
)

// TestNameOnASign: a name in large letters over several lines is read whole, and a brand over its company is none of its lines.
func TestNameOnASign(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		large [2]string
		want  string
	}{
		"the second line alone would be a company": {[2]string{"Cedar", "Valley Boats Ltd"}, "Cedar Valley Boats Ltd"},
		"a legal form that is not known":           {[2]string{"Cedar", "Valley Xyz."}, "Cedar Valley Xyz."},
		"who bought, stamped over it":              {[2]string{"MARY ANN LOW", "CEDAR BOATS (RIVER ROAD) LTD"}, "CEDAR BOATS (RIVER ROAD) LTD"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := page(c.large[0], c.large[1], "12 Mill Road", "SY8 1AB Ludlow", "Date: 11/03/2026 10:12", "Tea|4.00", "Cake|5.50", "Total|9.50")
			for i := range r.Pages[0].Words {
				if w := &r.Pages[0].Words[i]; w.Line < len(c.large) {
					w.Box[1], w.Box[3] = w.Box[1]-4, w.Box[3]+4
				}
			}
			if got := get(fields.Pick(r, shipped(t, "receipt")), "company").Value; got != c.want {
				t.Errorf("company = %q, want %q", got, c.want)
			}
		})
	}
}
