package ui

import (
	"strings"
	"testing"
)

// renderExample renders a page in English.
func renderExample(t *testing.T, page string, view any) string {
	t.Helper()
	u, err := New(exampleSection)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := u.Render(&out, page, view); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestOnlyPanelsInUseAreShown(t *testing.T) {
	t.Parallel()
	page := PanelPage{Selected: "new", Panels: []Panel{{Kind: "unused"}, {Kind: "used", InUse: true}, {Kind: "broken", Error: "no"}, {Kind: "new"}}}
	var kinds []string
	for _, panel := range page.Shown() {
		kinds = append(kinds, panel.Kind)
	}
	if got, want := strings.Join(kinds, " "), "new used broken"; got != want {
		t.Errorf("the panels are %q, want %q", got, want)
	}
}

func TestAFailedPanelLeavesTheOthersUsable(t *testing.T) {
	t.Parallel()
	view := examplePanels(Frame{User: "anna"})
	view.Panels[0].Template, view.Panels[0].Error = "", "The store is unavailable."
	if page := renderExample(t, PagePanels, view); !strings.Contains(page, view.Panels[0].Error) || strings.Count(page, `id="add"`) != 1 {
		t.Error("the page lacks the error of one panel, or the form of the other")
	}
}
