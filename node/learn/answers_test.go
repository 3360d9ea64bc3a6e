package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

func TestLearnDocument_ApprovalTeachesAMissingTable(t *testing.T) {
	t.Parallel()
	words := reading("Kent Stores stock card", "Amount 5.00", "No movements")
	for _, schema := range []string{"", "{}"} {
		for _, wasAsked := range []bool{true, false} {
			docType, r := slipType, reviewedRecord(1)
			docType.Schema, r.Review.Labels = []byte(schema), map[string]string{"amount": "5.00"}
			r.Result = &doc.Result{Type: docType.Name, TypeRevision: docType.Revision()}
			if wasAsked {
				r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldMissingValue, Field: "items"})
			}
			e := learnDocument(new(remembered).clone().Memory, r, docType, words, coveringEmail{}).Contribution.Example
			v := induction.Read([]*induction.Example{e}, docType, "", words, nil).Values["items"]
			if isTaught := v.State != induction.Unread; isTaught != wasAsked {
				t.Errorf("schema %q, reviewer asked: %t; got %+v", schema, wasAsked, v)
			}
		}
	}
}

func TestTeachingType_EndsWithARejection(t *testing.T) {
	t.Parallel()
	r := reviewedRecord(1)
	if r.State = doc.StateFailed; teachingType(r) == "" {
		t.Error("a failure to reprocess withdraws the review")
	}
	if r.Reason = (doc.Rejection{Code: "other"}).Reason("rejected"); teachingType(r) != "" {
		t.Error("a rejected document teaches")
	}
}

func TestTeachesByAnswer_NotUnlessTheRouteAcceptsIt(t *testing.T) {
	for code, want := range map[doc.HoldCode]bool{doc.HoldModelSample: true, doc.HoldModelsDiffer: false, doc.HoldRouteUnfinished: false} {
		r := doc.Record{State: doc.StateDone, Result: &doc.Result{NeedsModel: []string{"payout"}, Holds: []doc.ReviewHold{{Code: code}}}}
		if got := teachesByAnswer(r); got != want {
			t.Errorf("with the hold %s: %t, want %t", code, got, want)
		}
	}
}

func TestTeachingType_NotAReviewedStack(t *testing.T) {
	t.Parallel()
	r := reviewedRecord(1)
	r.Children = []doc.ID{"a", "b"}
	r.Result = &doc.Result{Pages: 2, Split: &doc.Split{Documents: []doc.SplitDocument{{Pages: []int{1}}, {Pages: []int{2}}}}}
	if got := teachingType(r); got != "" {
		t.Errorf("a stack teaches the type %s", got)
	}
}
