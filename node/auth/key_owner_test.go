package auth

import (
	"errors"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func createKeyAs(t *testing.T, a *Auth, creator string, role Role) (Key, string) {
	t.Helper()
	key, secret, err := a.CreateKey(t.Context(), creator, "erp", role, time.Time{})
	requireOK(t, err)
	return key, secret
}

func TestKeyHasAtMostItsOwnersRole(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	mustUser(t, a, "root", Admin)
	mustUser(t, a, "anna", Admin)
	parent, _ := createKeyAs(t, a, "user:anna", Admin)
	for _, c := range []struct{ key, owner, want Role }{
		{Admin, Admin, Admin}, {Worker, Admin, Worker}, {Admin, Reviewer, Reviewer}, {Reader, Operator, Reader}, {Operator, Auditor, Reader},
		{Integration, Reader, Reader}, {Reviewer, Station, Station}, {Reader, Station, ""}, {Worker, Operator, ""}, {Station, Reader, Station},
	} {
		_, secret := createKeyAs(t, a, "key:"+parent.ID, c.key)
		requireOK(t, a.SetRole(t.Context(), "anna", c.owner))
		if p, _ := a.CheckKey(secret); p.Role != c.want {
			t.Errorf("a key with the role %s of a user with the role %s acts as %q, want %q", c.key, c.owner, p.Role, c.want)
		}
	}
	_, _, err := a.CreateKey(t.Context(), "user:root", "erp", "", time.Time{})
	wantCode(t, "no role", err, doc.Invalid)
}

func TestKeyHasAtMostItsOwnersScope(t *testing.T) {
	t.Parallel()
	a, _, clock := setup(t)
	ctx, before := t.Context(), clock.Now()
	mustUser(t, a, "anna", Operator)
	open, openSecret := createKeyAs(t, a, "user:anna", Admin)
	limited, limitedSecret := createKeyAs(t, a, "user:anna", Reader)
	clock.Add(time.Hour)
	requireOK(t, errors.Join(
		a.SetKeyScope(ctx, limited.ID, accessscope.Scope{Types: []string{"contract", "invoice"}, Sources: []string{"bucket:a", "bucket:b"}}),
		a.SetUserScope(ctx, "anna", accessscope.Scope{Types: []string{"contract", "letter"}, Sources: []string{"bucket:b", "bucket:c"}})))
	for _, c := range []struct {
		docType, sender string
		received        time.Time
		open, limited   bool
	}{
		{"contract", "", before, true, true}, {"letter", "", before, true, false}, {"invoice", "", before, false, false},
		{"", "bucket:a", before, false, false}, {"", "bucket:b", before, true, true}, {"", "bucket:c", before, true, false},
		{"invoice", "key:" + open.ID, before, false, false}, {"", "key:" + open.ID, clock.Now(), true, false},
		{"", "key:" + limited.ID, before, false, false}, {"", "key:" + limited.ID + "/ben", clock.Now(), false, true},
	} {
		for secret, want := range map[string]bool{openSecret: c.open, limitedSecret: c.limited} {
			p, err := a.CheckKey(secret)
			if got := a.AccessScope(p).At(c.received).Allows(c.docType, c.sender); err != nil || got != want {
				t.Errorf("%+v: the key with the role %s sees the document: %t, %v", c, p.Role, got, err)
			}
		}
	}
}

func TestKeyOfAnExternalUserNeedsConfirmation(t *testing.T) {
	t.Parallel()
	a, _, clock := setup(t)
	ctx, dora := t.Context(), externalUser("dora", "1")
	wantSignInAs(t, a, dora, "dora")
	_, secret := createKeyAs(t, a, "user:dora", Reader)
	clock.Add(confirmationLifetime + time.Second)
	wantUsable(t, a, false, secret)
	_, err := a.Reconfirm(ctx, User{Name: "dora", Role: dora.Role, From: dora.From}, dora)
	requireOK(t, err)
	wantUsable(t, a, true, secret)
	requireOK(t, a.Deprovision(ctx, dora))
	wantUsable(t, a, false, secret)
	wantSignInAs(t, a, dora, "dora")
	wantUsable(t, a, true, secret)

	// Without a stored confirmation, the time counts from the first start, and a restart does not extend it.
	requireOK(t, a.store.Delete(ctx, KindConfirmation, "dora"))
	a = New(a.cfg, a.store)
	wantUsable(t, a, true, secret)
	requireOK(t, a.FlushLastUsed(ctx))
	clock.Add(confirmationLifetime + time.Second)
	wantUsable(t, New(a.cfg, a.store), false, secret)
}

func TestServiceKeyEscapesNoLimit(t *testing.T) {
	t.Parallel()
	a, _, clock := setup(t)
	ctx, expiry := t.Context(), clock.Now().Add(time.Hour)
	mustUser(t, a, "root", Admin)
	mustUser(t, a, "anna", Admin)
	_, _, err := a.CreateServiceKey(ctx, "user:anna", "erp", Admin, time.Time{})
	wantCode(t, "an admin", err, doc.Invalid)
	owned, _ := createKeyAs(t, a, "user:anna", Admin)
	_, _, err = a.CreateServiceKey(ctx, "key:"+owned.ID+"/anna", "erp", Reader, time.Time{})
	wantCode(t, "through an owned key", err, doc.Forbidden)
	expiring, _, err := a.CreateKey(ctx, CreatedByNode, "deploy", Admin, expiry)
	requireOK(t, err)
	if key, _, err := a.CreateServiceKey(ctx, "key:"+expiring.ID, "erp", Reader, time.Time{}); err != nil || key.ExpiresAt == nil || !key.ExpiresAt.Equal(expiry) {
		t.Errorf("through an expiring key: %+v, %v", key, err)
	}
	_, service, err := a.CreateServiceKey(ctx, "user:anna", "erp", Reader, time.Time{})
	_, copier := createKeyAs(t, a, "user:anna", Station)
	requireOK(t, errors.Join(err, a.SuspendUser(ctx, "anna")))
	wantUsable(t, a, true, service, copier)
	requireOK(t, a.DeleteUser(ctx, "anna"))
	wantUsable(t, a, true, service, copier)
}

// A device's key that was stored without the mark of a service keeps its state.
func TestUnmarkedDeviceKey(t *testing.T) {
	t.Parallel()
	a, store, _ := setup(t)
	ctx, secrets := t.Context(), map[string]string{}
	for _, name := range []string{"anna", "ben"} {
		mustUser(t, a, name, Reader)
		_, secret, err := a.createKey(ctx, "user:"+name, "copier", Station, time.Time{}, false)
		requireOK(t, err)
		secrets[name] = secret
	}
	store.Seed(KindSuspension, "ben", []byte(`"2026-11-01T08:00:00Z"`))
	wantUsable(t, a, true, secrets["anna"])
	wantUsable(t, a, false, secrets["ben"])
	requireOK(t, errors.Join(a.SuspendUser(ctx, "anna"), a.SuspendUser(ctx, "ben"), a.DeleteUser(ctx, "ben")))
	wantUsable(t, a, true, secrets["anna"])
	wantUsable(t, a, false, secrets["ben"])
}

func TestRefusedUserChangesNoScope(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	mustUser(t, a, "anna", Reader)
	contracts := accessscope.Scope{Types: []string{"contract"}}
	_, err := a.AddLocalUser(t.Context(), LocalUser{Name: "anna", Role: Reader, Sees: contracts})
	wantCode(t, "a taken name", err, doc.Conflict)
	_, err = a.AddLocalUser(t.Context(), LocalUser{Name: "ben", Role: Admin, Sees: contracts})
	wantCode(t, "an admin", err, doc.Invalid)
	if scopes := a.StoredScopes(); len(scopes) > 0 || a.UserName("ben") != "" {
		t.Errorf("scopes: %v", scopes)
	}
}

func TestCutScheme(t *testing.T) {
	t.Parallel()
	for header, want := range map[string]string{"Bearer rk_1": "rk_1", "bearer rk_1": "rk_1", "BEARER  rk_1": "rk_1", "Bearerrk_1": "", "Basic rk_1": ""} {
		if got, ok := CutScheme(header, "Bearer"); got != want || ok != (want != "") {
			t.Errorf("%q: got %q, %t", header, got, ok)
		}
	}
}
