package doctypes

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestMatchesPrinted(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		format             doc.FieldType
		extracted, printed string
		want               bool
	}{
		{doc.Money, "1538.20 BRL", "1.538,2", true},
		{doc.Number, "315100", "203,800", false},
		{doc.Date, "2023-07-11", "11/7/23", true},
		{doc.Date, "2026-05-14", "14 May 2026", true},
		{doc.Date, "2023-06-27", "11/07/2023", false},
		{doc.Identifier, "Folha", "11184165", false},
		{doc.Text, "Hartley Roofing Limited", "Hartley Roofing", false},
		{doc.Text, "12 Dock Road\nHull HU1 1UZ", "12 Dock Road", false},
		{doc.Name, "Anna Berger 12 Dock Road", "12 Dock Road", false},
		{doc.Text, "12 Dock Road", "12 Dock Road,", true},
		{doc.Text, "Replace the valve\nand test it", "Replace the valve", true},
		{doc.Address, "12 Dock Road, Hull HU1 1UZ", "12 Dock Road", true},
		{doc.Country, "DE", "Germany", true},
		{doc.Country, "", "Germany", false},
	} {
		if got := matchesPrinted(c.format, c.extracted, c.printed); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
