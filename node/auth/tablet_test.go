package auth

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The tablet beside a copier stays signed in as the copier, until that gets a new password or nobody looks for months.
func TestTablet(t *testing.T) {
	t.Parallel()
	a, _, c := setup(t)
	k, _, err := a.CreateKey(t.Context(), "user:anna", "Copier", Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	login, password, err := a.IssueStationLogin(t.Context(), k.ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	_, err = a.Login(t.Context(), login, "0000000000", "10.0.0.9")
	wantCode(t, "a wrong password", err, doc.Unauthorized)
	s, err := a.Login(t.Context(), login, password, "10.0.0.9")
	if err != nil || s.Principal.ID != k.ID || s.Principal.Role != Station || s.Principal.May(Read) || s.Principal.May(Account) {
		t.Fatalf("%+v %v", s, err)
	}
	for range 4 {
		c.Add(80 * 24 * time.Hour)
		if s, err = a.Resume(t.Context(), s.Token); err != nil || !s.Renewed || s.Principal.ID != k.ID {
			t.Fatalf("%+v %v", s, err)
		}
	}
	mustUser(t, a, login, Admin) // who comes later and has the same name
	if again, err := a.Resume(t.Context(), s.Token); err != nil || again.Principal.Role != Station {
		t.Errorf("%+v %v", again, err)
	}
	if person := mustLogin(t, a, login); person.Principal.Role != Admin {
		t.Errorf("a person of the same name: %+v", person)
	}
	if _, _, err := a.IssueStationLogin(t.Context(), k.ID, nil); err != nil {
		t.Fatal(err)
	}
	_, err = a.Resume(t.Context(), s.Token)
	wantCode(t, "after a new password", err, doc.Unauthorized)
}

func TestTabletSignsOut(t *testing.T) {
	t.Parallel()
	a, _, c := setup(t)
	k, _, err := a.CreateKey(t.Context(), "user:anna", "Copier", Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	login, password, err := a.IssueStationLogin(t.Context(), k.ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	s, err := a.Login(t.Context(), login, password, "10.0.0.9")
	if err != nil {
		t.Fatal(err)
	}
	c.Add(30 * 24 * time.Hour) // far beyond the lifetime of a user's session
	if err := a.Logout(t.Context(), s.Token); err != nil {
		t.Fatal(err)
	}
	_, err = a.Resume(t.Context(), s.Token)
	wantCode(t, "after signing out", err, doc.Unauthorized)
}
