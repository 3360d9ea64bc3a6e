package masterdata_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func TestDomesticAccounts(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"Číslo účtu: 19-2000145399 / 0800":                                         "19-2000145399/0800",
		"Číslo účtu: 2000145399\nKód banky: 0800":                                  "2000145399/0800",
		"Číslo účtu: 2000145398/0800":                                              "", // wrong check digit
		"Faktura č. 2000145399/2017":                                               "",
		"Kto.-Nr. 532 013 000\tBLZ 370 400 44":                                     "37040044 532013000",
		"Konto 4711 BLZ 99990000\nKonto 81500 BLZ 99990001":                        "99990000 4711, 99990001 81500",
		"Account No: 11112222\n1\n2\n3\nSort code: 12-34-56\nAccount No: 98765432": "12-34-56 98765432",
		"Account number: 98765432":                                                 "", // a customer number
		"Routing number (ACH): 021000021\nAccount #: 123456789012":                 "021000021 123456789012",
		"BSB: 062-000 Acc: 1234 5678":                                              "062-000 12345678",
		"Bankgiro 5050-1055":                                                       "5050-1055",
		"Kontonr.: 8601.11.17947":                                                  "8601.11.17947",
		"Reg.nr. 0040 Kontonr. 0440116243":                                         "0040 0440116243",
	} {
		var lines []masterdata.Line
		for row, line := range strings.Split(text, "\n") {
			lines = append(lines, masterdata.Line{Row: row, Text: line})
		}
		accounts, _ := masterdata.NewAccountEvidence(lines, nil, nil).ReadPaymentDetails(lines)
		if got := strings.Join(slices.Compact(accounts), ", "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestSameAccount(t *testing.T) {
	t.Parallel()
	// The notations in a group are one account, and differ from all others.
	groups := [][]string{
		{"DE89370400440532013000", "DE89 3704 0044 0532 0130 00", "37040044 532013000", "370400440532013000"},
		{"37040045 532013000"},
		{"37040044 532013001"},
		{"GB82WEST12345698765432", "12-34-56 98765432"},
		{"12-34-57 98765432"},
		{"CZ6508000000192000145399", "19-2000145399/0800", "000019-2000145399/0800"},
		{"19-2000145399/0100"},
		{"NO9386011117947", "8601.11.17947"},
		{"DK5000400440116243", "0040 440116243"},
	}
	for i, x := range groups {
		for j, y := range groups {
			for _, a := range x {
				for _, b := range y {
					if got := masterdata.SameAccount(a, b); got != (i == j) || got && masterdata.AccountKey(a) != masterdata.AccountKey(b) {
						t.Errorf("%s and %s: same is %v, keys %s and %s", a, b, got, masterdata.AccountKey(a), masterdata.AccountKey(b))
					}
				}
			}
		}
	}
	for iban, number := range map[string]string{"DE89370400440532013000": "532013000", "CZ6508000000192000145399": "192000145399"} {
		if !masterdata.SameAccount(iban, number) {
			t.Errorf("%s differs from its number without the bank code", iban)
		}
	}
}

func TestNameKey(t *testing.T) {
	t.Parallel()
	for want, names := range map[string][]string{
		"muller": {"Müller GmbH & Co. KG", "MUELLER e. K.", "Müller"},
		"ibm":    {"IBM", "IBM, spol. s r.o.", "I.B.M. Ltd."},
		"dupont": {"SARL Dupont", "Dupont S.A.R.L."},
		"gmbh":   {"GmbH"},
	} {
		for _, name := range names {
			if got := masterdata.NameKey(name); got != want {
				t.Errorf("%s: got %q, want %q", name, got, want)
			}
		}
	}
}

func TestCleanRefusesLongValues(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("ä", masterdata.MaxText+1)
	for name, s := range map[string]masterdata.Supplier{
		"name":    {Identity: masterdata.Identity{Name: long}},
		"number":  {Number: long, Identity: masterdata.Identity{Name: "Anker"}},
		"account": {Identity: masterdata.Identity{Name: "Anker"}, Accounts: []masterdata.Account{{Number: long}}},
		"names":   {Identity: masterdata.Identity{Name: "Anker", Also: make([]string, masterdata.MaxValues+1)}},
	} {
		if _, err := s.Clean(); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "the limit is") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := (masterdata.Supplier{Identity: masterdata.Identity{Name: long[2:]}}).Clean(); err != nil {
		t.Errorf("a name at the limit: %v", err)
	}
}

func TestWithReplacesSuppliers(t *testing.T) {
	t.Parallel()
	supplier := func(name, vat string) masterdata.Supplier {
		return masterdata.Supplier{Identity: masterdata.Identity{Name: name, VAT: []string{vat}}}
	}
	base := masterdata.New(nil, []masterdata.Supplier{supplier("Anker", "DE136695976"), supplier("Brise", "DE811907980")})
	s := base.WithSuppliers([]masterdata.Supplier{supplier("Ankerwerk", "DE136695976")}, map[int]bool{0: true})
	for vat, want := range map[string]string{"DE136695976": "Ankerwerk", "DE811907980": "Brise"} {
		if got := s.Sender([]masterdata.Identifier{{Kind: masterdata.ByVAT, Value: vat}}); got.Supplier == nil || got.Name != want {
			t.Errorf("%s: got %+v, want %s", vat, got.Supplier, want)
		}
	}
	if len(s.Suppliers()) != 2 || s.Digest() == base.Digest() || base.Suppliers()[0].Name != "Anker" {
		t.Errorf("suppliers %+v, digests %s and %s", s.Suppliers(), s.Digest(), base.Digest())
	}
}
