package reviewui

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/ui"
)

func permitType(needed ...string) doc.Type {
	return doc.Type{Name: "permit", Needed: needed, Fields: []doc.FieldSpec{
		{Name: "zone", Type: doc.Text}, {Name: "number", Type: doc.Text}, {Name: "holder", Type: doc.Text},
		{Name: "fees", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "amount", Type: doc.Money}}},
	}}
}

func permit(state doc.State, fields ...doc.Field) doc.Record {
	return doc.Record{State: state, Result: &doc.Result{Type: "permit", TypeConfidence: 1, Fields: fields}}
}

func TestView_ShowsEveryFieldOfAUserDefinedType(t *testing.T) {
	t.Parallel()
	rec := permit(doc.StateReview, doc.Field{Name: "number", Value: "7"}, doc.Field{Name: "holder", Value: "Ada", Accepted: true})
	view := reviewView(rec, permitType(), nil)
	if got := names(view.Check); !slices.Equal(got, []string{"number", "zone"}) || !view.LearnsLayout {
		t.Errorf("to check: %q; learns the layout: %v", got, view.LearnsLayout)
	}
	if table := view.Tables[0]; !table.Check || table.Why[0].Key != "no_rows" {
		t.Errorf("the missing table is %+v", table)
	}
	fees := doc.Field{Name: "fees", Type: doc.Table, Rows: [][]doc.Field{{{Name: "amount", Value: "1.00"}}}}
	if table := reviewView(permit(doc.StateReview, fees), permitType(), nil).Tables[0]; !table.Preview {
		t.Errorf("the rows to check are not listed: %+v", table)
	}
	view = reviewView(rec, permitType("number"), nil)
	if got := names(view.Groups[0].Values); !slices.Equal(got, []string{"zone", "holder"}) || len(view.Absent) > 0 {
		t.Errorf("listed: %q; folded away: %q", got, names(view.Absent))
	}
}

// Only a value that the reviewer was asked to check loses its mark.
func TestView_ApprovedValues(t *testing.T) {
	t.Parallel()
	rec := permit(doc.StateDone,
		doc.Field{Name: "zone", Value: "C", Accepted: true, Passed: true}, doc.Field{Name: "number", Value: "7", Accepted: true, Passed: true},
		doc.Field{Name: "fees", Type: doc.Table, Accepted: true, Passed: true, Rows: [][]doc.Field{{{Name: "amount", Value: "1.00"}}}})
	rec.Review = &doc.Review{Type: "permit", Approved: map[string]string{"zone": "C", "number": "7"}, Confirmed: []string{"number"}}
	docType := permitType("number", "fees")
	view := reviewView(derive.ForDisplay(docType, rec), docType, nil)
	if got := grouped(view, true); !slices.Equal(got, []string{"zone"}) || view.Tables[0].Doubt || !view.Groups[0].Values[1].Explanation.Approved {
		t.Errorf("unverified: %q; the table: %v", got, view.Tables[0].Doubt)
	}
	rec.Review.Confirmed = nil // as after a bulk approval
	view = reviewView(derive.ForDisplay(docType, rec), docType, nil)
	if got := grouped(view, true); len(got) != 2 || !view.Tables[0].Doubt {
		t.Errorf("after a bulk approval, unverified: %q; the table: %v", got, view.Tables[0].Doubt)
	}
}

func TestExplanation_LayoutVerdictReplacesPartialChecks(t *testing.T) {
	t.Parallel()
	field := doc.Field{Name: "number", Value: "7", Checks: []string{accept.FoundOnPage, sameFormCheck}}
	accept.Record(&field, accept.LayoutDiffers)
	x := explanationView(permitType(), field)
	has := func(key string) bool {
		return slices.ContainsFunc(x.Findings, func(f ui.Evidence) bool { return f.Key == key })
	}
	if !has("layout-differs") || has("same-form_passed") || x.Verified {
		t.Errorf("the explanation is %+v", x)
	}
}

func TestCrop_LabelAboveValue(t *testing.T) {
	t.Parallel()
	label, value, neighbour := doc.Box{1000, 470, 1100, 486}, doc.Box{1000, 500, 1090, 520}, doc.Box{100, 500, 260, 520}
	b := viewBuilder{
		docType: permitType(), fields: []doc.Field{{Page: 1, Box: &value}, {Page: 1, Box: &neighbour}},
		pages: []doc.Page{{Number: 1, Width: 1600, Height: 2000, Words: []doc.Word{{Box: label}, {Box: neighbour}, {Box: value}}}},
	}
	if got := b.cropAround(b.fields[0]); got.Label != nil || got.Y > label[1] || got.Y+got.H < value[3] || got.X+got.W < label[2] {
		t.Errorf("the crop is %+v", got)
	}
}

func TestView_ShowsThatRowsMissTheTotal(t *testing.T) {
	t.Parallel()
	fees := doc.Field{Name: "fees", Type: doc.Table, FailedChecks: []string{"sum"}, Rows: [][]doc.Field{{{Name: "amount", Value: "1.00"}}}}
	table := reviewView(permit(doc.StateDone, fees), permitType("number"), nil).Tables[0]
	if len(table.Why) != 1 || table.Why[0].Key != "rows_sum" || table.Check {
		t.Errorf("got the reasons %+v and check %t, want only a note on the sum", table.Why, table.Check)
	}
}
