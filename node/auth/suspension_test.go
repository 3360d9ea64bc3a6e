package auth

import (
	"context"
	"errors"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestSuspensionBlocksSignIn(t *testing.T) {
	t.Parallel()
	a, store, _ := setup(t)
	a.SetSecretStore(store)
	ctx := t.Context()
	mustUser(t, a, "anna", Reviewer)
	session := mustLogin(t, a, "anna")
	link, err := a.NewLink(ctx, "anna")
	requireOK(t, err)
	requireOK(t, a.SetMFAPolicy(ctx, MFAForAll))
	var enrolment *EnrolmentRequiredError
	if _, err = a.Login(ctx, "anna", goodPassword, officeAddress); !errors.As(err, &enrolment) {
		t.Fatal(err)
	}

	requireOK(t, a.SuspendUser(ctx, "Anna"))
	wantOpen(t, a, false, session)
	_, err = a.Login(ctx, "anna", goodPassword, officeAddress)
	wantCode(t, "password", err, doc.Forbidden)
	_, err = a.Login(ctx, "anna", "wrong", officeAddress)
	wantCode(t, "a wrong password reveals nothing", err, doc.Unauthorized)
	_, err = a.OpenSession(ctx, "anna")
	wantCode(t, "passkey", err, doc.Forbidden)
	err = a.SetPasswordByLink(ctx, "anna", link.Token, "another long password")
	wantCode(t, "link", err, doc.Forbidden)
	_, err = a.Enrol(ctx, enrolment.Token, enrolment.Key, "000000", officeAddress)
	wantCode(t, "second step", err, doc.Unauthorized)

	requireOK(t, errors.Join(a.ReinstateUser(ctx, "anna"), a.SetMFAPolicy(ctx, MFAOptional)))
	wantOpen(t, a, false, session)
	wantOpen(t, a, true, mustLogin(t, a, "anna"))
	wantCode(t, "unknown user", a.SuspendUser(ctx, "nobody"), doc.NotFound)
}

func TestSuspensionOutlastsExternalAccount(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	ctx := t.Context()
	ext := ExternalUser{Name: "eva", Role: Reader, From: "ldap:office", Issuer: "office", Subject: "1"}
	a.AddAuthenticator(ExternalAuthenticator{Password: func(context.Context, string, string) (ExternalUser, error) { return ext, nil }})
	mustLogin(t, a, "eva")
	requireOK(t, errors.Join(a.SuspendUser(ctx, "eva"), a.Deprovision(ctx, ext)))
	ext.Name = "eva.renamed"
	_, err := a.LoginExternal(ctx, ext)
	wantCode(t, "single sign-on", err, doc.Forbidden)
	_, err = a.Login(ctx, ext.Name, goodPassword, officeAddress)
	wantCode(t, "directory", err, doc.Forbidden)
	requireOK(t, a.ReinstateUser(ctx, "eva"))
	mustLogin(t, a, ext.Name)
}

func TestSuspensionStopsKeys(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	ctx := t.Context()
	mustUser(t, a, "anna", Operator)
	mustUser(t, a, "ben", Operator)
	_, other := createKeyAs(t, a, "user:ben", Reader)
	_, direct := createKeyAs(t, a, "user:anna", Reader)
	parent, _ := createKeyAs(t, a, "user:anna", Reader)
	_, derived := createKeyAs(t, a, "key:"+parent.ID+"/ben", Reader)
	key, _ := createKeyBy(t, a, "user:anna")
	_, _, err := a.IssueStationLogin(ctx, key.ID, []string{"127.0.0.7"})
	requireOK(t, errors.Join(err, a.DeleteKey(ctx, parent.ID), a.SuspendUser(ctx, "anna")))
	wantUsable(t, a, false, direct, derived)
	if _, ok := a.StationByIP("127.0.0.7"); !ok {
		t.Error("the copier, which has no owner, can no longer upload by its address")
	}
	requireOK(t, a.ReinstateUser(ctx, "anna"))
	wantUsable(t, a, true, direct, derived)

	requireOK(t, errors.Join(a.SuspendUser(ctx, "anna"), a.DeleteUser(ctx, "anna")))
	mustUser(t, a, "anna", Reader)
	mustLogin(t, a, "anna")
	wantUsable(t, a, false, direct, derived)
	wantUsable(t, a, true, other)
}

func TestSuspensionLeavesAnAdmin(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	ctx := t.Context()
	mustUser(t, a, "anna", Admin)
	mustUser(t, a, "ben", Admin)
	requireOK(t, a.SuspendUser(ctx, "ben"))
	wantCode(t, "demote", a.SetRole(ctx, "anna", Reader), doc.Conflict)
	wantCode(t, "delete", a.DeleteUser(ctx, "anna"), doc.Conflict)
	_, err := a.AddUser(ctx, "invited", Admin)
	requireOK(t, err)
	wantCode(t, "suspend", a.SuspendUser(ctx, "anna"), doc.Conflict)
	mustLogin(t, a, "anna")
}
