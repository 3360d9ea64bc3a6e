package scanner

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/ui"
)

// The page is whole in each language, whatever there is to show.
func TestPage(t *testing.T) {
	t.Parallel()
	all, err := ui.New(Kind.Section())
	if err != nil {
		t.Fatal(err)
	}
	admin := ui.Frame{User: "anna", May: ui.May{Connect: true, Submit: true}}
	can := capabilities{Glass: &inputCaps{Width: 3600, Height: 5100}, Single: &inputCaps{}, Double: &inputCaps{}}
	whole := pageView{
		Frame: admin, Error: "no", Types: []ui.Option{{Value: "invoice", Text: "Invoice"}}, Scanners: []ui.Option{{Value: "a", Text: "a", Selected: true}, {Value: "b", Text: "b"}}, Scanner: "a",
		Backs: true, Look: "look", Sheets: []*scannedPage{{ID: "one"}, {ID: "two"}}, Searched: true, Found: []Found{{Name: "hp", Model: "HP <b>", Address: "10.0.0.20"}},
	}
	whole.setOptions(probeResult{caps: &can}, scanOptions{DPI: 300, Colour: true})
	if len(whole.From) != 3 || whole.Larger != 43 {
		t.Errorf("to choose from: %+v, up to %d cm", whole.From, whole.Larger)
	}
	running, ended, uneven, lost := whole, whole, whole, whole
	lost.Lost = 2
	running.Running, ended.Ended, uneven.Uneven = true, errJam.Error(), [2]int{2, 1}
	for want, v := range map[string]pageView{
		"/scan/sheets/two/earlier": whole, "/scan/stop": running, "&lt;b&gt;": ended, "/scan/clear": uneven, "/scan/dismiss": lost,
		"/settings/inputs?kind=scanner": {Frame: admin, Searched: true},
		"/login":                        {},
		`data-poll="1"`:                 {Frame: admin, Scanners: whole.Scanners, Asking: true},
		`data-poll="10"`:                {Frame: admin, Scanners: whole.Scanners, Trouble: errNoScanner.Error(), Sent: "x"},
	} {
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := all.In(language).Render(&out, templateName, v); err != nil || want != "/login" && !strings.Contains(out.String(), want) {
				t.Errorf("%s, %s: %v", language, want, err)
			}
			if language == "de" && v.Ended != "" && !strings.Contains(out.String(), "Papierstau") {
				t.Error("the cause is not in German")
			}
		}
	}
}
