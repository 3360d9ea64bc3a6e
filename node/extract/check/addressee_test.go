package check

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestCompanyOnPage(t *testing.T) {
	const own = "Hafenbau Nord AG"
	at := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: own, VAT: []string{"DE999900016"}}}}, nil)
	for _, tc := range []struct{ buyer, page, want string }{
		{"Kranich GmbH", own + "\nUSt-IdNr. DE 999 900 016", own},
		{"Erika Mustermann", "Erika Mustermann\n" + own, own},
		{"Tischlerei Beispiel GmbH", "Tischlerei Beispiel GmbH\nUSt-IdNr. DE999900016", ""},
		{"Tischlerei Beispiel GmbH", own + "\nTischlerei Beispiel GmbH\n...\n" + "\n\n\n\n\n\n\n\n\n\n\n\n\n\n\nUSt-IdNr. DE999900016", ""},
		{"Zahlbar sofort", "Zahlbar sofort\nUSt-IdNr. DE999900016", own},
		{"Stadtwerke Kiel", "Stadtwerke Kiel\nLieferadresse\n" + own, ""},
	} {
		if got := companyOnPage(at, []doc.Field{{Name: "buyer_name", Value: tc.buyer}}, fixturetest.Pages(tc.page).Pages); got != tc.want {
			t.Errorf("buyer %q on %q: got %q, want %q", tc.buyer, tc.page, got, tc.want)
		}
	}
}
