package fill_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/llm/fill"
)

// inCurrency returns an invoice with the given net amount, tax and total, which are separated by semicolons.
func inCurrency(t *testing.T, currency, amounts string, items ...string) fill.Document {
	t.Helper()
	lines := []string{"Quillon Trading", "Bill to:", "Harbour Tours", "Invoice", "Invoice No: QT-4711", "Date: 17 March 2026", ""}
	if len(items) > 0 {
		lines = slices.Concat(lines, []string{"Description | Quantity | Unit price | Amount"}, items, []string{""})
	}
	for i, amount := range strings.Split(amounts, ";") {
		lines = append(lines, "| | "+[]string{"Subtotal", "VAT 5%", "Total"}[i]+" | "+amount+" "+currency)
	}
	return extracted(t, doc.FromText, new(fixturetest.Type(t, "invoice")), lines)
}

func totalsOf(r doc.Result) string {
	return strings.Join(slices.Concat(r.Values("net_total"), r.Values("tax_total"), r.Values("gross_total")), ";")
}

func TestThreeDecimals_AreReadExactly(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		currency, printed, want string
		isClear                 bool
	}{
		{"OMR", "1,255.500;62.775;1,318.275", "1255.500;62.775;1318.275", true},
		{"KWD", "12.500;0.625;13.125", "12.500;0.625;13.125", true},
		{"TND", "1 255,500;62,775;1 318,275", "1255.500;62.775;1318.275", true},
		{"JOD", "1.255,500;62,775;1.318,275", "1255.500;62.775;1318.275", true},
		{"KWD", "100.00;5.00;105.00", "100.000;5.000;105.000", true},
		{"BHD", "100.00;5.00;105.00", "100.00;5.00;105.00", true}, // may be a Malaysian company, and not the currency
		{"BHD", "12.500;0.625;13.125", "12.500;0.625;13.125", true},
		{"LYD", "12.500;0.625;13.125", "12.500;0.625;13.125", true},
		{"OMR", "125.500;6.275;131.775", "125.500;6.275;131.775", false},
		{"IQD", "125,500;6,275;131,775", "", false},
		{"TND", "125 500;6 275;131 775", "", false},
		{"TND", "1.255.500;62.775;1.318.275", "", false},
		{"EUR", "1,255.50;62.78;1,318.28", "1255.50;62.78;1318.28", true},
		{"JPY", "1200;60;1260", "1200.00;60.00;1260.00", true},
	} {
		r := inCurrency(t, c.currency, c.printed).Result
		if got := totalsOf(r); c.want != "" && got != c.want {
			t.Errorf("%s %s: read as %s", c.printed, c.currency, got)
		}
		for _, f := range r.Fields {
			if isTotal := f.Name == "gross_total"; f.Type == doc.Money && (f.Accepted && !c.isClear || isTotal && f.Accepted != c.isClear) {
				t.Errorf("%s %s: %s accepted %v, failed checks %q", c.printed, c.currency, f.Name, f.Accepted, f.FailedChecks)
			}
		}
	}
}

func TestThreeDecimals_AreChecked(t *testing.T) {
	t.Parallel()
	items := []string{"Rope | 3 | 0.835 | 2.505", "Shackle | 5 | 1.999 | 9.995"}
	r := inCurrency(t, "OMR", "12.500;0.625;13.125", items...).Result
	if table := r.Field("line_items"); table == nil || !table.Accepted || fixturetest.Field(table.Rows[0], "line_total").Value != "2.505" {
		t.Errorf("unverified %q, line items %+v", r.UnverifiedFields(), table)
	}
	if r := inCurrency(t, "OMR", "12.500;0.625;13.132", items...).Result; r.Field("tax_total").Accepted {
		t.Error("a sum that is off by 0.007 confirms the tax")
	}
}

func TestThreeDecimals_FromAModel(t *testing.T) {
	t.Parallel()
	read := func(d fill.Document, net, tax, gross string) doc.Result {
		return readWith(t, answering(map[string]string{
			"seller_name": "Quillon Trading", "invoice_number": "QT-4711", "currency": "OMR|OMR", "net_total": net, "tax_total": tax, "gross_total": gross,
		}), doc.CloudPage, d)
	}
	got := read(misread(inCurrency(t, "OMR", "12.500;0.625;13.125"), map[string]string{"net_total": ""}), "12.500|12.5", "0.625|0.625", "13.125|13.125")
	if totalsOf(got) != "12.500;0.625;13.125" || got.Route == doc.RouteReview {
		t.Errorf("amounts %s, unverified %q", totalsOf(got), got.UnverifiedFields())
	}
	for _, c := range []struct{ currency, printed, net, tax, gross string }{
		{"OMR", "125.500;6.275;131.775", "125.500|125.5", "6.275|6.275", "131.775|131.775"},
		{"OMR", "125.500;6.275;131.775", "125.500|125500", "6.275|6275", "131.775|131775"},
		{"", "125 500;6 275;131 775", "125 500|125500", "6 275|6275", "131 775|131775"},
		{"", "125,500;6,275;131,775", "125,500|125500", "6,275|6275", "131,775|131775"}, // only the model finds the currency
	} {
		got := read(inCurrency(t, c.currency, c.printed), c.net, c.tax, c.gross)
		if total := got.Field("gross_total"); total.Accepted || !accept.Has(*total, accept.TwoReadings) {
			t.Errorf("%+v: total %+v", c, total)
		}
	}
}
