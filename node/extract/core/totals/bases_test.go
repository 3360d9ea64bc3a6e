package totals_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// taxedInvoice returns an invoice that adds up. Each of items and taxes is an amount with an optional "@rate".
func taxedInvoice(items, taxes string) *doc.Result {
	table := doc.Field{Name: "line_items", Type: doc.Table}
	var net, tax int64
	for entry := range strings.FieldsSeq(items) {
		amount, rate, _ := strings.Cut(entry, "@")
		table.Rows = append(table.Rows, []doc.Field{{Name: "line_total", Value: amount}, {Name: "tax_rate", Value: rate}})
		net += value.Hundredths(amount)
	}
	lines := []doc.TotalLine{{Role: doc.TotalItems, Amount: value.FromMinor(net)}}
	for entry := range strings.FieldsSeq(taxes) {
		amount, rate, _ := strings.Cut(entry, "@")
		lines = append(lines, doc.TotalLine{Role: doc.TotalTax, Amount: amount, Rate: rate})
		tax += value.Hundredths(amount)
	}
	return &doc.Result{Type: doc.TypeBooked, Totals: lines, Fields: []doc.Field{
		{Name: "net_total", Value: value.FromMinor(net)}, {Name: "tax_total", Value: value.FromMinor(tax)},
		{Name: "gross_total", Value: value.FromMinor(net + tax)}, table,
	}}
}

// basesOf returns each base of r as "amount@rate", or "" if the tax fits no rate.
func basesOf(r *doc.Result) string {
	var bases []string
	for _, t := range totals.Of(r).Taxes {
		if t.Rate != "" {
			bases = append(bases, value.FromMinor(t.Net)+"@"+t.Rate)
		}
	}
	return strings.Join(bases, " ")
}

func TestTaxBases(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, items, taxes, want string }{
		{"by line", strings.Repeat("4.97 ", 12), "11.88@20", "59.64@20"},
		{"by line, two rates", strings.Repeat("4.97@20 1.09@5 ", 12), "11.88@20 0.60@5", "59.64@20 13.08@5"},
		{"not by line", strings.Repeat("4.97 ", 12), "11.87@20", ""},
		{"five cents", "333.00", "26.95@8.1", "333.00@8.1"},
		{"credit note", "-333.00", "-26.95@8.1", "-333.00@8.1"},
		{"not the nearest coin", "333.00", "26.85@8.1", ""},
		{"whole units", "2465.00", "518.00@21", "2465.00@21"},
		{"two taxes in whole units", "2465.00", "222.00@9 222.00@9", "2465.00@18"},
		{"another rate in whole units", "50.00", "10.00@19", ""},
		{"goods only", "840.00 75.00 285.00", "68.63@7.5", "915.00@7.5 285.00@0"},
		{"two taxes on goods", "840.00 75.00 285.00", "54.90@6 9.15@1", "915.00@7 285.00@0"},
		{"misread digit", "840.00 75.00 285.00", "68.68@7.5", ""},
		{"all items state the rate", "840.00@7.5 75.00@7.5 285.00@7.5", "68.63@7.5", ""},
		{"another rate on round prices", "800.00 200.00", "160.00@20", ""},
		{"two sums fit", "400.00 400.05 133.00", "28.00@7", ""},
		{"withholding", "1000.00", "190.00@19 -150.00@15", ""},
	} {
		r := taxedInvoice(c.items, c.taxes)
		if got := basesOf(r); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestTaxWithLostCentsIsNotRounded(t *testing.T) {
	t.Parallel()
	r := taxedInvoice("2465.00", "517.00@21")
	r.Field("gross_total").Value = "2982.65"
	if totals.Store(r); basesOf(r) != "" {
		t.Errorf("got %s", basesOf(r))
	}
}

func TestRandomTaxSeldomFitsSomeItems(t *testing.T) {
	t.Parallel()
	const trials = 2000
	random, fits := rand.New(rand.NewPCG(1, 1)), 0
	for range trials {
		items, net := "", int64(0)
		for range 2 + random.IntN(20) {
			amount := 100 + random.Int64N(30000)
			items, net = items+" "+value.FromMinor(amount), net+amount
		}
		if basesOf(taxedInvoice(items, fmt.Sprint(value.FromMinor(1+random.Int64N(net/5)), "@20"))) != "" {
			fits++
		}
	}
	if t.Logf("%d of %d random taxes fit", fits, trials); fits > trials/100 {
		t.Error("want at most 1 %")
	}
}

func TestEnteredTaxTable(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ table, tax, want string }{
		{"1000.00@21 1000.00@5.2", "262.00", "1000.00@26.2"},
		{"1100.00@19", "209.00", "1100.00@19 -100.00@0"},
		{"1000.00@19 100.00@19", "209.00", "1100.00@19 -100.00@0"},
		{"1100.00@19", "219.00", ""},
	} {
		r, table := taxedInvoice("1000.00", c.tax), doc.Field{Name: "taxes", Type: doc.Table, Source: doc.FromPerson}
		for entry := range strings.FieldsSeq(c.table) {
			base, rate, _ := strings.Cut(entry, "@")
			table.Rows = append(table.Rows, []doc.Field{{Name: "basis", Value: base}, {Name: "rate", Value: rate}})
		}
		r.Fields = append(r.Fields, table)
		if totals.Store(r); basesOf(r) != c.want {
			t.Errorf("%s: got %q, want %q", c.table, basesOf(r), c.want)
		}
	}
}
