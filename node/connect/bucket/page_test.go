package bucket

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
		Error: "no", Away: true, Types: []ui.Option{{Value: "invoice", Text: "Invoice"}},
		Typed: formValues{Name: "scans", After: []ui.Option{{Value: "keep"}, {Value: "move", Selected: true}, {Value: "delete"}}},
		Trial: &testResult{Name: "scans", Why: "no right", Abilities: []abilityRow{{Name: "list", OK: true}, {Name: "write", Why: "no right"}, {Name: "versions"}}},
		List: []bucketRow{
			{Connection: ui.Connection{Name: "scans", State: "ok"}, Taken: 3, ListedAt: time.Now(), Notes: []string{"no tags"}, Unread: []skippedFile{{"a.pdf", "it is empty"}}},
			{Connection: ui.Connection{Name: "old", State: "paused"}},
			{Connection: ui.Connection{Name: "far", State: "trouble", Why: "no answer"}},
		},
	}
	for _, view := range []pageView{configured, {}} {
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := pages.In(language).Render(&out, templateName, view); err != nil || !strings.Contains(out.String(), `class="crumbs"><a href="/destinations"`) {
				t.Errorf("%s: the page does not render with its link to the gallery: %v", language, err)
			}
		}
	}
}
