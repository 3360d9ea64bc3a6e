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
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := pages.In(language).Render(&out, templateName, view); err != nil || !strings.Contains(out.String(), `class="crumbs"><a href="/destinations"`) {
				t.Errorf("%s: the page does not render with its link to the gallery: %v", language, err)
			}
		}
	}
}
