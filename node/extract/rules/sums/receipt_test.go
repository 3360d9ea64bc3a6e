package sums

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

func readerOf(reading doc.Reading, t doc.Type) *Reader {
	p := page.New(reading, t, nil, false)
	ts := taxes.New(p)
	return New(p, ts, items.New(p, ts))
}

// receiptOf makes a reader of a receipt of which each line is a row, and "|" begins the
// next cell.
func receiptOf(lines ...string) *Reader {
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
	return readerOf(doc.Reading{Pages: []doc.Page{p}}, t)
}

// TestTaxTableLeavesRoundedTotal: the table adds up to the exact sum. Where the rounded
// one was chosen, doubtful as it is, that sum is no reason to go back.
func TestTaxTableLeavesRoundedTotal(t *testing.T) {
	t.Parallel()
	r := receiptOf("Total Sales RM|22.91", "Rounding RM|22.90", "GST Summary|Amount|Tax", "s = 6%|21.60|1.31")
	var exact, rounded page.Candidate
	for _, c := range r.page.Candidates {
		switch c.Value {
		case "22.91":
			exact = c
		case "22.90":
			rounded = c
		}
	}
	for _, first := range []page.Candidate{rounded, exact} {
		ranked := make([][]page.Scored, 3)
		ranked[0] = []page.Scored{{Candidate: first, Score: 0.3, Method: page.ByScorer}, {Candidate: exact, Score: 0.2, Method: page.ByScorer}}
		r.initFields(r.page.Type, ranked)
		r.applyTaxTable()
		if got := r.gross.best().Value; got != first.Value {
			t.Errorf("total %s, want %s as it was chosen", got, first.Value)
		}
		if got := r.net.list; len(got) == 0 || got[0].Value != "21.60" {
			t.Errorf("net %v, want 21.60 from the table: else this test shows nothing", got)
		}
	}
}

// TestTwoItemsAreNoTax: two items make the total as a net amount and its tax do, also where a
// scorer has no better net amount. The tax that is printed as a part of the total tells.
func TestTwoItemsAreNoTax(t *testing.T) {
	t.Parallel()
	r := receiptOf("Menu|52.00", "Wine|12.50", "Total|64.50", "incl. 10 % tax|5.86")
	of := func(score float64, values ...string) (out []page.Scored) {
		for _, v := range values {
			for _, c := range r.page.Candidates {
				if c.Value == v && c.Type == doc.Money {
					out = append(out, page.Scored{Candidate: c, Score: score, Method: page.ByScorer})
				}
			}
			score /= 2
		}
		return out
	}
	ranked := [][]page.Scored{of(0.9, "64.50"), of(0.05, "52.00"), of(0.6, "5.86", "12.50")}
	r.initFields(r.page.Type, ranked)
	r.applySumChecks()
	if r.tax.best().Value != "5.86" || !r.tax.proven {
		t.Errorf("tax %s, proven %t", r.tax.best().Value, r.tax.proven)
	}
}

// TestMemoryDoesNotOverruleSums: what stands on the page makes a sum with an amount that is
// nearly as likely without memory of the vendor.
func TestMemoryDoesNotOverruleSums(t *testing.T) {
	t.Parallel()
	r := receiptOf("Item|160.00", "Net|496.00", "Tax|75.04", "Total|571.04")
	at := map[string]page.Candidate{}
	for _, c := range r.page.Candidates {
		at[c.Value] = c
	}
	for _, tt := range []struct {
		first, second float64 // without memory; 0: it was not asked
		want          string
	}{{0.87, 0.82, "571.04"}, {0.87, 0.3, "160.00"}, {0.6, 0.3, "571.04"}, {0, 0, "160.00"}} {
		ranked := [][]page.Scored{
			{
				{Candidate: at["160.00"], Score: 0.93, Unaided: tt.first, Method: page.ByScorer},
				{Candidate: at["571.04"], Score: 0.01, Unaided: tt.second, Method: page.ByScorer},
			},
			{{Candidate: at["496.00"], Score: 0.98, Method: page.ByScorer}},
			{{Candidate: at["75.04"], Score: 0.98, Method: page.ByScorer}},
		}
		r.initFields(r.page.Type, ranked)
		r.applySumChecks()
		if got := r.gross.best().Value; got != tt.want {
			t.Errorf("without memory %v and %v: total %s, want %s", tt.first, tt.second, got, tt.want)
		}
	}
}
