package review

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/store/migrate"
)

var billType = doc.Type{Name: "bill", Needed: []string{"net", "tax", "gross"}, Checks: []string{"net+tax=gross"}, Fields: []doc.FieldSpec{
	{Name: "net", Type: doc.Money}, {Name: "tax", Type: doc.Money}, {Name: "gross", Type: doc.Money}, {Name: "note", Type: doc.Text},
	{Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "amount", Type: doc.Money}}},
}}

// bill is a document whose amounts do not add up.
func bill() doc.Record {
	field := func(name, value string, sure float64) doc.Field {
		spec, _ := billType.Field(name)
		return doc.Field{Name: name, Value: value, Type: spec.Type, Confidence: sure, Source: doc.FromText}
	}
	items := doc.Field{Name: "items", Type: doc.Table, Rows: [][]doc.Field{{{Name: "amount", Value: "7.00", Type: doc.Money, Confidence: 0.6}}}}
	fs := validate.Fields(billType, []doc.Field{field("net", "100.00", 0.95), field("tax", "19.00", 0.95), field("gross", "120.00", 0.95), field("note", "thanks", 0.4), items})
	return doc.Record{Arrival: doc.Arrival{ID: "b"}, State: doc.StateReview, Revision: 1, Result: &doc.Result{Type: "bill", Pages: 2, Fields: fs}}
}

func correctBill(t *testing.T, rec doc.Record, c doc.Correction) doc.Record {
	t.Helper()
	next, err := Correct(rec, billType, doc.Reading{}, c, "anna", time.Now().UTC())
	if err != nil {
		t.Fatal(err)
	}
	return next
}

// TestCorrect_AFailedSumStaysInDoubt: a value that a failed sum speaks against is no surer because somebody
// corrected another one, however often.
func TestCorrect_AFailedSumStaysInDoubt(t *testing.T) {
	t.Parallel()
	rec := bill()
	before := rec.Result.Field("gross").Confidence
	for _, note := range []string{"a", "b", "c"} {
		rec = correctBill(t, rec, doc.Correction{Fields: map[string]*string{"note": &note}})
		if f := rec.Result.Field("gross"); f.Confidence != before || f.Accepted || len(f.FailedChecks) != 1 {
			t.Fatalf("the sum still fails, and the total is %+v; it was %v sure", f, before)
		}
	}
	right := "20.00"
	rec = correctBill(t, rec, doc.Correction{Fields: map[string]*string{"tax": &right}})
	if f := rec.Result.Field("gross"); f.Confidence != 0.95 || len(f.FailedChecks) != 0 {
		t.Errorf("the sum holds now, and the total is %+v", f)
	}
}

// An optional value that nobody checked stays unverified after an approval, also when the document is reprocessed, until
// a reviewer checks it.
func TestApprove_KeepsApartWhatNobodySaw(t *testing.T) {
	t.Parallel()
	done := correctBill(t, bill(), doc.Correction{Approve: true, Seen: []string{"net", "tax", "gross"}})
	marks := func(r doc.Record, want map[string]bool) {
		t.Helper()
		for name, unverified := range want {
			if f := r.Result.Field(name); f.Accepted == unverified || f.Passed {
				t.Errorf("%s: accepted %v, passed %v, want unverified: %v", name, f.Accepted, f.Passed, unverified)
			}
		}
	}
	marks(done, map[string]bool{"gross": false, "note": true, "items": true})
	if f := done.Result.Field("note"); f.Confidence != 0.4 || f.Source != doc.FromText {
		t.Errorf("what nobody saw became %+v", f)
	}
	again := done
	read := bill()
	again.State, again.Result = doc.StateReview, read.Result
	again.Result.Field("note").Value = "thinks" // read otherwise this time
	keep(&again, billType, doc.Reading{}, done.Result.Fields)
	decide(t, billType, &again)
	marks(again, map[string]bool{"gross": false, "note": true})
	if f := again.Result.Field("note"); f.Value != "thanks" || f.Confidence != 0.4 || again.State != doc.StateDone {
		t.Errorf("read again: %s %+v", again.State, f)
	}
	looked := correctBill(t, done, doc.Correction{Approve: true, Seen: []string{"note", "items"}})
	marks(looked, map[string]bool{"gross": false, "note": false, "items": false})
	if looked.Review.Labels["note"] != "thanks" || looked.Review.Approved["note"] != "" {
		t.Errorf("labels %v, approved %v", looked.Review.Labels, looked.Review.Approved)
	}
	if program := correctBill(t, bill(), doc.Correction{Approve: true}); !program.Result.Field("note").Accepted {
		t.Error("a program that does not say what was seen has seen what was doubtful")
	}
}

// TestCorrect_OneDocument: the answer that a file is one document is kept with it, whenever it is read.
func TestCorrect_OneDocument(t *testing.T) {
	t.Parallel()
	rec := bill()
	rec.Result.Split = &doc.Split{Documents: []doc.SplitDocument{}, Proposed: []doc.Boundary{{Page: 2, Confidence: 0.8}}}
	rec.Result.Warnings = []string{"another document may begin on page 2, with a probability of 80 %: the file was not split", "page 1: it is askew"}
	migrate.Result(rec.Result)
	next := correctBill(t, rec, doc.Correction{Approve: true, Whole: true})
	if next.Cut == nil || len(next.Cut.Documents) != 1 || len(next.Cut.Documents[0].Pages) != 2 || next.Result.Split != nil || next.Result.Warnings[0] != rec.Result.Warnings[1] {
		t.Errorf("cut %+v, split %+v, warnings %q", next.Cut, next.Result.Split, next.Result.Warnings)
	}
	if next = correctBill(t, rec, doc.Correction{Approve: true}); next.Cut != nil || next.Result.Split == nil {
		t.Error("nobody answered, and an answer is kept")
	}
}

func TestSums(t *testing.T) {
	t.Parallel()
	rec := bill()
	sums := Sums(billType, *rec.Result)
	if len(sums) != 1 || !sums[0].Wrong || sums[0].Comes != "119.00" || sums[0].Total.Value != "120.00" || len(sums[0].Terms) != 2 {
		t.Errorf("%+v", sums)
	}
	rec.Result.Fields = rec.Result.Fields[1:]
	if sums = Sums(billType, *rec.Result); sums[0].Wrong || sums[0].Terms[0].Value != "" {
		t.Errorf("without the net amount: %+v", sums)
	}
}
