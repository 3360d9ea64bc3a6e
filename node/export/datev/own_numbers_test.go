package datev

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestOwnNumberSelectsNoAccount(t *testing.T) {
	t.Parallel()
	masterData := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Vltava", VAT: []string{"CZ79994130"}}}}, nil)
	s := Settings{State: settingtest.New(), MasterData: func() *masterdata.MasterData { return masterData }}
	if err := s.stored().Set(t.Context(), doc.Datev{Vendors: []doc.DatevVendor{{Name: "Eva Malá", TaxID: "79994130", Account: "70001"}}}); err != nil {
		t.Fatal(err)
	}
	set, err := s.Load()
	if err != nil {
		t.Fatal(err)
	}
	b := Writer{set: set}
	for vendor, want := range map[string]string{"Eva Malá": "70001", "Jan Kovář": ""} {
		if got := b.accountsFor(doc.Facts{Vendor: vendor, TaxID: "79994130"}).Account; got != want {
			t.Errorf("%s has the account %q, want %q", vendor, got, want)
		}
	}
}
