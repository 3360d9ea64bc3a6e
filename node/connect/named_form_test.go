package connect

import (
	"net/url"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/ui"
)

func TestFlagValues(t *testing.T) {
	t.Parallel()
	kind := Named[System]{Fields: []Field{{Name: "admins", Control: GroupLines}, {Name: "answer", Control: MailboxChoices}, {Name: "sees", Control: GroupScopes}}}
	got := kind.flagValues(url.Values{
		"admins": {"IT\r\n\r\n cn=board,dc=site "}, "answer": {"smtp", "invoices"},
		"sees.group": {"", "Personnel", "Temps"}, "sees.1": {"contract", "key:4k2m"},
	})
	for name, want := range map[string]string{"admins": "IT; cn=board,dc=site", "answer": "smtp,invoices", "sees": "Personnel = contract, key:4k2m; Temps = "} {
		if got.Get(name) != want {
			t.Errorf("%s is %q, want %q", name, got.Get(name), want)
		}
	}
}

// Saving the form unchanged keeps every access scope, also one whose source no longer exists.
func TestScopesSurviveTheForm(t *testing.T) {
	t.Parallel()
	const stored = "cn=hr,dc=site = contract, key:gone; * = invoice"
	form := url.Values{}
	for i, row := range scopeRows(stored, []ui.Option{{Value: "invoice"}, {Value: "contract"}}) {
		form.Add("sees.group", row.Group)
		for _, o := range row.Options {
			if o.Selected {
				form.Add("sees."+strconv.Itoa(i), o.Value)
			}
		}
	}
	if got := joinScopes(form, "sees"); got != stored {
		t.Errorf("got %q, want %q", got, stored)
	}
}

// After an error, the form shows a group that has no scope yet, and an empty row after it.
func TestGroupWithoutAScopeSurvivesTheForm(t *testing.T) {
	t.Parallel()
	rows := scopeRows(joinScopes(url.Values{"sees.group": {"cn=temps,dc=site"}}, "sees"), nil)
	if len(rows) != 2 || rows[0].Group != "cn=temps,dc=site" || len(rows[0].Options) > 0 || rows[1].Group != "" {
		t.Errorf("the rows are %+v", rows)
	}
}
