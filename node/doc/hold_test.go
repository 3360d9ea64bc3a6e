package doc

import (
	"encoding/json"
	"testing"
)

var heldType = Type{Name: "ticket", Fields: []FieldSpec{{Name: "weight", Required: true}, {Name: "place"}}}

// heldRecord returns a record whose values are all accepted with full confidence, as it is after being stored.
func heldRecord(t *testing.T, holds ...ReviewHold) Record {
	t.Helper()
	result := Result{Type: heldType.Name, Fields: []Field{{Name: "weight", Value: "7", Confidence: 1, Accepted: true}}}
	result.AddHolds(holds...)
	result.DeriveRoute(heldType, nil, RouteLocal)
	raw, err := json.Marshal(Record{Result: &result})
	var stored Record
	if err != nil || json.Unmarshal(raw, &stored) != nil || stored.Result.Holds == nil {
		t.Fatalf("%s: %v", raw, err)
	}
	return stored
}

func TestHolds_EndOnlyAsTheTableSays(t *testing.T) {
	t.Parallel()
	for _, code := range append(HoldCodes(), "of_a_later_release") {
		r := heldRecord(t, ReviewHold{Code: code, Field: "weight"})
		if got := r.ExtractionReasons(heldType); r.Result.Route != RouteReview || len(got) != 1 || got[0].Code != code.Reason() {
			t.Errorf("%s: route %s, reasons %v", code, r.Result.Route, got)
		}
		for name, c := range map[string]struct {
			review Review
			clears bool
		}{
			"an unrelated correction":     {Review{Type: "ticket", Unapproved: true, Labels: map[string]string{"place": "Kiel"}}, false},
			"a correction of its field":   {Review{Type: "ticket", Unapproved: true, Labels: map[string]string{"weight": "8"}}, code.IsClearedBy(ClearedByCorrection)},
			"an approval":                 {Review{Type: "ticket"}, code.IsClearedBy(ClearedByApproval)},
			"an approval as another type": {Review{Type: "receipt"}, false},
		} {
			if r.Review = &c.review; (len(r.ExtractionReasons(heldType)) == 0) != c.clears {
				t.Errorf("%s after %s: reasons %v", code, name, r.ExtractionReasons(heldType))
			}
		}
		read := *r.Result
		read.ClearBySecondReader(func(ReviewHold) bool { return true })
		read.DeriveRoute(heldType, nil, RouteLLMCloud)
		if (read.Route == RouteLLMCloud) != code.IsClearedBy(ClearedBySecondReader) || len(r.Result.Holds) != 1 {
			t.Errorf("%s after a second reading: route %s; the original has %v", code, read.Route, r.Result.Holds)
		}
	}
}

func TestHolds_Answers(t *testing.T) {
	t.Parallel()
	acknowledge := func(code ReasonCode, value string) func(*Record) {
		return func(r *Record) {
			r.Safeguards = &Safeguards{Acknowledged: []Acknowledgement{{Code: code, Value: value}}}
		}
	}
	for _, c := range []struct {
		code   HoldCode
		answer func(*Record)
		clears bool
	}{
		{HoldPossibleSplit, func(r *Record) { r.Cut = &Cut{} }, true},
		{HoldIncomplete, func(r *Record) { r.Cut = &Cut{} }, false},
		{HoldOtherType, func(r *Record) { r.Type, r.Review = "ticket", &Review{Type: "ticket", Unapproved: true} }, true},
		{HoldNewAccount, func(r *Record) { r.Paid = &AccountDecisionRecord{} }, true},
		{HoldCancelled, acknowledge(ReasonCancelled, "VOID"), true},
		{HoldCancelled, acknowledge(ReasonCancelled, "another stamp"), false},
	} {
		r := heldRecord(t, ReviewHold{Code: c.code, Quote: "VOID"})
		c.answer(&r)
		if r.MarkClearedHolds(); (r.Result.Holds[0].ClearedBy == ClearedByAnswer) != c.clears || (len(r.OpenHolds()) == 0) != c.clears {
			t.Errorf("%s: the holds are %+v", c.code, r.Result.Holds)
		}
	}
}
