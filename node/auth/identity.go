package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Kinds in the control state that tie external users to accounts. They are
// separate from the account, which is removed when the user loses access.
const (
	// KindIdentity maps an identity to its user name. Entries are never deleted:
	// records name approvers by user name, so one person must never get a second.
	KindIdentity = "external_identity"
	// KindOwner maps a user name to the external user for whom it is reserved.
	KindOwner = "external_owner"
)

// owner identifies the external (LDAP or single sign-on) user for whom a user name is reserved.
type owner struct {
	Identity string `json:"identity,omitempty"` // digest of the user's issuer and subject; empty until the provider has reported a subject
	// From is the identity provider as kind:name, such as ldap:house.
	From  string `json:"from"`
	Login string `json:"login,omitempty"` // current name at the provider
	// Since is when the name was reserved. It is zero if that is unknown.
	Since time.Time `json:"since,omitzero"`
}

// identity returns a digest of issuer and subject, or "" if there is no subject.
func (g ExternalUser) identity() string {
	if g.Subject == "" {
		return ""
	}
	return digest(g.Issuer + "\x00" + g.Subject)
}

// allows reports whether the external user ext is the owner o of a reserved user name, and so may sign in under
// that name. Normally their identities (issuer and subject) must be equal. If o has no identity yet,
// any user of the same identity provider matches.
func (o owner) allows(ext ExternalUser) bool {
	if o.Identity != "" {
		return o.Identity == ext.identity()
	}
	return o.From == ext.From
}

// ownerOf looks up which external (LDAP or single sign-on) user a user name is reserved for. version is the
// version of the stored reservation, for a later conditional update. found is false if the name is free. If the
// name belongs to a local user, found is true and o matches no external user.
func (a *Auth) ownerOf(name string) (o owner, version uint64, found bool, err error) {
	if version, found, err = a.load(KindOwner, name, &o); err != nil {
		return o, 0, false, err
	}
	acc, _, err := a.account(name)
	switch {
	case doc.CodeOf(err) == doc.NotFound:
		return o, version, found, nil
	case err == nil && acc.From == "":
		o = owner{}
	}
	return o, version, true, err
}

// nameFor returns the Recto user name for an external (LDAP or single sign-on) user. The name is fixed at the
// first sign-in, even if the identity provider renames the user later. known is true if the name was already
// stored for this user, and false if it was only just derived.
func (a *Auth) nameFor(ext ExternalUser) (name string, known bool, err error) {
	if _, known, err = a.load(KindIdentity, ext.identity(), &name); known || err != nil {
		return name, known, err
	}
	if ext.OtherName != "" {
		name = cleanName(ext.OtherName)
		if o, _, found, err := a.ownerOf(name); err != nil || found && o.Identity == "" && o.allows(ext) {
			return name, false, err
		}
	}
	if name = cleanName(ext.Name); ext.Subject != "" && checkName(name) != nil {
		name = substituteName(name, ext.identity())
	}
	return name, false, checkName(name)
}

// substituteName turns an external user's name that Recto does not allow into a valid, unique user name. External
// users cannot choose another name themselves. It replaces the forbidden characters with hyphens and appends the
// first six characters of identity, the digest that identifies the user.
func substituteName(name, identity string) string {
	const suffixLength = 6
	valid := []rune(strings.TrimLeft(notInName.ReplaceAllString(name, "-"), "._@+'-"))
	name = string(valid[:min(len(valid), maxNameLength-suffixLength-1)]) + "-" + identity[:suffixLength]
	if checkName(name) != nil {
		return "user-" + identity[:suffixLength]
	}
	return name
}

// errNameTaken is the cause of a Conflict that retrying does not resolve.
var errNameTaken = errors.New("user name is taken")

// reserveName returns the user name of an external user and reserves the name
// for that user. It returns Conflict if the name belongs to somebody else.
func (a *Auth) reserveName(ctx context.Context, ext ExternalUser) (string, error) {
	for {
		name, known, err := a.nameFor(ext)
		if err == nil {
			err = a.reserve(ctx, name, known, ext)
		}
		if doc.CodeOf(err) != doc.Conflict || errors.Is(err, errNameTaken) || ctx.Err() != nil {
			return name, err
		}
	}
}

// reserve records that the user name belongs to the external user ext. known is true if ext's identity is already
// mapped to name. It returns Conflict if the name belongs to another account.
func (a *Auth) reserve(ctx context.Context, name string, known bool, ext ExternalUser) error {
	old, version, found, err := a.ownerOf(name)
	if err != nil {
		return err
	}
	if found && !old.allows(ext) {
		message := fmt.Sprintf("the user name %q belongs to another account: an admin has to remove that account first, with recto users rm", name)
		return &doc.Error{Code: doc.Conflict, Detail: "name_taken", Message: message, Err: errNameTaken}
	}
	next := owner{Identity: ext.identity(), From: ext.From, Login: ext.Name, Since: old.Since}
	if !found {
		next.Since = a.cfg.Clock().UTC()
	}
	if !known && next.Identity != "" {
		if err := a.save(ctx, KindIdentity, next.Identity, name, 0); err != nil {
			return err
		}
	}
	if next == old {
		return nil
	}
	if err := a.save(ctx, KindOwner, name, next, version); err != nil || found {
		return err
	}
	return errors.Join(a.deleteIfExists(ctx, KindPasskey, name), a.deleteIfExists(ctx, KindView, name)) // left by an earlier user of this name
}

// ExternalLogin returns the login name that an external user has at the identity provider, as last reported. name
// is the user's name in Recto, which may differ. identified is true if the account is tied to the provider's
// permanent ID for the user (issuer and subject).
func (a *Auth) ExternalLogin(name string) (login string, identified bool) {
	o, _, _, err := a.ownerOf(name)
	return cmp.Or(o.Login, name), err == nil && o.Identity != ""
}

// Reconfirm checks a stored account against the identity provider's current data. u is the stored account, and ext
// is the user as the provider reports them now. It reports whether ext still owns the account and still has the
// same role and access scope. If the name is reserved without the provider's permanent user ID,
// Reconfirm also stores that ID.
func (a *Auth) Reconfirm(ctx context.Context, u User, ext ExternalUser) (bool, error) {
	ext.From, ext.OtherName = u.From, u.Name
	name, known, err := a.nameFor(ext)
	if doc.CodeOf(err) == doc.Invalid || err == nil && name != u.Name {
		return false, nil
	}
	if err == nil {
		err = a.reserve(ctx, name, known, ext)
	}
	if errors.Is(err, errNameTaken) {
		return false, nil
	}
	ext.Sees = a.withPresentNames(ext.Sees) // as in u
	isSame := u.HasSameAccess(ext)
	if isSame && err == nil {
		err = a.confirmUser(ctx, name)
	}
	return isSame, err
}

// AccountOf returns the account (a user or an API key) that an entry of the cluster's shared key-value state
// belongs to. Both the entry and the account are identified by a kind and a key. For example, a user's passkey
// entry yields KindUser and the user's name. For an entry that is not attached to an account, kind and key are
// returned unchanged.
func AccountOf(kind, key string) (accountKind, accountKey string) {
	switch kind {
	case KindSecond, KindPasskey, KindOwner, KindSuspension:
		return KindUser, key
	case KindSight:
		if name, ok := strings.CutPrefix(key, string(ByPassword)+":"); ok {
			return KindUser, name
		}
		if id, ok := strings.CutPrefix(key, string(ByKey)+":"); ok {
			return KindKey, id
		}
	}
	return kind, key
}
