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
	v := pageView{
		Frame: ui.Frame{User: "anna"}, Error: "no", New: &shownSecret{Name: "erp", Secret: "whsec_x", Rotated: true}, Trial: &deliveryRow{To: "erp", Status: 204, TookMS: 31}, Today: "2026-11-23",
		States: []ui.Option{{Value: "done", Selected: true}}, Types: []ui.Option{{Value: "invoice", Text: "Invoice"}},
		List: []webhookRow{
			{Connection: ui.Connection{Name: "erp", State: "ok"}, TakenAt: time.Now()}, {Connection: ui.Connection{Name: "old", State: "paused"}},
			{Connection: ui.Connection{Name: "gone", State: "off", Why: "410"}},
		},
		Latest: []deliveryRow{{To: "erp", Document: "x", State: "done", Status: 204, TookMS: 31}, {To: "erp", Document: "y", State: "failed", Why: "no answer"}},
	}
	for _, v := range []pageView{v, {Trial: &deliveryRow{To: "erp", Why: "no answer"}}} {
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := all.In(language).Render(&out, templateName, v); err != nil || !strings.Contains(out.String(), `class="crumbs"><a href="/destinations"`) {
				t.Errorf("%s: %v", language, err)
			}
		}
	}
}
