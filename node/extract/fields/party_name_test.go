package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
)

// large sets the first line of a page in large letters.
func large(r doc.Reading) doc.Reading {
	for i := range r.Pages[0].Words {
		if w := &r.Pages[0].Words[i]; w.Line == r.Pages[0].Words[0].Line {
			w.Box[1] -= 16
		}
	}
	return r
}

// TestInLargeLetters: a sign says under which name a person trades, and the print of a Polish e-invoice begins with its number.
func TestInLargeLetters(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lines       []string
		field, want string
	}{
		{[]string{"Studio Marloes", "", "Aan:||Marloes Tuinstra", "Bakkerij De Halm||Korte Dijk 2", "Oude Gracht 88||1621 JD Hoorn", "1811 CM Alkmaar||KvK 70114418", "", "", "Factuurnummer 2026-007"}, "seller_name", "Studio Marloes"},
		{[]string{"FV/2026/02/0117", "Faktura podstawowa", "", "Sprzedawca", "Drukarnia Kaszubska Sp. z o.o.", "ul. Portowa 7", "84-230 Rumia"}, "invoice_number", "FV/2026/02/0117"},
	} {
		fs := fields.Pick(large(page(slices.Concat(c.lines, sums)...)), shipped(t, "invoice"))
		if got := get(fs, c.field).Value; got != c.want {
			t.Errorf("%s = %q, want %q", c.field, got, c.want)
		}
	}
}

// TestBirthday: of two days the one on which a patient was born is not the invoice's.
func TestBirthday(t *testing.T) {
	t.Parallel()
	for _, born := range []string{"Patient: Emil Vogt, 04.09.1962", "Emil Vogt *04.09.1962", "Emil Vogt (04.09.1962)"} {
		lines := slices.Concat([]string{"Praxis Nora Beck", "Rechnung PT-1187", born}, sums, []string{"Bamberg, den 16.01.2026"})
		invoiceSays(t, lines, map[string]string{"invoice_date": "2026-01-16"})
	}
}
