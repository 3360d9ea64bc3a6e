package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const itemisedInvoice = `Invoice 4711                           Date: 03/03/2026
Description              Quantity      Unit price      Amount
Oak shelf board                 4           32.50      130.00
Wall bracket                   12            6.25       75.00
Assembly on site                            45.00       45.00
Net total                                              250.00
VAT 20%                                                 50.00
Total                                              GBP 300.00`

// decideInvoice returns the fields of the one-page invoice text after acceptance.
func decideInvoice(typ doc.Type, text string) doc.Result {
	return doc.Result{Fields: accept.Decide(typ, validate.Fields(typ, fields.Pick(fixturetest.Pages(text), typ)))}
}

func TestLineItems_ProductAcceptsPrintedQuantityAndPrice(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "invoice")
	res := decideInvoice(typ, itemisedInvoice)
	table := res.Field("line_items")
	var accepted []string
	for _, row := range table.Rows {
		var names []string
		for _, cell := range row {
			if cell.Accepted {
				names = append(names, cell.Name)
			}
		}
		accepted = append(accepted, strings.Join(names, " "))
	}
	want := []string{"quantity unit_price line_total", "quantity unit_price line_total", "line_total"} // the last quantity is derived
	if !slices.Equal(accepted, want) {
		t.Errorf("accepted %q, want %q", accepted, want)
	}
	if rule := accept.ExplainCell(typ, res.Fields, *table, fixturetest.Field(table.Rows[1], "quantity")).Rule.Code; rule != "row-product" {
		t.Errorf("the quantity is explained by %q", rule)
	}
}

func TestLineItems_ThatMissTheTotalFailACheck(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "invoice")
	res := decideInvoice(typ, strings.Replace(itemisedInvoice, "Wall bracket                   12            6.25       75.00\n", "", 1))
	table := res.Field("line_items")
	if !accept.MissesTotal(*table) || slices.ContainsFunc(slices.Concat(table.Rows...), func(cell doc.Field) bool { return cell.Accepted }) {
		t.Fatalf("want a failed sum and no accepted cell, got %+v", table)
	}
	asksForRows := func(typ doc.Type, res doc.Result) bool {
		return slices.ContainsFunc(typ.ReviewReasons(res.Fields, nil), func(r doc.ReviewReason) bool { return r.Field == "line_items" })
	}
	strict := typ
	strict.Needed = append(slices.Clone(typ.Needed), "line_items")
	if asksForRows(typ, res) || !asksForRows(strict, res) || asksForRows(strict, decideInvoice(strict, itemisedInvoice)) {
		t.Error("want a review only for rows that miss the total, and only if the type needs line_items")
	}

	accept.RecordValue(res.Field("net_total"), accept.Recalculated, "175.00", 0)
	if table := fixturetest.Field(validate.Fields(typ, res.Fields), "line_items"); len(table.FailedChecks) > 0 {
		t.Errorf("the rows add up to the new total, but fail %q", table.FailedChecks)
	}
}

func TestLineItems_FoundOnlyByTheTotalAreUnverified(t *testing.T) {
	t.Parallel()
	res := decideInvoice(fixturetest.Type(t, "invoice"), `Invoice 4711                           Date: 03/03/2026
Planning software, annual plan                         250.00

Net total                                              250.00
VAT 20%                                                 50.00
Total                                              GBP 300.00`)
	table := res.Field("line_items")
	if !res.Field("net_total").Accepted || table == nil || len(table.Rows) != 1 || table.Accepted || len(table.FailedChecks) > 0 {
		t.Errorf("want an accepted net total and one unverified row, got %+v", table)
	}
}

func TestLineItems_TaxRowFailsACheck(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "invoice")
	res := doc.Result{Fields: fields.Pick(fixturetest.Pages(itemisedInvoice), typ)}
	table := res.Field("line_items")
	table.Rows = append(table.Rows, []doc.Field{{Name: "description", Value: "VAT 20%"}, {Name: "line_total", Type: doc.Money, Value: "50.00"}})
	if got := fixturetest.Field(accept.Decide(typ, validate.Fields(typ, res.Fields)), "line_items"); got.Accepted || !accept.MissesTotal(got) {
		t.Errorf("rows that add up to the gross total with the tax: accepted %t, failed %q", got.Accepted, got.FailedChecks)
	}
}
