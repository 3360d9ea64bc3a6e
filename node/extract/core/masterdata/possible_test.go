package masterdata

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestMayBeAccount(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		country, label, number string
		want                   bool
	}{
		{"", "bank", "2018 1", false},
		{"", "account", "3/2018", false},
		{"", "version", "4.12.7 12.04.2018 10", false},
		{"", "version", "11700.95 2018-04-12 9", false},
		{"", "version", "2.1 12.04.18 10", false},
		{"", "elm", "31926811 12.04.2018", true},
		{"", "elm", "07-01-16 / 31926811", true},
		{"", "elm", "12.34.56.789", true},
		{"CZ", "novák", "777 123 457", false},
		{"CZ", "platby", "420 777 123 457", false},
		{"CZ", "", "20181", false},
		{"CZ", "", "200 014 5399", true},
		{"CZ", "", "19-2000145399", true},
		{"CZ", "", "2000145399 0800", true},
		{"CZ", "", "2000145398/0800", true}, // a misread digit
		{"CZ", "číslo účtu", "777 123 457", true},
		{"CZ", "", "89 3704 0044 0532 0130 00", true},
		{"DE", "meier", "0171/1234567", false},
		{"DE", "postscheck", "171-123-4567", true},
		{"GB", "", "07700900123", false},
		{"GB", "", "20-45-77 31926811", true},
		{"FR", "", "06.12.34.56.78", false},
		{"IN", "ravi", "98765 43210", false},
		{"IN", "pay to", "98765 43210", true},
		{"US", "help", "800-555-0142", false},
		{"US", "elm credit union", "412-330-9911", true},
	} {
		if got := MayBeAccount(doc.PaymentNumber{Number: c.number, Label: c.label, Place: doc.PlaceFooter}, c.country); got != c.want {
			t.Errorf("%q after %q in %q: got %v", c.number, c.label, c.country, got)
		}
	}
	if !MayBeAccount(doc.PaymentNumber{Number: "98765 43210", Place: doc.PlacePayment}, "IN") {
		t.Error("a number among the payment details that has the length of an account is ruled out")
	}
}
