package auth

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Link is a single-use invitation link with which a user chooses a password. The admin who passes it on never
// learns the password.
type Link struct {
	User    string    `json:"user"`
	Token   string    `json:"token"`
	Expires time.Time `json:"expires"`
}

// Path returns the path and query of the link, which are valid on every node.
func (l Link) Path() string {
	return "/welcome?" + url.Values{"user": {l.User}, "token": {l.Token}}.Encode()
}

var errLink = &doc.Error{
	Code:    doc.Forbidden,
	Message: "this link is invalid, already used or expired: ask an admin for a new one",
}

// AddUser adds a user without a password. The user cannot sign in until they have chosen a password through an
// invitation link, which NewLink creates. Errors: Invalid, Conflict when the name is taken.
func (a *Auth) AddUser(ctx context.Context, name string, role Role) (User, error) {
	return a.AddLocalUser(ctx, LocalUser{Name: name, Role: role})
}

// NewLink creates the link with which a user chooses a password, and invalidates any earlier link. An existing
// password stays valid until the link is used. Errors: NotFound.
func (a *Auth) NewLink(ctx context.Context, name string) (Link, error) {
	raw, err := a.random(24)
	if err != nil {
		return Link{}, err
	}
	out := Link{Token: base64.RawURLEncoding.EncodeToString(raw), Expires: a.cfg.Clock().UTC().Add(a.cfg.LinkTTL)}
	acc, version, err := a.account(name)
	if err != nil {
		return Link{}, err
	}
	if err := rejectIfExternal(acc, msgExternalPassword); err != nil {
		return Link{}, err
	}
	out.User, acc.Link = acc.Name, &invitation{Hash: digest(out.Token), Expires: out.Expires}
	return out, a.save(ctx, KindUser, acc.Name, acc, version)
}

// CheckLink checks a user's invitation link without using it up, so that a page can check the link before
// prompting for a password. name is the user's name, and token is the secret in the link. It returns nil if the
// link is valid, and Forbidden otherwise.
func (a *Auth) CheckLink(name, token string) error {
	acc, _, err := a.account(name)
	if doc.CodeOf(err) == doc.NotFound {
		return errLink // do not reveal which users exist
	}
	if err != nil {
		return err
	}
	return a.verifyLinkToken(acc, token)
}

// verifyLinkToken returns errLink unless token matches the unexpired invitation link of acc.
func (a *Auth) verifyLinkToken(acc account, token string) error {
	if acc.Link == nil || a.isSuspended(acc.Name) || !acc.Link.Expires.After(a.cfg.Clock()) || subtle.ConstantTimeCompare([]byte(digest(token)), []byte(acc.Link.Hash)) != 1 {
		return errLink
	}
	return nil
}

// SetPasswordByLink sets the password that the user chose. A link works once, but a rejected password does not
// consume it. Errors: Forbidden, Invalid.
func (a *Auth) SetPasswordByLink(ctx context.Context, name, token, password string) error {
	if err := a.CheckLink(name, token); err != nil { // before the costly hash
		return err
	}
	err := a.setPassword(ctx, name, password, func(acc account) error { return a.verifyLinkToken(acc, token) })
	if doc.CodeOf(err) == doc.Conflict {
		return errLink // used concurrently
	}
	return err
}

// OpenSessionAfterPassword signs in a user who has just chosen a password, unless a second factor is required.
// Errors: *MFARequiredError, *EnrolmentRequiredError.
func (a *Auth) OpenSessionAfterPassword(ctx context.Context, name string) (Session, error) {
	acc, _, err := a.account(name)
	if err == nil {
		err = a.requireSecondFactor(ctx, acc)
	}
	if err != nil {
		return Session{}, err
	}
	return a.open(ctx, acc)
}
