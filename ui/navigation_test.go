package ui

import (
	"slices"
	"strings"
	"testing"
)

func exampleSettings(frame Frame) Settings {
	frame.Path = "/settings"
	return Settings{Frame: frame, Models: []Connection{{State: "ok"}}, Checklist: Checklist{{Name: "company", Done: true}, {Name: "backup"}}}
}

func exampleCompany(frame Frame) Company {
	party := Party{Name: "Brise Kontor GmbH", VAT: "DE999907770", Town: "Hamburg", Postcode: "20457"}
	return Company{Frame: frame, Error: "no", List: []Party{party}, Proposed: &party, Senders: 4, New: Party{At: -1}}
}

func exampleApproval(frame Frame) Approval {
	return Approval{Frame: frame, Saved: true, Rules: []ApprovalRule{
		{Type: "invoice", Title: "Invoice", HasTotal: true, Stored: "5000 EUR", Limits: []CurrencyLimit{{"EUR", "5000"}, {}}, Open: true},
		{Type: "receipt", Title: "Receipt", HasTotal: true}, {Type: "contract", Title: "Contract", Stored: "0"},
	}}
}

func TestSettingsMenuByRole(t *testing.T) {
	t.Parallel()
	operator := May{Status: true, Cluster: true, Erase: true, EditTypes: true, Suppliers: true}
	for _, c := range []struct {
		frame    Frame
		want     string
		problems int
	}{
		{Frame{Role: "reviewer", May: May{Status: true, Cluster: true, Types: true}}, "status account", 0},
		{Frame{Role: "auditor", May: May{Status: true, Cluster: true, Audit: true}}, "retention audit status account", 0},
		{Frame{Role: "operator", May: operator}, "company approval lists retention status account", 2},
		{Frame{Role: "operator", May: May{Status: true, Erase: true, Suppliers: true}, Scope: Scope{Limited: true}}, "retention status account", 0},
	} {
		c.frame.Health.Problems = []HealthProblem{{Critical: true}, {Critical: true}, {}}
		var names []string
		for _, group := range c.frame.SettingsMenu() {
			for _, link := range group.Links {
				names = append(names, link.Name)
			}
		}
		if got := strings.Join(names, " "); got != c.want || c.frame.Problems() != c.problems {
			t.Errorf("%s: menu %q with %d problems, want %q with %d", c.frame.Role, got, c.frame.Problems(), c.want, c.problems)
		}
	}
}

func TestSettingsEntryOf(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{
		"/settings/inputs": "inputs", "/export-templates/edit": "outputs", "/settings/sign-on": "sign_on",
		"/suppliers/us": "company", "/suppliers/use": "", "/new-type": "", "/documents": "",
	} {
		if got := settingsEntryOf(path); got != want {
			t.Errorf("%s belongs to %q, want %q", path, got, want)
		}
	}
}

// Every page with a menu links to its own section of the manual. Package manual checks that the sections exist.
func TestEveryPageLinksToTheManual(t *testing.T) {
	t.Parallel()
	for _, page := range pages {
		if helpTopics[page] == "" && !slices.Contains([]string{PageSetup, PageLogin, PageWelcome}, page) {
			t.Errorf("page %s has no entry in helpTopics", page)
		}
	}
	u, err := New(exampleSection)
	if err != nil {
		t.Fatal(err)
	}
	frame := Frame{User: "anna", Path: "/settings/outputs"}
	for want, view := range map[string]struct {
		page string
		data any
	}{
		"inputs.md#example":             {PagePanels, examplePanels(frame)},
		"review.md#two-person-approval": {PageApproval, exampleApproval(Frame{User: "anna"})},
	} {
		var out strings.Builder
		if err := u.Render(&out, view.page, view.data); err != nil || !strings.Contains(out.String(), `href="/manual/`+want+`"`) {
			t.Errorf("page %s does not link to %s (%v)", view.page, want, err)
		}
	}
}
