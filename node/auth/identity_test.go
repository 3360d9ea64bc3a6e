package auth

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func newIdentityAuth() *Auth {
	return New(Config{Cost: Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
}

func externalUser(name, subject string) ExternalUser {
	return ExternalUser{Name: name, Role: Reviewer, From: "oidc:sso", Issuer: "https://login.example", Subject: subject}
}

func wantSignInAs(t *testing.T, a *Auth, g ExternalUser, name string) Session {
	t.Helper()
	s, err := a.LoginExternal(t.Context(), g)
	if err != nil || s.Principal.String() != "user:"+name {
		t.Fatalf("%s (subject %s) signs in as %s, want user:%s: %v", g.Name, g.Subject, s.Principal, name, err)
	}
	return s
}

func TestRenamedExternalUserStaysOneApprover(t *testing.T) {
	t.Parallel()
	a := newIdentityAuth()
	wantSignInAs(t, a, externalUser("carla", "1"), "carla")
	wantSignInAs(t, a, externalUser("carla.meier", "1"), "carla")
	if err := a.Deprovision(t.Context(), externalUser("carla", "1")); err != nil {
		t.Fatal(err)
	}
	wantSignInAs(t, a, externalUser("c.meier", "1"), "carla")
	if err := a.DeleteUser(t.Context(), "carla"); err != nil {
		t.Fatal(err)
	}
	moved := externalUser("meier", "1")
	moved.From = "oidc:renamed-connection"
	wantSignInAs(t, a, moved, "carla")
}

func TestAnotherSubjectDoesNotGetTheAccount(t *testing.T) {
	t.Parallel()
	ctx, a := t.Context(), newIdentityAuth()
	first := externalUser("carla", "1")
	session := wantSignInAs(t, a, first, "carla")
	if err := a.SaveView(ctx, "carla", View{Name: "open", Query: "state=review"}); err != nil {
		t.Fatal(err)
	}
	otherIssuer := first
	otherIssuer.Issuer = "https://other.example"
	for _, state := range []string{"signed in", "signed out"} {
		for _, g := range []ExternalUser{externalUser("carla", "2"), externalUser("Carla", ""), otherIssuer} {
			_, err := a.LoginExternal(ctx, g)
			wantCode(t, state, err, doc.Conflict)
		}
		if err := a.Deprovision(ctx, first); err != nil {
			t.Fatal(err)
		}
	}
	wantSignInAs(t, a, first, "carla")
	if _, err := a.Resume(ctx, session.Token); err == nil || len(a.Views("carla")) != 1 {
		t.Errorf("after a sign-out: the old session gives %v, views are %v", err, a.Views("carla"))
	}
	if err := a.Deprovision(ctx, first); err != nil {
		t.Fatal(err)
	}
	if err := a.DeleteUser(ctx, "carla"); err != nil {
		t.Fatalf("release the name: %v", err)
	}
	wantSignInAs(t, a, externalUser("carla", "2"), "carla")
	_, err := a.LoginExternal(ctx, first)
	wantCode(t, "the first owner", err, doc.Conflict)
	if views := a.Views("carla"); len(views) != 0 {
		t.Errorf("the new owner inherits %v", views)
	}
	mustUser(t, a, "anna", Admin)
	_, err = a.LoginExternal(ctx, externalUser("anna", "3"))
	wantCode(t, "a local user's name", err, doc.Conflict)
}

func TestAccountsOfEarlierReleasesAreMigrated(t *testing.T) {
	t.Parallel()
	ctx, a := t.Context(), newIdentityAuth()
	for _, name := range []string{"carla", "4711", "dora"} {
		stored := `{"name":"` + name + `","role":"reviewer","created_at":"2026-12-01T08:00:00Z","changed_at":"2026-12-01T08:00:00Z","from":"oidc:sso","hash":"","epoch":65537}`
		if err := a.store.Put(ctx, KindUser, name, []byte(stored), 0); err != nil {
			t.Fatal(err)
		}
		if err := a.SaveView(ctx, name, View{Name: "open"}); err != nil {
			t.Fatal(err)
		}
	}
	if err := migrate.Settings(ctx, a.store, settingtest.NoCipher{}, 0); err != nil {
		t.Fatal(err)
	}
	otherConnection := externalUser("carla", "9")
	otherConnection.From = "oidc:other"
	_, err := a.LoginExternal(ctx, otherConnection)
	wantCode(t, "another connection", err, doc.Conflict)
	wantSignInAs(t, a, externalUser("carla", "1"), "carla")

	namedByUserInfo := externalUser("emil", "4711")
	namedByUserInfo.OtherName = "4711"
	wantSignInAs(t, a, namedByUserInfo, "4711")

	renamed := externalUser("dora.new", "3")
	if ok, err := a.Reconfirm(ctx, User{Name: "dora", Role: Reviewer, From: "oidc:sso"}, renamed); !ok || err != nil {
		t.Fatalf("Reconfirm: %v, %v", ok, err)
	}
	wantSignInAs(t, a, renamed, "dora")

	for _, name := range []string{"carla", "4711", "dora"} {
		_, err := a.LoginExternal(ctx, externalUser(name, "stranger"))
		wantCode(t, name, err, doc.Conflict)
		if len(a.Views(name)) != 1 {
			t.Errorf("%s lost the saved view", name)
		}
	}
}

func TestExternalUserNames(t *testing.T) {
	t.Parallel()
	a := newIdentityAuth()
	for name, want := range map[string]string{"Sean.O'Brien@site.example": "sean.o'brien@site.example", "Ju\u0308rgen": "jürgen", "山田": "山田"} {
		wantSignInAs(t, a, externalUser(name, name), want)
	}
	seen := map[string]bool{}
	for _, name := range []string{`SITE\carla`, "site/carla", "auth0|17", "Carla Meier", "///", "a\x1b[2J", strings.Repeat("ü", 90) + "1", strings.Repeat("ü", 90) + "2"} {
		s, err := a.LoginExternal(t.Context(), externalUser(name, name))
		if err != nil || checkName(s.Principal.Name) != nil || seen[s.Principal.Name] {
			t.Errorf("%q signs in as %q: %v", name, s.Principal.Name, err)
		}
		seen[s.Principal.Name] = true
	}
}

func TestAddingATakenNameKeepsTheScope(t *testing.T) {
	t.Parallel()
	a := newIdentityAuth()
	mustUser(t, a, "carla", Reviewer)
	if err := a.SetUserScope(t.Context(), "carla", accessscope.Scope{Types: []string{"contract"}}); err != nil {
		t.Fatal(err)
	}
	_, err := a.AddUser(t.Context(), "carla", Reader)
	wantCode(t, "a taken name", err, doc.Conflict)
	if !a.AccessScope(Principal{Kind: ByPassword, ID: "carla", Role: Reviewer}).IsRestricted() {
		t.Error("the refused request removed the user's scope")
	}
}
