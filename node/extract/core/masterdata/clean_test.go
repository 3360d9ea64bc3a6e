package masterdata_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func company(country, vat string) masterdata.Company {
	return masterdata.Company{Identity: masterdata.Identity{Name: "Example", Country: country, VAT: []string{vat}}}
}

func TestOwnTaxNumberOfAnyCountry(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ country, entered, printed string }{
		{"AR", "30-71234567-1", "30712345671"},
		{"", "30712345671", "30-71234567-1"},
		{"CL", "76.086.428-K", "76086428-k"},
		{"CL", "CL760864285", "76.086.428-5"},
		{"CO", "900.373.115-3", "900373115"},
		{"VN", "0101243150", "0101243150-001"},
		{"XK", "811234567", "811 234 567"},
		{"MX", "DEL010203XY1", "DEL-010203-XY1"},
	} {
		c, err := company(tc.country, tc.entered).Clean()
		if err == nil {
			c, err = c.Clean() // every later change of the companies cleans it again
		}
		if err != nil || len(c.VAT) > 0 || !slices.Equal(c.Numbers, []string{tc.entered}) || c.Country != tc.country {
			t.Errorf("%+v: got %+v, %v", tc, c, err)
		}
		if masterdata.New([]masterdata.Company{c}, nil).IdentifiesSeller(tc.printed, "Supplier") {
			t.Errorf("%+v: the number identifies a seller", tc)
		}
	}
}

func TestMistypedVATIDIsRefused(t *testing.T) {
	t.Parallel()
	for _, tc := range [][2]string{
		{"", "DE99990001"}, {"", "ATU1234567"}, {"DE", "99990001"}, {"AR", "DE99990001"}, {"AR", "none"},
		{"XX", "30712345671"}, {"EU", "30712345671"}, {"032", "30712345671"},
	} {
		if _, err := company(tc[0], tc[1]).Clean(); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%q: got %v", tc, err)
		}
	}
}

func TestEveryCountryCodeIsAccepted(t *testing.T) {
	t.Parallel()
	for _, e := range locale.All() {
		if got, _ := masterdata.CanonicalCountry(e.Code); got != e.Code && e.Code != "EU" {
			t.Errorf("%s: got %q", e.Code, got)
		}
	}
}
