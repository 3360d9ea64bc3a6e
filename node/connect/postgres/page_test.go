package postgres

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/ui"
)

func TestPageRendersInAllLanguages(t *testing.T) {
	t.Parallel()
	pages, err := ui.New(Kind.Section())
	if err != nil {
		t.Fatal(err)
	}
	configured := pageView{
		On: true, Place: "recto@db:5432/site", Detail: "its disk is full", Behind: 12, Age: "4 min", CopiedAt: time.Now(), Refused: 1, Tried: "recto@db:5432/site", Error: "no",
		Compared: &reconciliationView{At: time.Now(), Documents: 100, Different: 2, Repaired: 1, List: []differenceRow{{"x", "changed", "fields", "", true}, {"y", "unknown", "", "no", false}}},
	}
	for _, view := range []pageView{configured, {Anyway: true}} {
		view.Selected = true
		panel := ui.Panel{Kind: Kind.Name, Listing: Kind.Listing, Template: templateName, Data: view}
		page := ui.PanelPage{Frame: view.Frame, Group: panel.Group, Selected: panel.Kind, Panels: []ui.Panel{panel}}
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := pages.In(language).Render(&out, ui.PagePanels, page); err != nil || !strings.Contains(out.String(), `class="plain-form" method="post"`) {
				t.Errorf("%s: the page does not render with its form: %v", language, err)
			}
		}
	}
}
