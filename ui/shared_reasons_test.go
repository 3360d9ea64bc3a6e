package ui

import (
	"strings"
	"testing"
)

func TestACommonReasonIsShownOnce(t *testing.T) {
	t.Parallel()
	common, rare := ReviewReason{Key: "unverified_layout"}, ReviewReason{Key: "unverified_date_reading"}
	view := example()[PageReview].(Review)
	view.Editable, view.Check = true, []Value{
		{Name: "a", Title: "Carrier", Why: []ReviewReason{common}}, {Name: "b", Title: "Depot", Why: []ReviewReason{common}},
		{Name: "c", Title: "Loaded", Why: []ReviewReason{common, rare}}, {Name: "d", Title: "Unloaded", Why: []ReviewReason{rare}},
	}
	page := renderExample(t, PageReview, view)
	for text, want := range map[string]int{"Too few approved documents": 1, "Applies to: Carrier, Depot, Loaded<": 1, "The printed date can": 2} {
		if got := strings.Count(page, text) - strings.Count(page, `class="hidden">`+text); got != want {
			t.Errorf("%q is visible %d times, want %d", text, got, want)
		}
	}
}
