package doc_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestResult_InDoubt(t *testing.T) {
	t.Parallel()
	cell := func(name, value string, accepted bool) doc.Field {
		return doc.Field{Name: name, Value: value, Accepted: accepted}
	}
	for name, c := range map[string]struct {
		fields []doc.Field
		want   []string
	}{
		"nothing was read":       {nil, []string{}},
		"accepted and confirmed": {[]doc.Field{cell("total", "119.00", true), {Name: "iban", Value: "DE02", Source: doc.FromPerson}}, []string{}},
		"a value without text":   {[]doc.Field{cell("due_date", "", false)}, []string{}},
		"one of two parties":     {[]doc.Field{cell("party", "A", true), cell("party", "B", false), cell("party", "C", false)}, []string{"party"}},
		"cells of a sure table": {[]doc.Field{{Name: "items", Type: doc.Table, Accepted: true, Rows: [][]doc.Field{
			{cell("text", "Paper", true)}, {cell("text", "Ink", true), cell("unit_price", "7.10", false)},
		}}}, []string{"items[1].unit_price"}},
		"a table that may lack rows": {[]doc.Field{{Name: "items", Type: doc.Table, Rows: [][]doc.Field{{cell("amount", "9.00", false)}}}}, []string{"items", "items[0].amount"}},
	} {
		if got := (doc.Result{Fields: c.fields}).UnverifiedFields(); !slices.Equal(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
		whole := doc.Result{Fields: c.fields}
		if left := whole.WithoutUnverified().UnverifiedFields(); len(left) != 0 {
			t.Errorf("%s: %q is left of what is in doubt", name, left)
		}
		if got := whole.UnverifiedFields(); !slices.Equal(got, c.want) {
			t.Errorf("%s: the whole result was changed: %q", name, got)
		}
	}
}

func TestWithoutUnverified_LeavesOutOtherModelsReadings(t *testing.T) {
	t.Parallel()
	value := doc.Field{Name: "code", Value: "A", Accepted: true, Alternatives: []doc.Alternative{{Value: "B", Model: "small"}}}
	r := doc.Result{Fields: []doc.Field{value, {Name: "goods", Accepted: true, Rows: [][]doc.Field{{value}}}}, OtherValues: []doc.Field{value}}
	got := r.WithoutUnverified()
	if len(got.OtherValues)+len(got.Fields[0].Alternatives)+len(got.Fields[1].Rows[0][0].Alternatives) > 0 || value.Alternatives[0].Value != "B" {
		t.Errorf("%+v became %+v", r, got)
	}
}
