package bucket

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

func TestPageRendersInAllLanguages(t *testing.T) {
	t.Parallel()
	pages, err := ui.New(Kind.Section())
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	configured := ui.SectionPage{
		Error: "no", Unsaved: true,
		Outcome: &testResult{Name: "scans", Why: "no right", Abilities: []abilityRow{{Name: "list", OK: true}, {Name: "write", Why: "no right"}, {Name: "versions"}}},
		List:    []ui.Connection{{Name: "scans", State: "ok"}, {Name: "old", State: "paused"}, {Name: "far", State: "trouble", Why: "no answer"}},
		Details: map[string]bucketRow{
			"scans": {doc.Bucket{ListedAt: &now, Notes: []string{"no tags"}, Unread: []doc.FailedImport{{Key: "a.pdf", Why: "it is empty"}}}, 3},
		},
	}
	for _, view := range []ui.SectionPage{configured, {}} {
		view.Kind = settingKind
		view.Selected = true
		panel := ui.Panel{Kind: Kind.Name, Listing: Kind.Listing, Template: templateName, Data: view}
		page := ui.PanelPage{Frame: view.Frame, Group: panel.Group, Selected: panel.Kind, Panels: []ui.Panel{panel}}
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := pages.In(language).Render(&out, ui.PagePanels, page); err != nil || !strings.Contains(out.String(), `class="plain-form" method="post"`) {
				t.Errorf("%s: the page does not render with its form: %v", language, err)
			}
			if view.Unsaved && !(strings.Contains(out.String(), "a.pdf") && strings.Contains(out.String(), `name="anyway"`)) {
				t.Errorf("%s: the page lacks the skipped file or the choice to save anyway", language)
			}
		}
	}
}
