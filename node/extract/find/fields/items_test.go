package fields_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// rowsAs writes the rows of a table as one line each, cells in the order of names.
func rowsAs(f doc.Field, names ...string) []string {
	var out []string
	for _, row := range f.Rows {
		var cells []string
		for _, n := range names {
			cells = append(cells, fixturetest.Field(row, n).Value)
		}
		out = append(out, strings.Join(cells, "|"))
	}
	return out
}

func TestItemsNameTheirChecks(t *testing.T) {
	r := fixturetest.Pages(`
Invoice 3
Description        Qty      Unit price      Amount
Chairs               2          10.00        20.00
Tables               3          10.00        31.00
Total                                        51.00
`)
	rows := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "invoice")), "line_items").Rows
	if len(rows) != 2 {
		t.Fatalf("%d rows, want 2", len(rows))
	}
	if c := fixturetest.Field(rows[0], "line_total"); !slices.Contains(c.Checks, "product") {
		t.Errorf("a product that holds is not noted: %+v", c)
	}
	if c := fixturetest.Field(rows[1], "line_total"); !slices.Contains(c.FailedChecks, "product") {
		t.Errorf("a product that fails is not noted: %+v", c)
	}
	if c := fixturetest.Field(rows[0], "unit"); c.Method != "derived" || c.Confidence >= fixturetest.Field(rows[0], "quantity").Confidence {
		t.Errorf("a unit that is not printed must say that it is derived, with less confidence: %+v", c)
	}
}

// TestPartOfAHeadStandsHigher: it names a column of its own all the same.
func TestPartOfAHeadStandsHigher(t *testing.T) {
	t.Parallel()
	p := fixturetest.Pages(`
Faktura 12

Nazwa towaru      Ilość       Cena      Wartość netto              Kwota VAT
Karton              200      10,00            2000,00   23%           460,00
Folia               300      20,00            6000,00    8%           480,00
Razem                                         8000,00                 940,00
`)
	p.Pages[0].Words = append(p.Pages[0].Words,
		doc.Word{Text: "Lp.", Box: doc.Box{5, 80, 30, 120}, Confidence: 1, Line: 98},
		doc.Word{Text: "VAT", Box: doc.Box{600, 82, 630, 102}, Confidence: 1, Line: 99})
	f := fixturetest.Field(fields.Pick(p, fixturetest.Type(t, "invoice")), "line_items")
	if d := cmp.Diff([]string{"23|2000.00", "8|6000.00"}, rowsAs(f, "tax_rate", "line_total")); d != "" {
		t.Error(d)
	}
}

func TestVerticalStampIsNoLineItem(t *testing.T) {
	t.Parallel()
	r := fixturetest.Pages(`
Invoice 3
Total: 50.00

Description        Qty      Unit price      Amount
Chairs               2          10.00        20.00
Tables               3          10.00        30.00
`)
	stamp := doc.Word{Text: "RECEIVED", Box: doc.Box{60, 170, 80, 290}, Confidence: 1, Line: 98}
	number := doc.Word{Text: "7051938264", Box: doc.Box{510, 400, 530, 540}, Confidence: 1, Line: 99}
	r.Pages[0].Words = append(r.Pages[0].Words, stamp, number)
	items := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "invoice")), "line_items")
	if diff := cmp.Diff([]string{"Chairs|20.00", "Tables|30.00"}, rowsAs(items, "description", "line_total")); diff != "" {
		t.Error(diff)
	}
}

func TestQuantityAfterManyColumnsOfFigures(t *testing.T) {
	t.Parallel()
	r := fixturetest.Pages(`
Invoice 4
Description   Mon   Tue   Wed   Thu   Fri   Sat   Sun   Total    Rate   Amount
Welding         2     3     4     2     5     1     0      17   40.00   680.00
Painting        3     2     2     4     1     2     0      14   30.00   420.00
Total                                                                  1100.00
`)
	items := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "invoice")), "line_items")
	if diff := cmp.Diff([]string{"17|40|680.00", "14|30|420.00"}, rowsAs(items, "quantity", "unit_price", "line_total")); diff != "" {
		t.Error(diff)
	}
}
