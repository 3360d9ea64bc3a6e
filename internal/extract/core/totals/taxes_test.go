package totals_test

import (
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/totals"
	"github.com/recto-edge/recto/node/doc"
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
