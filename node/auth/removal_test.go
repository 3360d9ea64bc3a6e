package auth

import (
	"errors"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func TestNewUserDoesNotInheritUploads(t *testing.T) {
	t.Parallel()
	a, _, clock := setup(t)
	ctx, contracts := t.Context(), accessscope.Scope{Types: []string{"contract"}}
	sees := func(s Session, received time.Time) bool {
		return a.AccessScope(s.Principal).At(received).Allows("invoice", "user:carla")
	}
	mustUser(t, a, "carla", Reviewer)
	first := clock.Now()
	requireOK(t, a.DeleteUser(ctx, "carla"))
	clock.Add(time.Hour)
	mustUser(t, a, "carla", Reviewer)
	requireOK(t, a.SetUserScope(ctx, "carla", contracts))
	second := clock.Now()
	if s := mustLogin(t, a, "carla"); sees(s, first) || !sees(s, second) {
		t.Errorf("a local user sees earlier uploads: %v, and her own: %v", sees(s, first), sees(s, second))
	}

	requireOK(t, a.DeleteUser(ctx, "carla"))
	clock.Add(time.Hour)
	external, third := externalUser("carla", "1"), clock.Now()
	external.Sees = accessscope.Nobody
	wantSignInAs(t, a, external, "carla")
	requireOK(t, a.Deprovision(ctx, external))
	clock.Add(time.Hour)
	if s := wantSignInAs(t, a, external, "carla"); sees(s, second) || !sees(s, third) {
		t.Errorf("an external user sees earlier uploads: %v, and her own: %v", sees(s, second), sees(s, third))
	}
}

func TestScopeMeansOneUserOfAName(t *testing.T) {
	t.Parallel()
	a, _, clock := setup(t)
	ctx, carla := t.Context(), accessscope.Scope{Sources: []string{"user:carla"}}
	var viewers []Principal
	var uploads []time.Time
	grant := func() {
		key, _ := createKeyBy(t, a, "user:anna")
		requireOK(t, a.SetKeyScope(ctx, key.ID, carla))
		viewers = append(viewers, Principal{Kind: ByKey, ID: key.ID, Role: Reader})
		clock.Add(time.Hour)
	}
	upload := func() {
		clock.Add(time.Hour)
		uploads = append(uploads, clock.Now())
	}
	grant() // before there is a Carla
	mustUser(t, a, "carla", Reviewer)
	upload()
	grant()
	requireOK(t, a.DeleteUser(ctx, "carla"))
	grant() // after she has left
	external := externalUser("carla", "1")
	wantSignInAs(t, a, external, "carla")
	upload()
	providerSaved := clock.Now()
	requireOK(t, a.Deprovision(ctx, external))
	grant()
	requireOK(t, a.DeleteUser(ctx, "carla"))
	mustUser(t, a, "carla", Reviewer)
	upload()
	grant()

	a.cfg.ProviderSaved = func(string) time.Time { return providerSaved }
	member := externalUser("dora", "2")
	member.Sees = carla
	viewers = append(viewers, wantSignInAs(t, a, member, "dora").Principal)
	wantSeen := func(viewer, meant int) {
		t.Helper()
		for i, received := range uploads {
			if sees := a.AccessScope(viewers[viewer]).At(received).Allows("invoice", "user:carla"); sees != (i == meant) {
				t.Errorf("scope %d means Carla %d, and shows the upload of Carla %d: %t", viewer, meant, i, sees)
			}
		}
	}
	for viewer, meant := range []int{0, 0, 0, 1, 2, 1} {
		wantSeen(viewer, meant)
	}
	requireOK(t, a.SetKeyScope(ctx, viewers[0].ID, carla))
	wantSeen(0, 2)

	file := doc.Record{Arrival: doc.Arrival{ID: "file", Sender: "user:carla", ReceivedAt: uploads[0]}}
	part := doc.Record{Arrival: doc.Arrival{Parent: "file", Sender: "user:carla", ReceivedAt: uploads[2]}}
	lookup := func(doc.ID) (doc.Record, bool) { return file, true }
	if a.AccessScope(viewers[0]).AllowsRecord(part, lookup) || !a.AccessScope(viewers[1]).AllowsRecord(part, lookup) {
		t.Error("a part that was split off later must belong to the Carla who uploaded the file")
	}
}

func TestInvitedAdminReplacesNoAdmin(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	ctx := t.Context()
	mustUser(t, a, "anna", Admin)
	_, err := a.AddUser(ctx, "ben", Admin)
	requireOK(t, err)
	wantCode(t, "demote", a.SetRole(ctx, "anna", Reader), doc.Conflict)
	wantCode(t, "delete", a.DeleteUser(ctx, "anna"), doc.Conflict)
	requireOK(t, a.SetPassword(ctx, "ben", goodPassword))
	requireOK(t, a.SetRole(ctx, "anna", Reader))
}

func TestRemovingAUserRevokesTheirKeys(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	ctx, external := t.Context(), externalUser("dora", "1")
	mustUser(t, a, "ben", Reviewer)
	mustUser(t, a, "carla", Reviewer)
	wantSignInAs(t, a, external, "dora")
	_, other := createKeyAs(t, a, "user:ben", Reader)
	parent, direct := createKeyAs(t, a, "user:carla", Reader)
	_, derived := createKeyAs(t, a, "key:"+parent.ID, Reader)
	_, signedOut := createKeyAs(t, a, "user:dora", Reader)
	requireOK(t, errors.Join(a.DeleteUser(ctx, "carla"), a.Deprovision(ctx, external), a.DeleteUser(ctx, "dora")))
	wantUsable(t, a, false, direct, derived, signedOut)
	wantUsable(t, a, true, other)
}
