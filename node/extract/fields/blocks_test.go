package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
)

// TestVATNumbersBehindTheirNames: a number is found behind a word in capitals of its own letters'
// kind, and does not run into the next word.
func TestVATNumbersBehindTheirNames(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"UID ATU54119804":                          "ATU54119804",
		"BTW NL853196022B01":                       "NL853196022B01",
		"TVA FR83812447903":                        "FR83812447903",
		"VAT Reg: IE 6388047V Partners: A":         "IE6388047V",
		"Tel. 0464 555 - P.IVA e C.F. 01284470208": "IT01284470208",
		"CVR-nr. 34 88 12 00":                      "DK34881200",
		"Order VAT 123 4567 89":                    "", // its check digits do not hold
	} {
		if got := get(fields.Pick(page(line, "Total|120.00"), shipped(t, "invoice")), "seller_vat_id").Value; got != want {
			t.Errorf("%s: %q, want %q", line, got, want)
		}
	}
}
