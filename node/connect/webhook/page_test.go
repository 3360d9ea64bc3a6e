package webhook

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/ui"
)

// The page is whole in each language, whatever there is to show.
func TestPage(t *testing.T) {
	t.Parallel()
	all, err := ui.New(Kind.Section())
	if err != nil {
		t.Fatal(err)
	}
	v := ui.SectionPage{
		Frame: ui.Frame{User: "anna"}, Error: "no",
		Outcome: outcome{New: &shownSecret{Name: "erp", Secret: "whsec_x", Rotated: true}, Trial: &deliveryRow{To: "erp", Status: 204, TookMS: 31}},
		Fields: []ui.SectionField{
			{Name: "states", Form: "states", Options: []ui.Option{{Value: "done", Selected: true}}},
			{Name: "types", Form: "types", Options: []ui.Option{{Value: "invoice", Text: "Invoice"}}},
		},
		List: []ui.Connection{{Name: "erp", State: "ok"}, {Name: "old", State: "paused"}, {Name: "gone", State: "off", Why: "410"}},
		Details: pageDetails{
			TakenAt: map[string]time.Time{"erp": time.Now()}, Today: "2026-11-23",
			Latest: []deliveryRow{{To: "erp", Document: "x", State: "done", Status: 204, TookMS: 31}, {To: "erp", Document: "y", State: "failed", Why: "no answer"}},
		},
	}
	for _, v := range []ui.SectionPage{v, {Outcome: outcome{Trial: &deliveryRow{To: "erp", Why: "no answer"}}, Details: pageDetails{}}} {
		v.Kind = settingKind
		v.Selected = true
		panel := ui.Panel{Kind: Kind.Name, Listing: Kind.Listing, Template: templateName, Data: v}
		page := ui.PanelPage{Frame: v.Frame, Group: panel.Group, Selected: panel.Kind, Panels: []ui.Panel{panel}}
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := all.In(language).Render(&out, ui.PagePanels, page); err != nil || !strings.Contains(out.String(), `class="plain-form" method="post"`) {
				t.Errorf("%s: %v", language, err)
			}
		}
	}
}
