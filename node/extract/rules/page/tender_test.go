package page_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// receiptOf gives the page of a receipt.
func receiptOf(lines ...string) *page.Page {
	t := doc.Type{Name: "receipt", Checks: []string{"net+tax=total"}, Fields: []doc.FieldSpec{
		{Name: "total", Type: doc.Money, Hint: "largest", Required: true, Labels: []string{"total", "rounding rm"}},
		{Name: "net", Type: doc.Money, Labels: []string{"net"}},
		{Name: "tax", Type: doc.Money, Labels: []string{"tax"}},
	}}
	return page.New(fixturetest.Lines(lines...), t, nil, false)
}

// TestTendered: the last three amounts of which one is what is left of another.
func TestTendered(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name       string
		lines      []string
		due, given int64
	}{
		{"cash and change", []string{"Tea|3.00", "Cake|4.50", "Sum|7.50", "Cash|10.00", "Change|2.50"}, 750, 1000},
		{"change with a minus, rounded sum", []string{"Sum|22.91", "Rounded|22.90", "Bar|50.00", "Zurück|27.10-"}, 2290, 5000},
		{"change as much as the sum", []string{"Parking|5.00", "Inserted|10.00", "Change|5.00"}, 500, 1000},
		{"a discount", []string{"Sum of items|7.90", "Discount|0.23", "Net|7.67", "VAT 19%|1.46", "Total|9.13"}, 0, 0},
		{"a credit note", []string{"Sum of items|-7.90", "Discount|0.23", "Net|-7.67", "VAT|-1.12", "Total|-8.79"}, 0, 0},
		{"a card", []string{"Tea|3.00", "Cake|4.50", "Sum|7.50", "Card|7.50"}, 0, 0},
		{"three items by chance", []string{"Beer|95.00", "Pork|160.00", "Beef|180.00", "Noodles|140.00", "Rice|20.00", "Sum|595.00"}, 0, 0},
		{"no change, a tax under it", []string{"Net|7.00", "Sum|7.42", "Cash|7.42", "Change|0.00", "Summary", "SR|0.42"}, 0, 0},
		{"the basis of a tax", []string{"Beans|7.90", "Sum|367.10", "Paid|367.10", "ZR (0%)|359.20"}, 0, 0},
		{"a balance before and after", []string{"Before|1.90", "Reload|30.00", "After|31.90", "Sum|30.00"}, 0, 0},
		{"basis and tax on one row", []string{"Beans|36.67", "GST|2.20", "Total|38.87", "SR|36.67|2.20"}, 0, 0},
	} {
		got := receiptOf(c.lines...).Tender
		if c.due == 0 && len(got) == 0 {
			continue
		}
		if len(got) != 2 || got[c.due] != 1 || got[c.given] != -1 {
			t.Errorf("%s: %v, want %d of %d", c.name, got, c.due, c.given)
		}
	}
}

// TestTenderedOfRoundedSum: a sum that was rounded for cash is seen by the scorer alone.
func TestTenderedOfRoundedSum(t *testing.T) {
	t.Parallel()
	r := receiptOf("Tea|2.28", "Sum|2.28", "Cash|5.00", "Change|2.70")
	if len(r.Tender) != 0 || r.TenderRounded[228] != 1 || r.TenderRounded[500] != -1 {
		t.Errorf("exactly %v, nearly %v", r.Tender, r.TenderRounded)
	}
}

// TestTenderedOnInvoice: a tax, the total and the net sum follow each other as a price, cash and the change do.
func TestTenderedOnInvoice(t *testing.T) {
	t.Parallel()
	invoice := doc.Type{Name: "invoice", Kind: doc.TypeKindInvoice}
	if got := page.New(fixturetest.Lines("Tax|1.01", "Total|6.58", "Charges|5.57"), invoice, nil, false).Tender; len(got) != 0 {
		t.Errorf("of sums: %v, want nothing", got)
	}
	if got := page.New(fixturetest.Lines("Total|1.01", "Cash|6.58", "Change|5.57"), invoice, nil, false).Tender; got[101] != 1 {
		t.Errorf("of cash: %v, want 1.01 to be paid", got)
	}
}
