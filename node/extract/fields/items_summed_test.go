package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
)

// TestBankCode: the bank's code has no word before it.
func TestBankCode(t *testing.T) {
	t.Parallel()
	fs := fields.Pick(page("Invoice No. 12", "IBAN DE95 2802 0050 1044 7120 00", "OLBODEH2XXX", "Total|120.00"), shipped(t, "invoice"))
	if i, b := get(fs, "iban").Value, get(fs, "bic").Value; i != "DE95280200501044712000" || b != "OLBODEH2XXX" {
		t.Errorf("account %q, bank %q", i, b)
	}
}
