package review

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

func TestApprovalLeavesUnaskedValuesUnverified(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		seen       []string
		unverified []string
	}{
		"browser":            {[]string{"invoice_number"}, []string{"line_items", "order_reference"}},
		"checked one by one": {[]string{"line_items", "prepaid_total"}, []string{"order_reference"}},
		"without seen":       {nil, []string{"line_items"}},
	} {
		o := newOpenInvoice(t, "", itemsOf("348.00", "348.00"),
			doc.Field{Name: "prepaid_total", Type: doc.Money, Value: "-39.00", Source: doc.FromText, FailedChecks: []string{"sum"}},
			doc.Field{Name: "order_reference", Type: doc.Identifier, Value: "K4711", Source: doc.FromText, Box: &doc.Box{}})
		first := o.log.revisions[openID][0]
		if first.Result.Field("due_total").Method = "label"; !slices.Contains(Questions(first, doc.Type{Needed: []string{""}}), "prepaid_total") {
			t.Errorf("%s: the reviewer is not asked about the optional amount that fails its check: %v", name, first.ReviewReasons)
		}
		approved := o.send(doc.Correction{Approve: true, Seen: c.seen}, "user:anna")
		reprocessed := first
		if err := o.PreserveReview(t.Context(), approved, &reprocessed); err != nil {
			t.Fatal(err)
		}
		for when, r := range map[string]doc.Record{"approved": approved, "reprocessed": o.store(approved, reprocessed)} {
			for _, field := range c.unverified {
				if r.Result.Field(field).Accepted || !slices.Contains(r.Result.UnverifiedFields(), field) {
					t.Errorf("%s, %s: %s is %+v", name, when, field, r.Result.Field(field))
				}
			}
			if r.State != doc.StateDone {
				t.Errorf("%s, %s: the invoice is %s for %v", name, when, r.State, r.ReviewReasons)
			}
		}
		for _, f := range approved.Result.Fields {
			if !f.Accepted && !slices.Contains(c.unverified, f.Name) {
				t.Errorf("%s: %s is unverified", name, f.Name)
			}
		}
	}
}

func TestCorrectedTotalsLeaveTheRowsUnverified(t *testing.T) {
	t.Parallel()
	rows := itemsOf("300.00", "400.00")
	rows.Accepted = true
	o := newOpenInvoice(t, "", rows)
	totals := map[string]*string{"net_total": new("400.00"), "tax_total": new("80.00"), "gross_total": new("480.00")}
	got := o.send(doc.Correction{Approve: true, Fields: totals}, "key:erp")
	if table := got.Result.Field("line_items"); got.State != doc.StateDone || table.Accepted || !slices.Contains(table.FailedChecks, "sum") {
		t.Errorf("the invoice is %s with the rows %+v", got.State, table)
	}
}

func TestOnlyAReviewOfTheRowsCompletesThem(t *testing.T) {
	t.Parallel()
	tooFew := map[string][]map[string]string{"line_items": {{"description": "Oak", "line_total": "300.00"}}}
	rows := map[string][]map[string]string{"line_items": {{"description": "Oak", "line_total": "700.00"}}}
	totals := map[string]*string{"net_total": new("400.00"), "tax_total": new("80.00"), "gross_total": new("480.00")}
	for name, c := range map[string]struct {
		correction    doc.Correction
		before, after doc.LineItemStatus
	}{
		"header in the browser": {doc.Correction{Seen: []string{"invoice_number"}}, doc.LineItemsPartial, doc.LineItemsPartial},
		"header by API":         {doc.Correction{}, doc.LineItemsPartial, doc.LineItemsPartial},
		"rows checked":          {doc.Correction{Seen: []string{"line_items"}}, doc.LineItemsPartial, doc.LineItemsComplete},
		"rows corrected":        {doc.Correction{Rows: rows}, doc.LineItemsPartial, doc.LineItemsComplete},
		"rows miss the total":   {doc.Correction{Rows: tooFew}, doc.LineItemsPartial, doc.LineItemsUnbalanced},
		"totals corrected":      {doc.Correction{Fields: totals}, doc.LineItemsComplete, doc.LineItemsUnbalanced},
		"earlier release":       {doc.Correction{}, "", ""},
	} {
		table := itemsOf("300.00", "400.00")
		if c.before == doc.LineItemsPartial {
			accept.Record(&table, accept.CellMissing)
		}
		o := newOpenInvoice(t, "", table)
		o.log.revisions[openID][0].Result.LineItemStatus, c.correction.Approve = c.before, true
		if got := o.send(c.correction, "user:anna"); got.State != doc.StateDone || got.Result.LineItemStatus != c.after {
			t.Errorf("%s: the invoice is %s with %q rows, want %q", name, got.State, got.Result.LineItemStatus, c.after)
		}
	}
}
