package decision_test

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

func TestHoldsAboutTheFileSurviveATypeChange(t *testing.T) {
	t.Parallel()
	d := &decision.Decider{Types: types{}, Records: records{}}
	// revise returns the next revision of prev, with a result of the given type that has no holds.
	revise := func(prev doc.Record, typeName string, req decision.Request) doc.Record {
		next, err := prev.Next(doc.StateReview, "user:anna", time.Unix(1, 0))
		if err != nil {
			t.Fatal(err)
		}
		next.Result, next.Review = result(typeName+" gross_total=119.00"), &doc.Review{Type: typeName, Unapproved: !req.Approve}
		if req.Approve {
			next.Result = prev.Result
		}
		if err := d.Decide(t.Context(), prev, &next, req); err != nil {
			t.Fatal(err)
		}
		return next
	}
	for _, c := range []struct {
		warning  doc.Warning
		survives bool
	}{
		{doc.NewWarning(doc.WarnInvoiceCopy), true}, {doc.NewWarning(doc.WarnPossibleSplit, 2, 60.0), true},
		{doc.NewWarning(doc.WarnLLMSplit, "model", 2), true}, {doc.NewWarning(doc.WarnMaybeNotInvoice), false},
	} {
		r := doc.Record{State: doc.StateReview, Result: result("invoice gross_total=119.00")}
		r.Result.AddWarnings(c.warning)
		for _, typeName := range []string{"generic", "receipt"} {
			r = revise(r, typeName, decision.Request{})
			if (r.State == doc.StateReview) != c.survives || (len(r.OpenHolds()) == 1) != c.survives {
				t.Errorf("%s as %s: state %s, holds %+v", c.warning.Code, typeName, r.State, r.OpenHolds())
			}
			if !c.survives {
				break
			}
		}
		if c.survives && revise(r, "receipt", approve).State != doc.StateDone {
			t.Errorf("%s: an approval does not finish the document", c.warning.Code)
		}
	}
}
