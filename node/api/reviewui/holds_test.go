package reviewui

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/ui"
)

func TestView_AsksOnceForEachHold(t *testing.T) {
	t.Parallel()
	docType := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "weight"}, {Name: "place"}, {Name: "driver"}}}
	line, weight, stamp := doc.Box{10, 10, 200, 30}, doc.Box{10, 50, 80, 70}, doc.Box{300, 10, 400, 60}
	result := doc.Result{Type: "ticket", Pages: 1, Fields: []doc.Field{
		{Name: "weight", Value: "3180", Page: 1, Box: &weight}, {Name: "place", Value: "Kiel"}, {Name: "driver", Value: "Ole", Accepted: true},
	}}
	result.AddHolds(
		doc.ReviewHold{Code: doc.HoldChangedText, Page: 1, Box: &line, Quote: "Gross", Former: "Net", Covers: []string{"place"}},
		doc.ReviewHold{Code: doc.HoldChangedValue, Field: "weight", Page: 1, Box: &weight, Quote: "lb", Former: "kg"},
		doc.ReviewHold{Code: doc.HoldCancelled, Page: 1, Box: &stamp, Quote: "VOID"},
	)
	rec := doc.Record{State: doc.StateReview, Result: &result}
	pages := []doc.Page{{Number: 1, Width: 800, Height: 1000}}
	view := reviewView(rec, docType, pages)
	if len(view.Holds) != 1 || view.Holds[0].Former != "Net" || view.Holds[0].Crop.Box != line {
		t.Errorf("the holds with a question of their own are %+v", view.Holds)
	}
	if !slices.Equal(names(view.Check), []string{"weight"}) || len(view.Check[0].Holds) != 1 {
		t.Errorf("the values to check are %+v", view.Check)
	}
	if boxes := view.Pages[0].Boxes; len(boxes) != 3 || slices.ContainsFunc(boxes, func(b ui.Box) bool { return !b.Check }) {
		t.Errorf("the highlighted places are %+v", boxes)
	}
	rec.State, rec.Review = doc.StateDone, &doc.Review{Type: "ticket"}
	if view = reviewView(rec, docType, pages); len(view.Holds)+len(view.Check) > 0 {
		t.Errorf("after the approval: holds %+v, values to check %+v", view.Holds, view.Check)
	}
}

func TestView_AsksOnceAboutNewAccount(t *testing.T) {
	t.Parallel()
	docType := doc.Type{Name: "order", Fields: []doc.FieldSpec{{Name: "iban", Type: doc.IBAN}}, Needed: []string{"iban"}}
	question := []doc.ReviewReason{{Code: doc.ReasonNewAccount, Field: "iban"}}
	for name, c := range map[string]struct {
		reasons []doc.ReviewReason
		doubts  []*accept.Reason
		checks  int
	}{
		"only new":         {question, []*accept.Reason{accept.NewAccount}, 0},
		"also ambiguous":   {question, []*accept.Reason{accept.Ambiguous, accept.NewAccount}, 1},
		"with no question": {nil, []*accept.Reason{accept.NewAccount}, 1},
	} {
		account := doc.Field{Name: "iban", Type: doc.IBAN, Value: "NL91ABNA0417164300"}
		for _, doubt := range c.doubts {
			accept.Record(&account, doubt)
		}
		result := doc.Result{Type: "order", Fields: accept.Decide(docType, []doc.Field{account})}
		view := reviewView(doc.Record{State: doc.StateReview, Result: &result, ReviewReasons: c.reasons}, docType, nil)
		if len(view.Check) != c.checks || !accept.Has(result.Fields[0], accept.NewAccount) {
			t.Errorf("%s: the values to check are %+v, and the account is %+v", name, view.Check, result.Fields[0])
		}
	}
}
