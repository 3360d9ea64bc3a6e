package totals_test

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

func TestLineItemsGiveTheExactBases(t *testing.T) {
	item := func(rate, net string) []doc.Field {
		return []doc.Field{{Name: "tax_rate", Value: rate}, {Name: "line_total", Value: net}}
	}
	got := totals.Of(&doc.Result{
		Type: doc.TypeBooked,
		Fields: []doc.Field{
			{Name: "net_total", Value: "4362.46"}, {Name: "tax_total", Value: "712.91"}, {Name: "gross_total", Value: "5075.37"},
			{Name: "line_items", Type: doc.Table, Rows: [][]doc.Field{item("5", "1063.84"), item("20", "3298.62")}},
		},
		Totals: []doc.TotalLine{
			{Role: doc.TotalItems, Amount: "4362.46"},
			{Role: doc.TotalTax, Amount: "659.72", Rate: "20", Base: "3298.60"},
			{Role: doc.TotalTax, Amount: "53.19", Rate: "5", Base: "1063.86"},
			{Role: doc.TotalResult, Amount: "5075.37"},
		},
	}).Taxes
	if len(got) != 2 || got[0].Net != 329862 || got[1].Net != 106384 {
		t.Errorf("got %+v", got)
	}
}

func TestTaxesOnOverlappingBases(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ base, federal, tax, gross, want string }{
		{"1000.00", "50.00", "120.00", "1140.00", "[{{12 } 100000 12000} {{0 } 2000 0}]"},
		{"1020.00", "51.00", "121.00", "1141.00", "[{{12 } 100000 12000} {{5 } 2000 100}]"},
		{"1000.00", "55.00", "125.00", "1145.00", "[{{ } 102000 12500}]"},
	} {
		got := totals.Of(&doc.Result{
			Type: doc.TypeBooked,
			Fields: []doc.Field{
				{Name: "net_total", Value: "1020.00"}, {Name: "tax_total", Value: c.tax}, {Name: "gross_total", Value: c.gross},
			},
			Totals: []doc.TotalLine{
				{Role: doc.TotalItems, Amount: "1020.00"},
				{Role: doc.TotalTax, Amount: c.federal, Rate: "5", Base: c.base},
				{Role: doc.TotalTax, Amount: "70.00", Rate: "7", Base: "1000.00"},
			},
		}).Taxes
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s on %s: got %v, want %s", c.federal, c.base, got, c.want)
		}
	}
}

func TestEarlierReleaseKeepsItsRateAfterADiscount(t *testing.T) {
	t.Parallel()
	for netBox, want := range map[doc.Box]string{{0, 0, 50, 90}: "20", {0, 0, 50, 150}: ""} { // above and around the tax
		got := totals.Of(&doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
			{Name: "net_total", Value: "950.00", Raw: "1,000.00 + -50.00", Box: &netBox},
			{Name: "tax_total", Value: "190.00", Box: &doc.Box{0, 100, 50, 120}},
			{Name: "gross_total", Value: "1140.00"},
		}}).Taxes
		if len(got) != 1 || got[0].Rate != want {
			t.Errorf("net total at %v: got %v, want the rate %q", netBox, got, want)
		}
	}
}

func TestEqualTaxesOnHalfTheNetTotalHaveNoRate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ net, gross, want string }{{"500.00", "590.00", "18"}, {"1000.00", "1090.00", ""}} {
		got := totals.Of(&doc.Result{
			Type: doc.TypeBooked,
			Fields: []doc.Field{
				{Name: "net_total", Value: c.net}, {Name: "tax_total", Value: "90.00"}, {Name: "gross_total", Value: c.gross},
			},
			Totals: []doc.TotalLine{
				{Role: doc.TotalItems, Amount: c.net},
				{Role: doc.TotalTax, Label: "CGST 9%", Amount: "45.00", Rate: "9", Base: "500.00"},
				{Role: doc.TotalTax, Label: "SGST 9%", Amount: "45.00", Rate: "9", Base: "500.00"},
			},
		}).Taxes
		if len(got) != 1 || got[0].Rate != c.want {
			t.Errorf("net total %s: got %v, want the rate %q", c.net, got, c.want)
		}
	}
}

func TestTotalsOfAnEInvoiceImplyItsTaxButNoRate(t *testing.T) {
	t.Parallel()
	for source, want := range map[doc.Source]int64{doc.FromXML: 190, doc.FromText: 0} {
		r := &doc.Result{Type: doc.TypeBooked, Totals: []doc.TotalLine{}, Fields: []doc.Field{
			{Name: "net_total", Value: "10.00", Source: source}, {Name: "gross_total", Value: "11.90", Source: source},
		}}
		totals.Store(r)
		if c := totals.Of(r); c.Tax != want || c.TotalGap != 190-want || c.Taxes[0].Rate == "19" {
			t.Errorf("from %s: got %+v, want the tax %d without a rate", source, c, want)
		}
	}
}
