package auth

import (
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestDisplayNames(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	mustUser(t, a, "carla", Reviewer)
	mustUser(t, a, "bert", Reviewer)
	if err := a.SetDisplayName(t.Context(), "carla", " Carla  Jensen "); err != nil {
		t.Fatal(err)
	}
	if shown, identity := a.DisplayName("user:carla"), a.AccountName("user:carla"); shown != "Carla Jensen" || identity != "carla" {
		t.Errorf("shown as %q, identified as %q", shown, identity)
	}
	for name, code := range map[string]doc.Code{"carla jensen": doc.Conflict, "Carla": doc.Conflict, "Carla\u200b Jensen": doc.Invalid, strings.Repeat("x", 101): doc.Invalid} {
		wantCode(t, name, a.SetDisplayName(t.Context(), "bert", name), code)
	}
	if err := a.SetDisplayName(t.Context(), "carla", ""); err != nil || a.DisplayName("user:carla") != "carla" {
		t.Errorf("after removing the name: %q, %v", a.DisplayName("user:carla"), err)
	}
	if got := SuggestUserName("Dr. Jörg O'Neill (IT)"); got != "dr.jörg.o'neill.it" {
		t.Errorf("suggested %q", got)
	}
}

func TestUpdateStation(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	key, _, err := a.CreateKey(t.Context(), "test", "Copier", Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	login, password, err := a.IssueStationLogin(t.Context(), key.ID, []string{"10.0.0.7"})
	if err != nil {
		t.Fatal(err)
	}
	wantCode(t, "a public address", a.UpdateStation(t.Context(), key.ID, "Reception", []string{"203.0.113.7"}), doc.Invalid)
	if err := a.UpdateStation(t.Context(), key.ID, "Reception", nil); err != nil {
		t.Fatal(err)
	}
	if p, err := a.CheckStation(t.Context(), login, password, "10.0.0.7"); err != nil || p.Name != "Reception" {
		t.Errorf("signed in as %q: %v", p.Name, err)
	}
	if stations, err := a.Stations(); err != nil || len(stations[0].From) > 0 {
		t.Errorf("the address was not removed: %+v, %v", stations, err)
	}
}
