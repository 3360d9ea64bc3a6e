package masterdata_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func TestSameNumber(t *testing.T) {
	t.Parallel()
	// The forms in a group are one number, and differ from all others.
	groups := [][]string{
		{"CZ79994130", "79994130", "799 94 130", "cz 7999 4130", "0079994130", "IČO: 79994130"},
		{"CZ79994131"},
		{"CZ00999717", "00999717", "999717"},
		{"FR40303265045", "303 265 045", "303 265 045 00014"},
		{"NL123456782B01", "123456782B01", "123456782"},
		{"CHE-105.838.219 MWST", "CHE105838219", "105.838.219"},
		{"HU12892312", "12892312-2-41"},
		{"27AAPFU0939F1ZV"},
		{"27AABCT0939K1Z5"},
		{"HRB 4711", "hrb4711"},
		{"HRA 4711"},
	}
	for i, x := range groups {
		for j, y := range groups {
			for _, a := range x {
				for _, b := range y {
					if got := masterdata.SameNumber(a, b); got != (i == j) {
						t.Errorf("SameNumber(%q, %q) = %t", a, b, got)
					}
				}
			}
		}
	}
	for _, pair := range [][2]string{{"NL123456782B01", "NL123456782B02"}, {"CZ12892312", "HU12892312"}, {"", ""}} {
		if masterdata.SameNumber(pair[0], pair[1]) {
			t.Errorf("%q counts as one number", pair)
		}
	}
}

func TestIdentifiesSeller(t *testing.T) {
	t.Parallel()
	const own = "Vltava Media s.r.o."
	trader := masterdata.Supplier{Identity: masterdata.Identity{Name: "Jan Kovář", Numbers: []string{"79994130", "25999311"}}}
	plain := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: own, VAT: []string{"CZ79994130"}}}}, []masterdata.Supplier{trader})
	data := plain.WithSharedNumbers([]string{masterdata.NumberKey("CZ25999311")})
	if data.Digest() == plain.Digest() {
		t.Error("shared numbers do not change the digest")
	}
	for _, tc := range []struct {
		number, name string
		want         bool
	}{
		{"799 94 130", trader.Name, false},
		{"CZ79994130", "", false},
		{"CZ79994130", own, true},
		{"025999311", trader.Name, false},
		{"26999528", trader.Name, true},
	} {
		if got := data.IdentifiesSeller(tc.number, tc.name); got != tc.want {
			t.Errorf("IdentifiesSeller(%q, %q) = %t", tc.number, tc.name, got)
		}
	}
	for _, number := range trader.Numbers {
		if s := data.Sender([]masterdata.Identifier{{Kind: masterdata.ByNumber, Value: number, Captioned: true}}); s.Supplier != nil {
			t.Errorf("%s identifies %s", number, s.Name)
		}
	}
}
