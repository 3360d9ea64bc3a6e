package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func billOf(rows string) doc.Reading { return storageBill(strings.Split(rows, ";")...) }

func hasOpenAmountAmongTotals(r doc.Result, amount string) bool {
	return slices.ContainsFunc(r.LooseAmounts, func(a doc.LooseAmount) bool { return a.Amount == amount && a.AmongTotals && a.Role == "" })
}

func TestDeductionWithRemainderHoldsTheTotal(t *testing.T) {
	t.Parallel()
	const (
		untaxed = "Hire=700.00;Lock=500.00;Total=1200.00;"
		taxed   = "Hire=700.00;Lock=300.00;Subtotal=1000.00;VAT 20%=200.00;Total=1200.00;"
		summary = ";|;Net total=1000.00;VAT 20%=200.00;Gross total=1200.00"
	)
	invoice, copied := fixturetest.Type(t, "invoice"), fixturetest.Type(t, "invoice")
	copied.Name = "bill"
	for name, rows := range map[string]string{
		"like the parts of a sum": untaxed + "Token=450.00;Leaves=750.00;|;Gross total=1200.00",
		"with a minus sign":       "Unit hire=1000.00;VAT 20%=200.00;Amount due=1200.00;Token=-450.00;Leaves=750.00" + summary,
		"like a table":            taxed + "Token=450.00;Xyz=150.00;Leaves=600.00" + summary,
		"after a zero":            untaxed + "Abc=0.00;Token=450.00;Leaves=750.00;|;Gross total=1200.00",
		"may reduce the price":    untaxed + "Token=450.00;Balance due=750.00",
		"billed before":           untaxed + "Previously invoiced=450.00;Balance due=750.00",
	} {
		for _, typ := range []doc.Type{invoice, copied} {
			for _, printed := range []string{rows, strings.ReplaceAll(rows, ".00", "")} {
				got := answerWithMemory(t, typ, nil, billOf(printed))
				if !hasOpenAmountAmongTotals(got, "450.00") || fixturetest.Field(got.Fields, "gross_total").Accepted {
					t.Errorf("%s, %s with %s: got %+v", name, typ.Name, printed, got.LooseAmounts)
				}
			}
		}
	}
}

func TestApprovalExplainsDeductionOnlyUnderItsLabel(t *testing.T) {
	t.Parallel()
	for due, end := range map[string]string{"750.00": "Balance due=750.00", "1200.00": "Leaves=750.00;|;Gross total=1200.00"} {
		m := approveBill(t, billOf("Hire=700.00;Lock=500.00;Total=1200.00;Token=450.00;"+end), "1200.00", "", due)
		for label, held := range map[string]bool{"Token": false, "Commission": true} {
			next := billOf("Hire=700.00;Lock=500.00;Total=1200.00;" + label + "=350.00;" + strings.Replace(end, "750", "850", 1))
			if got := answerWithMemory(t, fixturetest.Type(t, "invoice"), m, next); hasOpenAmountAmongTotals(got, "350.00") != held {
				t.Errorf("%s after %s was due: got %+v, want held: %v", label, due, got.LooseAmounts, held)
			}
		}
	}
}
