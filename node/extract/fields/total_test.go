package fields

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/page"
)

// receiptOf makes a reader of a receipt of which each line is a row, and "|" begins the
// next cell.
func receiptOf(lines ...string) *reader {
	t := doc.Type{Name: "receipt", Checks: []string{"net+tax=total"}, Fields: []doc.FieldSpec{
		{Name: "total", Type: doc.Money, Hint: "largest", Required: true, Labels: []string{"total", "rounding rm"}},
		{Name: "net", Type: doc.Money, Labels: []string{"net"}},
		{Name: "tax", Type: doc.Money, Labels: []string{"tax"}},
	}}
	p := doc.Page{Number: 1, Width: 1200, Height: 2000}
	for n, line := range lines {
		for k, cell := range strings.Split(line, "|") {
			x := 40 + 400*k
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Confidence: 1, Line: n, Box: doc.Box{x, 40 * n, x + 10*len(w), 40*n + 20}})
				x += 10*len(w) + 8
			}
		}
	}
	return newReader(lesson.New(doc.Reading{Pages: []doc.Page{p}}, t))
}

// TestLikelyEnough: a field that each document has is answered by the one candidate that
// stands out, and not by one of several that nothing tells apart.
func TestLikelyEnough(t *testing.T) {
	t.Parallel()
	of := func(method string, scores ...float64) (out []page.Scored) {
		for _, s := range scores {
			out = append(out, page.Scored{Score: s, Method: method})
		}
		return out
	}
	needed, free := doc.FieldSpec{Required: true}, doc.FieldSpec{}
	for _, c := range []struct {
		name   string
		spec   doc.FieldSpec
		ranked []page.Scored
		want   bool
	}{
		{"none", needed, nil, false},
		{"stands out", needed, of(page.ByScorer, 0.07, 0.003, 0.001), true},
		{"stands out, not required", free, of(page.ByScorer, 0.07, 0.003, 0.001), false},
		{"one of several", needed, of(page.ByScorer, 0.07, 0.05, 0.03), false},
		{"likely", free, of(page.ByScorer, 0.12, 0.11, 0.1), true},
		{"by rules", needed, of("label", 0.15, 0.01), false},
	} {
		if got := likelyEnough(c.spec, c.ranked); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}

// TestTenderedOfRoundedSum: a sum that was rounded for cash is seen by the scorer alone.
func TestTenderedOfRoundedSum(t *testing.T) {
	t.Parallel()
	r := receiptOf("Tea|2.28", "Sum|2.28", "Cash|5.00", "Change|2.70")
	if len(r.page.Tender) != 0 || r.page.TenderRounded[228] != 1 || r.page.TenderRounded[500] != -1 {
		t.Errorf("exactly %v, nearly %v", r.page.Tender, r.page.TenderRounded)
	}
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
		got := receiptOf(c.lines...).page.Tender
		if c.due == 0 && len(got) == 0 {
			continue
		}
		if len(got) != 2 || got[c.due] != 1 || got[c.given] != -1 {
			t.Errorf("%s: %v, want %d of %d", c.name, got, c.due, c.given)
		}
	}
}

// TestRoundedSum: net amount and tax come to the exact total, whatever sign stands before it;
// what is paid was rounded.
func TestRoundedSum(t *testing.T) {
	t.Parallel()
	r := receiptOf("Net|138.80", "Tax|8.33", "Total|S$ 147.13", "Rounding|0.02", "Total due|S$ 147.15")
	got := map[string]string{}
	answers, _ := r.answers(r.page.Type, lesson.Knowledge{})
	for _, a := range answers {
		got[a.Field.Name] = a.Field.Value
	}
	if got["total"] != "147.15" || got["net"] != "138.80" || got["tax"] != "8.33" {
		t.Errorf("got %v", got)
	}
}
