package decision_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

func TestDecide_Anomalies(t *testing.T) {
	t.Parallel()
	approved := &doc.Review{Type: "invoice", Approved: map[string]string{"gross_total": "119.00", "due_total": ""}}
	taxEntered := &doc.Review{Type: "invoice", Labels: map[string]string{"tax_total": "0.00"}}
	for name, c := range map[string]struct {
		seller string
		review *doc.Review
		req    decision.Request
		want   doc.ReasonCode // empty: done
	}{
		"all values accepted":      {"Taxed", nil, decision.Request{}, doc.ReasonMissingTax},
		"dismissed":                {"Taxed", nil, decision.Request{Dismiss: true}, doc.ReasonMissingTax},
		"value entered":            {"Taxed", taxEntered, decision.Request{}, ""},
		"approved":                 {"Taxed", approved, decision.Request{}, ""},
		"first, one value entered": {"New", taxEntered, decision.Request{}, doc.ReasonFirstInvoice},
		"first, approved":          {"New", approved, decision.Request{}, ""},
		"approved as another type": {"New", &doc.Review{Type: "receipt", Approved: approved.Approved}, decision.Request{}, doc.ReasonFirstInvoice},
	} {
		r := doc.Record{State: doc.StateReview, Result: result("invoice gross_total=119.00 seller_name=" + c.seller), Review: c.review}
		if err := (&decision.Decider{Types: types{}, Ledger: ledger{}}).Decide(t.Context(), r, &r, c.req); err != nil {
			t.Fatal(err)
		}
		if (r.State == doc.StateDone) != (c.want == "") || c.want != "" && !r.HasReason(c.want) {
			t.Errorf("%s: state %s, reasons %v; want %q", name, r.State, r.ReviewReasons, c.want)
		}
	}
}
