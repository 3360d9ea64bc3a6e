package station

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/ui"
)

// The page is whole in each language, whatever there is to show.
func TestPage(t *testing.T) {
	t.Parallel()
	all, err := ui.New(Kind.Section())
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	arrival := UploadAttempt{At: now, Way: "smtp", Station: "copier", Name: "scan.pdf", Document: "x"}
	refused := UploadAttempt{At: now, Way: "ftp", Station: "10.0.0.7", Refused: "user name or password is wrong"}
	whole := pageView{
		Frame: ui.Frame{User: "anna"}, Error: "no", Today: "https://recto/station", Weak: true, Ways: []ProtocolPort{{"smtp", 2525}}, Name: "x", Types: []ui.Option{{Value: "invoice", Text: "Invoice"}},
		Choices: []ui.Option{{Value: "smtp"}, {Value: "sftp"}, {Value: "ftp"}, {Value: "https"}},
		List:    []auth.StationView{{Key: "k", Name: "copier", Login: "copier", From: []string{"10.0.0.7"}, UsedAt: &now}, {Key: "old", Name: "old"}},
		Latest:  []UploadAttempt{arrival, refused},

		Protocols: []protocolField{{Name: "smtp", Configured: true}, {Name: "sftp", Problems: []ui.Connection{{Why: "no"}}}, {Name: "ftp"}},
		HostKeys:  []hostKeyFingerprint{{"RSA", "SHA256:x", "aa:bb"}},
	}
	var values []setupField
	for _, label := range []string{"server", "port", "security", "user", "password", "recipient", "sender", "folder", "mode", "address"} {
		values = append(values, setupField{label, "text of " + label})
	}
	views := []pageView{whole, {Off: true}}
	for _, first := range []*UploadAttempt{nil, &arrival, &refused} {
		v := whole
		v.New = &deviceSetup{Name: "copier", Way: "smtp", Values: values, Tested: true, First: first}
		views = append(views, v)
	}
	board := todayView{Frame: ui.Frame{User: "copier"}, Error: "no", Key: "k", Device: "Copier <b>", Devices: []ui.Option{{Value: "k", Text: "Copier", Selected: true}, {Value: "l", Text: "Other"}}}
	for _, state := range []string{scanArrived, scanRead, scanRescan, scanNeedsPassword, scanFailed, scanRefused} {
		board.Papers = append(board.Papers, ScanStatus{ID: "x", Name: "scan <" + state + ">.pdf", At: now, Pages: 2, State: state, Why: []string{"It is too dark."}})
	}
	for _, language := range ui.Languages {
		for _, v := range []todayView{board, {Frame: ui.Frame{User: "anna"}}} {
			var out strings.Builder
			if err := all.In(language).Render(&out, todayTemplate, v); err != nil || v.Papers != nil && (!strings.Contains(out.String(), "scan &lt;again&gt;.pdf") || !strings.Contains(out.String(), "It is too dark.")) {
				t.Errorf("%s: %v\n%s", language, err, out.String())
			}
		}
	}
	for _, v := range views {
		v.Selected = true
		panel := ui.Panel{Kind: Kind.Name, Listing: Kind.Listing, Template: setupTemplate, Data: v}
		page := ui.PanelPage{Frame: v.Frame, Group: panel.Group, Selected: panel.Kind, Panels: []ui.Panel{panel}}
		for _, language := range ui.Languages {
			var out strings.Builder
			if err := all.In(language).Render(&out, ui.PagePanels, page); err != nil || !strings.Contains(out.String(), `class="plain-form" method="post"`) {
				t.Errorf("%s: %v", language, err)
			}
			if v.User != "" && !strings.Contains(out.String(), `<nav class="nav"`) {
				t.Errorf("%s: the main menu is missing", language)
			}
			if v.New != nil && !strings.Contains(out.String(), "text of folder") {
				t.Errorf("%s: the values are missing", language)
			}
		}
	}
}
