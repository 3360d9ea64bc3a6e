package auth

import (
	"errors"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestSight(t *testing.T) {
	t.Parallel()
	ctx, a := t.Context(), New(Config{Cost: Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	for name, role := range map[string]Role{"anna": Admin, "carla": Reviewer} {
		if _, err := a.CreateUser(ctx, name, "correct horse battery", role); err != nil {
			t.Fatal(err)
		}
	}
	carla, contracts := Principal{Kind: ByPassword, ID: "carla", Role: Reviewer}, accessscope.Scope{Types: []string{"contract"}}
	if a.AccessScope(carla).IsRestricted() || a.AccessScope(Principal{}).Allows("contract", "user:carla") {
		t.Error("who has no limit is limited, or nobody sees something")
	}
	if err := a.SetUserScope(ctx, "anna", contracts); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("an admin is limited: %v", err)
	}
	if err := a.SetUserScope(ctx, "carla", accessscope.Scope{Sources: []string{"copier"}}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a source of no kind: %v", err)
	}
	if err := a.SetUserScope(ctx, "carla", contracts); err != nil {
		t.Fatal(err)
	}
	if s := a.AccessScope(carla); !s.Allows("contract", "") || s.Allows("invoice", "user:anna") || !s.Allows("invoice", "user:carla") {
		t.Errorf("carla sees %+v", s)
	}
	users, err := a.ListUsers()
	if err != nil || users[0].Sees != nil || users[1].Sees == nil || !users[1].Sees.Equal(contracts) {
		t.Errorf("%+v, %v", users, err)
	}
	if err := a.DeleteUser(ctx, "carla"); err != nil {
		t.Fatal(err)
	}
	if _, err := a.CreateUser(ctx, "carla", "correct horse battery", Reviewer); err != nil || a.AccessScope(carla).IsRestricted() {
		t.Errorf("a later carla has the limits of the first: %v", err)
	}
	key, _, err := a.CreateKey(ctx, "user:anna", "erp", Reader, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	if err := a.SetKeyScope(ctx, key.ID, contracts); err != nil || a.AccessScope(Principal{Kind: ByKey, ID: key.ID, Role: Reader}).Allows("invoice", "") {
		t.Errorf("the key sees everything: %v", err)
	}
}

func TestGroupsSee(t *testing.T) {
	t.Parallel()
	g := Groups{Readers: "*", Sees: "cn=personnel,ou=groups = contract, letter; Mail room = key:4k2m, folder:/srv/a b"}
	if err := g.Check(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		groups []string
		want   accessscope.Scope
	}{
		{[]string{"staff"}, accessscope.Nobody},
		{[]string{"cn=personnel,ou=groups"}, accessscope.Scope{Types: []string{"contract", "letter"}}},
		{[]string{"mail room", "cn=personnel,ou=groups"}, accessscope.Scope{Types: []string{"contract", "letter"}, Sources: []string{"folder:/srv/a b", "key:4k2m"}}},
	} {
		if got := g.AccessScope(c.groups); !got.Equal(c.want) {
			t.Errorf("%q see %+v, want %+v", c.groups, got, c.want)
		}
	}
	for _, all := range []string{"", "Board = *", g.Sees + "; * = *", g.Sees + "; staff = invoice; Finance = *"} {
		if got := (Groups{Sees: all}).AccessScope([]string{"staff", "finance"}); got.IsRestricted() {
			t.Errorf("%q allows only %v", all, got)
		}
	}
	g.Sees += "; * = invoice"
	if got := g.AccessScope([]string{"staff"}); !got.Equal(accessscope.Scope{Types: []string{"invoice"}}) {
		t.Errorf("others see %+v", got)
	}
	for _, wrong := range []string{"Personnel", "= contract", "Personnel =", "Personnel = Contract of work"} {
		if err := (Groups{Readers: "*", Sees: wrong}).Check(); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%q: %v", wrong, err)
		}
	}
}

// TestDemand: who has no second factor sets one up with the password, once; the password alone opens nothing.
func TestDemand(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	ctx, a := t.Context(), New(Config{Clock: func() time.Time { return now }, Cost: Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	a.SetSecretStore(settingtest.New())
	for name, role := range map[string]Role{"anna": Admin, "carla": Reviewer} {
		if _, err := a.CreateUser(ctx, name, "correct horse battery", role); err != nil {
			t.Fatal(err)
		}
	}
	if err := a.SetMFAPolicy(ctx, "some"); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("an unknown demand: %v", err)
	}
	if err := a.SetMFAPolicy(ctx, MFAForAdmins); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Login(ctx, "carla", "correct horse battery", "10.0.0.9"); err != nil {
		t.Errorf("it is for admins: %v", err)
	}
	_, err := a.Login(ctx, "anna", "correct horse battery", "10.0.0.9")
	var missing *EnrolmentRequiredError
	if !errors.As(err, &missing) || doc.CodeOf(err) != doc.Unauthorized {
		t.Fatalf("the password alone: %v", err)
	}
	if _, err := a.ConfirmTOTP(ctx, missing.Token, "000000", "10.0.0.9"); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("the token serves for another step: %v", err)
	}
	if _, err := a.Enrol(ctx, missing.Token, missing.Key, "000000", "10.0.0.9"); doc.CodeOf(err) != doc.Invalid || a.HasTOTP("anna") {
		t.Errorf("a wrong code: %v", err)
	}
	code, err := totp.GenerateCode(missing.Key, now)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.Enrol(ctx, missing.Token, missing.Key, code, "10.0.0.9"); err != nil || !a.HasTOTP("anna") {
		t.Errorf("the right code: %v", err)
	}
	if _, err := a.Enrol(ctx, missing.Token, missing.Key, code, "10.0.0.9"); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("the password alone replaces a second factor: %v", err)
	}
	if err := a.CheckFactorRemoval("anna", 0); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("it can be switched off: %v", err)
	}
}

// TestTickets: each serves one purpose, once, for a while.
func TestTickets(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	ctx, a := t.Context(), New(Config{Clock: func() time.Time { return now }}, settingtest.New())
	var got string
	ticket := func() string {
		t.Helper()
		text, err := a.IssueTicket(ctx, "one", "said")
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	first := ticket()
	if _, err := a.RedeemTicket("two", first, &got); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("for another purpose: %v", err)
	}
	for _, want := range []doc.Code{"", doc.Unauthorized} {
		use, err := a.RedeemTicket("one", first, &got)
		if err != nil || got != "said" {
			t.Fatalf("%q, %v", got, err)
		}
		if err := use(ctx); want == "" && err != nil || want != "" && doc.CodeOf(err) != want {
			t.Errorf("used: %v, want %q", err, want)
		}
	}
	late := ticket()
	now = now.Add(6 * time.Minute)
	if _, err := a.RedeemTicket("one", late, &got); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("too late: %v", err)
	}
}

// A guest sees what their groups say, from the first sign-in on, and an admin cannot say otherwise here.
func TestGuestsSeeByTheirGroups(t *testing.T) {
	t.Parallel()
	ctx, a := t.Context(), New(Config{Cost: Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	contracts := accessscope.Scope{Types: []string{"contract"}}
	g := ExternalUser{Name: "carla", Role: Reviewer, From: "ldap:house", Sees: contracts}
	for _, sees := range []accessscope.Scope{contracts, {Types: []string{"letter"}}, {}} {
		g.Sees = sees
		s, err := a.LoginExternal(ctx, g)
		if err != nil {
			t.Fatal(err)
		}
		users, err := a.ExternalUsers("ldap:house")
		if err != nil || len(users) != 1 || !users[0].HasSameAccess(g) || a.AccessScope(s.Principal).IsRestricted() != sees.IsRestricted() || a.AccessScope(s.Principal).Allows("contract", "") != sees.Allows("contract", "") {
			t.Errorf("with %+v: %+v, %v", sees, users, err)
		}
		if users[0].HasSameAccess(ExternalUser{Role: Reviewer, Sees: accessscope.Scope{Types: []string{"invoice"}}}) {
			t.Error("other rights are the same")
		}
	}
	if err := a.SetUserScope(ctx, "carla", contracts); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("an admin limits a guest: %v", err)
	}
	if err := a.Deprovision(ctx, g); err != nil {
		t.Fatal(err)
	}
}

func TestAGroupOfAuditors(t *testing.T) {
	t.Parallel()
	g := Groups{Auditors: "Internal audit", Readers: "*"}
	if role, _ := g.Role([]string{"cn=internal audit,ou=groups"}); role != Auditor || (Groups{Auditors: "x"}).Check() != nil {
		t.Errorf("the role is %q, or auditors alone are refused", role)
	}
}
