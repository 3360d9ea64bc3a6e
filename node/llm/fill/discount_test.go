package fill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/llm/fill"
)

// withTotals returns a document whose line items add up to 312.00, and are followed by the given rows of "label | amount".
func withTotals(t *testing.T, typeName, heading string, rows ...string) fill.Document {
	t.Helper()
	lines := append(replaced(firstInvoice[:13], "Invoice", heading), "Harbour dues | 2 | 90.00 | 180.00", "Fuel | 1 | 132.00 | 132.00", "")
	for _, row := range rows {
		lines = append(lines, "| | "+row)
	}
	return extracted(t, doc.FromText, new(fixturetest.Type(t, typeName)), lines)
}

// readAmounts completes d with a model that reads the given amounts, such as "net=312.00", and no other net amount or tax.
func readAmounts(t *testing.T, d fill.Document, amounts string) doc.Result {
	t.Helper()
	answers := map[string]string{"net_total": "|", "tax_total": "|"}
	for name, v := range parseAmounts(amounts) {
		answers[name] = v + "|" + v
	}
	return readWith(t, answering(answers), doc.CloudPage, d)
}

func parseAmounts(amounts string) map[string]string {
	out := map[string]string{}
	for pair := range strings.FieldsSeq(amounts) {
		name, v, _ := strings.Cut(pair, "=")
		out[name+"_total"] = v
	}
	return out
}

// assertNoWrongAmount checks that r neither accepts nor finishes with another net amount or tax than those in right,
// and that it has its recorded outcome.
func assertNoWrongAmount(t *testing.T, record *outcomes.Record, name string, r doc.Result, right string) {
	t.Helper()
	want := parseAmounts(right)
	record.Check(t, name, fmt.Sprintf("net %s; tax %s; %s", outcomes.DescribeField(r.Field("net_total"), want["net_total"]),
		outcomes.DescribeField(r.Field("tax_total"), want["tax_total"]), outcomes.Route(r.Route == doc.RouteReview)))
	for _, field := range []string{"net_total", "tax_total"} {
		if f := r.Field(field); f != nil && f.Value != want[field] && (f.Accepted || r.Route != doc.RouteReview) {
			t.Errorf("%s: %s is %s, accepted %v, route %s", name, field, f.Value, f.Accepted, r.Route)
		}
	}
}

func TestDiscountIsNeverATax(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	record := outcomes.OpenByName(t)
	for _, label := range []string{
		"Discount", "Quantity discount", "Loyalty reward", "Discount (excl. VAT)", "VAT-free discount", "Treuebonus", "Mengenrabatt",
		"Geste commercial", "Sleva",
	} {
		for _, printed := range []string{"-47.00", "47.00", "(47.00)", "47.00-"} {
			for _, c := range []struct {
				rows         []string
				answer, more string
			}{
				{[]string{"Total | £265.00"}, "gross=265.00", "net=265.00"},
				{[]string{"VAT 20% | 53.00", "Total | £318.00"}, "tax=53.00 gross=318.00", "net=265.00"},
				{[]string{"Shipping | 10.00", "Total | £275.00"}, "charge=10.00 gross=275.00", "net=275.00"},
			} {
				rows := append([]string{"Subtotal | 312.00", label + " | " + printed}, c.rows...)
				d, name, right := withTotals(t, "invoice", "Invoice", rows...), strings.Join(rows, "; "), c.answer+" "+c.more
				assertNoWrongAmount(t, record, name+" without a model", d.Result, right)
				got := readAmounts(t, d, "line=312.00 allowance=47.00 "+c.answer)
				assertNoWrongAmount(t, record, name, got, right)
				if allowance := got.Values("allowance_total"); !slices.Equal(allowance, []string{"47.00"}) {
					t.Errorf("%s: the allowance is %q", name, allowance)
				}
			}
		}
	}
}

func TestDiscountFinishesWithTheRightAmounts(t *testing.T) {
	t.Parallel()
	known := withTotals(t, "invoice", "Invoice", "Subtotal | 312.00", "Quantity discount | -47.00", "VAT 20% | 53.00", "Total | £318.00").Result
	for name, want := range parseAmounts("line=312.00 allowance=47.00 net=265.00 tax=53.00 gross=318.00") {
		if f := fixturetest.Field(known.Fields, name); f.Value != want || !f.Accepted {
			t.Errorf("without a model: %s is %q, accepted %v", name, f.Value, f.Accepted)
		}
	}
	unknown := withTotals(t, "invoice", "Invoice", "Subtotal | 312.00", "Loyalty reward | -47.00", "Total | £265.00")
	if got := readAmounts(t, unknown, "line=312.00 allowance=47.00 gross=265.00"); got.Route != doc.RouteLLMCloud {
		t.Errorf("route %s, unverified %q", got.Route, got.UnverifiedFields())
	}
	if got := readAmounts(t, unknown, "line=312.00 allowance=132.00 gross=265.00"); got.Field("allowance_total") != nil {
		t.Error("an allowance that does not lead to the total is kept")
	}
}

func TestModelCannotConfirmASubtotalAsNetAmount(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	for _, c := range []struct{ row, total, answer string }{
		{"Loyalty reward | -47.00", "265.00", "net=312.00 tax=-47.00"},
		{"Loyalty reward | -47.00", "265.00", "net=312.00 allowance=47.00"},
		{"Loyalty reward | -47.00", "265.00", "net=312.00"},
		{"Withholding tax 15% | -46.80", "265.20", "net=312.00 tax=-46.80"},
		{"Mooring | 35.00", "347.00", "net=312.00 charge=35.00"},
	} {
		d := withTotals(t, "invoice", "Invoice", "Subtotal | 312.00", c.row, "Total | £"+c.total)
		got := readAmounts(t, d, c.answer+" gross="+c.total)
		if assertNoWrongAmount(t, record, c.row+", "+c.answer, got, "net="+c.total); got.Route != doc.RouteReview {
			t.Errorf("%s, %s: route %s", c.row, c.answer, got.Route)
		}
	}
}

func TestChargeIsNeverATax(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	for _, label := range []string{"Shipping", "Shipping 10%", "Handling fee", "Fuel surcharge 10%", "Mooring", "Verpackung"} {
		d := withTotals(t, "invoice", "Invoice", "Subtotal | 312.00", label+" | 31.20", "Total | £343.20")
		assertNoWrongAmount(t, record, label+" without a model", d.Result, "net=343.20")
		for _, answer := range []string{"line=312.00 charge=31.20", "line=312.00"} {
			got := readAmounts(t, d, answer+" gross=343.20")
			assertNoWrongAmount(t, record, label+", "+answer, got, "net=343.20")
			if strings.Contains(answer, "charge") && got.Field("charge_total") == nil {
				t.Errorf("%s: the charge is dropped", label)
			}
		}
	}
}

func TestCreditNoteKeepsItsNegativeTax(t *testing.T) {
	t.Parallel()
	d := withTotals(t, "invoice", "Credit note", "Subtotal | -312.00", "VAT 20% | -62.40", "Total | -£374.40")
	for _, r := range []doc.Result{d.Result, readAmounts(t, d, "net=-312.00 tax=-62.40 gross=-374.40")} {
		if tax := fixturetest.Field(r.Fields, "tax_total"); tax.Value != "-62.40" || !tax.Accepted {
			t.Errorf("tax %+v", tax)
		}
	}
}

func TestReceiptDiscountIsNeverATax(t *testing.T) {
	t.Parallel()
	for _, row := range []string{"Loyalty reward | -47.00", "Discount (incl. VAT) | -47.00", "Member discount | 47.00"} {
		r := withTotals(t, "receipt", "Receipt", "Subtotal | 312.00", row, "Total | £265.00", "Cash | 300.00", "Change | 35.00").Result
		if net := fixturetest.Field(r.Fields, "net"); r.Field("tax") != nil || net.Value == "312.00" && !accept.Has(net, accept.TaxSign) {
			t.Errorf("%s: tax %q, net %+v", row, r.Values("tax"), net)
		}
	}
}
