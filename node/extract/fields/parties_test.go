package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
)

// sums ends an invoice.
var sums = []string{"Net total|||100.00", "VAT 10%|||10.00", "Total amount|||110.00"}

// TestPolishAccount: accounts in Poland are IBANs without the country.
func TestPolishAccount(t *testing.T) {
	t.Parallel()
	invoiceSays(t, slices.Concat([]string{"Faktura 12", "Nr konta: 61 1090 1014 0000 0712 1981 2874"}, sums), map[string]string{"iban": "PL61109010140000071219812874"})
	invoiceSays(t, slices.Concat([]string{"Faktura 12", "Nr konta: 62 1090 1014 0000 0712 1981 2874"}, sums), map[string]string{"iban": ""})
}

// TestVATNumbersSideBySide: a number under the address beside is that one's, however much better it was read.
func TestVATNumbersSideBySide(t *testing.T) {
	t.Parallel()
	p := page("Sprzedawca|Nabywca", "Hurtownia Brzoza Sp. z o.o.|Gmina Olszany", "ul. Leśna 14|ul. Rynek 2", "87-100 Toruń|87-148 Olszany", "NIP: 123-456-32-18|NIP: 526-000-12-46")
	for i := range p.Pages[0].Words {
		if w := &p.Pages[0].Words[i]; w.Text == "123-456-32-18" {
			w.Confidence = 0.8
		}
	}
	got := fields.Pick(p, shipped(t, "invoice"))
	if s, b := get(got, "seller_vat_id").Value, get(got, "buyer_vat_id").Value; s != "PL1234563218" || b != "PL5260001246" {
		t.Errorf("seller %q, buyer %q", s, b)
	}
}

// invoiceSays checks fields of the invoice that the lines make.
func invoiceSays(t *testing.T, lines []string, wanted map[string]string) {
	t.Helper()
	fs := fields.Pick(page(lines...), shipped(t, "invoice"))
	for field, want := range wanted {
		if got := get(fs, field).Value; got != want {
			t.Errorf("%s = %q, want %q", field, got, want)
		}
	}
}
