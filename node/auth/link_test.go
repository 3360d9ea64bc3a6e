package auth

import (
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// A new user chooses the password: nobody can sign in before, and the link works once.
func TestALinkLetsANewUserChooseAPassword(t *testing.T) {
	t.Parallel()
	a, _, c := setup(t)
	mustUser(t, a, "anna", Admin)
	u, err := a.AddUser(t.Context(), "Carla ", Reviewer)
	if err != nil || u.Name != "carla" || !u.Invited {
		t.Fatalf("user %+v, %v", u, err)
	}
	_, err = a.Login(t.Context(), "carla", "", "192.0.2.1")
	wantCode(t, "sign-in before a password was chosen", err, doc.Unauthorized)
	first, err := a.NewLink(t.Context(), "carla")
	if err != nil {
		t.Fatal(err)
	}
	link, err := a.NewLink(t.Context(), "carla")
	if err != nil {
		t.Fatal(err)
	}
	wantCode(t, "a link that was replaced", a.CheckLink("carla", first.Token), doc.Forbidden)
	wantCode(t, "somebody else's link", a.CheckLink("anna", link.Token), doc.Forbidden)
	wantCode(t, "a link of nobody", a.CheckLink("nobody", link.Token), doc.Forbidden)
	err = a.SetPasswordByLink(t.Context(), "carla", link.Token, "short")
	wantCode(t, "a weak password", err, doc.Invalid)
	if err := a.SetPasswordByLink(t.Context(), "carla", link.Token, goodPassword); err != nil {
		t.Fatal(err)
	}
	s, err := a.OpenSessionAfterPassword(t.Context(), "carla")
	if err != nil || s.Principal.Name != "carla" || s.Principal.Role != Reviewer {
		t.Fatalf("session %+v, %v", s, err)
	}
	mustLogin(t, a, "carla")
	err = a.SetPasswordByLink(t.Context(), "carla", link.Token, goodPassword+"!")
	wantCode(t, "a used link", err, doc.Forbidden)
	users, err := a.ListUsers()
	if err != nil || users[1].Invited {
		t.Errorf("users %+v, %v", users, err)
	}

	late, err := a.NewLink(t.Context(), "carla")
	if err != nil {
		t.Fatal(err)
	}
	mustLogin(t, a, "carla") // the old password holds until the link is used
	c.Add(73 * time.Hour)
	wantCode(t, "an old link", a.CheckLink("carla", late.Token), doc.Forbidden)
}

// A colleague who was added before the first admin does not shut the admin out.
func TestTheFirstAdminCanComeAfterAColleague(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	token, err := a.Invite(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.AddUser(t.Context(), "carla", Reviewer); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Setup(t.Context(), token, "anna", goodPassword); err != nil {
		t.Errorf("the first admin: %v", err)
	}
	if a.NeedsSetup() {
		t.Error("another admin could be made with a link")
	}
}

func TestALinkUsedTwiceAtOnceSetsOnePassword(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	if _, err := a.AddUser(t.Context(), "carla", Reader); err != nil {
		t.Fatal(err)
	}
	link, err := a.NewLink(t.Context(), "carla")
	if err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	errs := make([]error, 8)
	for i := range errs {
		wg.Go(func() { errs[i] = a.SetPasswordByLink(t.Context(), "carla", link.Token, goodPassword) })
	}
	wg.Wait()
	good := 0
	for _, err := range errs {
		if err == nil {
			good++
		} else {
			wantCode(t, "the slower one", err, doc.Forbidden)
		}
	}
	if good != 1 {
		t.Errorf("the link worked %d times", good)
	}
}

// Lists say when a user or a key was last here, on every member; records name both.
func TestLastUseAndNames(t *testing.T) {
	t.Parallel()
	a, store, c := setup(t)
	mustUser(t, a, "anna", Admin)
	key, secret, err := a.CreateKey(t.Context(), "user:anna", "copier", Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	if keys, _ := a.ListKeys(); keys[0].UsedAt != nil {
		t.Errorf("a new key was used at %v", keys[0].UsedAt)
	}
	p, err := a.CheckKey(secret)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.Resume(t.Context(), mustLogin(t, a, "anna").Token); err != nil {
		t.Fatal(err)
	}
	if err := a.FlushLastUsed(t.Context()); err != nil {
		t.Fatal(err)
	}
	other := New(Config{Clock: c.Now}, store)
	keys, err := other.ListKeys()
	if err != nil || keys[0].UsedAt == nil || !keys[0].UsedAt.Equal(c.Now()) {
		t.Errorf("another member says %+v, %v", keys, err)
	}
	if users, err := other.ListUsers(); err != nil || users[0].SeenAt == nil {
		t.Errorf("another member says %+v, %v", users, err)
	}
	if err := a.DeleteKey(t.Context(), key.ID); err != nil {
		t.Fatal(err)
	}
	by := p.String()
	p.Person = "carla"
	for id, want := range map[string]string{
		"user:anna": "anna", by: "copier", p.String(): "carla (copier)", "worker": "worker", "key:gone": "key:gone", "": "",
	} {
		if got := other.DisplayName(id); got != want {
			t.Errorf("%q is named %q, want %q", id, got, want)
		}
	}
}
