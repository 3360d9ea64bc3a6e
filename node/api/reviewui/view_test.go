package reviewui

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/ui"
)

func names(vs []ui.Value) (out []string) {
	for _, v := range vs {
		out = append(out, v.Name)
	}
	return out
}

// grouped returns the names of the unverified or the verified values outside the list to check.
func grouped(v ui.Review, unverified bool) (out []string) {
	for _, group := range v.Groups {
		out = append(out, names(slices.DeleteFunc(slices.Clone(group.Values), func(x ui.Value) bool { return x.Unverified != unverified }))...)
	}
	return out
}

// TestView_ThreeLists: what Recto did not accept is never among the sure values, and what is to be checked comes in
// the order of the page, failed checks first and what is on no page last.
func TestView_ThreeLists(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "bill", Needed: []string{"day", "total", "tax", "number", "place"}}
	for _, name := range []string{"day", "total", "tax", "number", "place", "phone", "note", "city"} {
		typ.Fields = append(typ.Fields, doc.FieldSpec{Name: name, Type: doc.Text, Required: name == "place"})
	}
	at := func(name string, page, x, y int, f doc.Field) doc.Field {
		f.Name, f.Value, f.Type, f.Page, f.Box = name, name, doc.Text, page, &doc.Box{x, y, x + 80, y + 20}
		return f
	}
	rec := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: "bill", Pages: 2, Fields: []doc.Field{
		at("day", 2, 10, 10, doc.Field{Confidence: 0.2}),
		at("total", 1, 500, 900, doc.Field{Confidence: 0.9, FailedChecks: []string{"sum"}}),
		at("tax", 1, 500, 203, doc.Field{Confidence: 0.1}),
		at("number", 1, 10, 200, doc.Field{Confidence: 0.8}),
		at("phone", 1, 10, 10, doc.Field{Confidence: 0.3}),
		at("note", 1, 10, 30, doc.Field{Accepted: true, Passed: true, Confidence: 0.4}),
		at("city", 1, 10, 50, doc.Field{Accepted: true, Confidence: 1}),
	}}}
	v := reviewView(rec, typ, []doc.Page{{Number: 1}, {Number: 2}})
	for _, box := range v.Pages[0].Boxes {
		if toCheck := slices.Contains([]string{"Total", "Number", "Tax"}, box.Title); toCheck != box.Check {
			t.Errorf("the box of %s is marked for review: %v", box.Title, box.Check)
		}
	}
	for what, got := range map[string][2][]string{
		"to check": {names(v.Check), {"total", "number", "tax", "day", "place"}},
		"in doubt": {grouped(v, true), {"phone", "note"}},
		"sure":     {grouped(v, false), {"city"}},
	} {
		if !slices.Equal(got[0], got[1]) {
			t.Errorf("%s: %q, want %q", what, got[0], got[1])
		}
	}
}

// TestView_UnknownKind: where no type fits, the type is the question, not whatever stands beside something like a caption.
func TestView_UnknownKind(t *testing.T) {
	t.Parallel()
	rec := doc.Record{State: doc.StateReview, Result: &doc.Result{
		Type: "generic", Pages: 1, Warnings: []string{"no document type fits this document; the closest is invoice, with a probability of 10 %: choose the type by hand"},
		Fields: []doc.Field{{Name: "nace_rev", Value: "2)", Type: doc.Text}},
	}}
	migrate.Result(rec.Result)
	typ := doc.Type{Name: "generic", OpenKeys: true}
	if v := reviewView(rec, typ, []doc.Page{{Number: 1}}); !v.Unknown || len(v.Check) != 0 || len(grouped(v, true)) != 1 {
		t.Errorf("unknown %v, to check %q, in doubt %q", v.Unknown, names(v.Check), grouped(v, true))
	}
	rec.Result.Guess = &doc.TypeSuggestion{About: "a waste note"}
	if v := reviewView(rec, typ, []doc.Page{{Number: 1}}); len(v.Check) != 1 {
		t.Errorf("read by a model, to check %q", names(v.Check))
	}
}

func TestReviewReasonQuotesNewText(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]ui.ReviewReason{"Load rejected": {Key: "layout_new_text", About: "Load rejected"}, "": {Key: "layout_differs"}} {
		field := doc.Field{Name: "payload", Value: "13780"}
		accept.RecordValue(&field, accept.LayoutDiffers, text, 0)
		if got := reviewReasons(field, ""); !slices.Equal(got, []ui.ReviewReason{want}) || field.Value != "13780" {
			t.Errorf("%q: reasons %+v, value %q", text, got, field.Value)
		}
		accept.Record(&field, accept.LayoutPages)
		if got := reviewReasons(field, ""); got[0].Key != "layout_pages" {
			t.Errorf("%q with another number of pages: reasons %+v", text, got)
		}
	}
}
