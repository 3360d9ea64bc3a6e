package decision_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

func TestLastingFindings_HoldTheNewDocument(t *testing.T) {
	t.Parallel()
	damage := func(page int) func(*doc.Record) {
		return func(r *doc.Record) {
			r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldIncomplete, Warning: doc.WarnPageUnreadable, Page: page, Text: "secret"})
		}
	}
	for name, c := range map[string]struct {
		change func(*doc.Record)
		want   doc.HoldCode
	}{
		"fraud":                 {func(r *doc.Record) { r.Reason = doc.Rejection{Code: doc.RejectedFraud}.Reason("secret") }, doc.HoldNotPayable},
		"incomplete":            {func(r *doc.Record) { r.Reason = doc.Rejection{Code: doc.RejectedIncomplete}.Reason("secret") }, ""},
		"cancelled":             {func(r *doc.Record) { r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldCancelled, Quote: "secret"}) }, doc.HoldCancelled},
		"damaged file":          {damage(0), doc.HoldIncomplete},
		"damaged page":          {damage(1), doc.HoldIncomplete},
		"another page's damage": {damage(2), ""},
		"dropped pages":         {func(r *doc.Record) { r.Assembly = &doc.Assembly{Omitted: []doc.OmittedPage{{Role: doc.PageBack}}} }, doc.HoldPagesDropped},
	} {
		d := &decision.Decider{Types: types{}, Records: records{}}
		source := doc.Record{Result: result("invoice gross_total=119.00")}
		c.change(&source)
		inherited, err := d.LastingFindings(t.Context(), source, []int{1})
		if err != nil {
			t.Fatal(err)
		}
		r := reread(t, d, doc.Record{Arrival: doc.Arrival{Assembly: &doc.Assembly{Inherited: inherited}}}, "receipt", false)
		holds, err := d.OpenHolds(t.Context(), r)
		switch {
		case err != nil:
			t.Fatal(err)
		case c.want == "" && r.State == doc.StateDone:
		case r.State != doc.StateReview || len(r.ReviewReasons) != 1 || holds[0].Code != c.want || strings.Contains(fmt.Sprint(holds), "secret"):
			t.Errorf("%s: the new document is %s with %+v, want the hold %q", name, r.State, holds, c.want)
		}
	}
}
