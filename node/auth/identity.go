package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Kinds in the control state that tie external users to accounts. They are
// separate from the account, which is removed when the user loses access and
// which a node of an earlier release rewrites without unknown fields.
const (
	// KindIdentity maps an identity to its user name. Entries are never deleted:
	// records name approvers by user name, so one person must never get a second.
	KindIdentity = "external_identity"
	// KindOwner maps a user name to the external user for whom it is reserved.
	KindOwner = "external_owner"
)

// owner identifies the external (LDAP or single sign-on) user for whom a user name is reserved.
type owner struct {
	Identity string `json:"identity,omitempty"` // empty until the provider has reported a subject
	From     string `json:"from"`
	Login    string `json:"login,omitempty"` // current name at the provider
}

// identity returns a digest of issuer and subject, or "" if there is no subject.
func (g ExternalUser) identity() string {
	if g.Subject == "" {
		return ""
	}
	return digest(g.Issuer + "\x00" + g.Subject)
}

// allows reports whether the external user ext may use the user name that is reserved for o. A reservation without
// an identity, as earlier releases stored it, allows any user of the same identity provider.
func (o owner) allows(ext ExternalUser) bool {
	if o.Identity != "" {
		return o.Identity == ext.identity()
	}
	return o.From == ext.From
}

// ownerOf returns the user for whom a user name is reserved, and the version of the reservation's store entry.
// found is false if the name is free. For a local user's name, the owner matches no external user.
func (a *Auth) ownerOf(name string) (o owner, version uint64, found bool, err error) {
	if version, found, err = a.load(KindOwner, name, &o); err != nil {
		return o, 0, false, err
	}
	acc, _, err := a.account(name)
	switch {
	case doc.CodeOf(err) == doc.NotFound:
		return o, version, found, nil
	case err == nil && (!found || acc.From == ""):
		o = owner{From: acc.From}
	}
	return o, version, true, err
}

// nameFor returns the user name of an external user, which is fixed at the first sign-in even if the provider
// renames the user later. known reports whether the user's identity is already mapped to that name.
func (a *Auth) nameFor(ext ExternalUser) (name string, known bool, err error) {
	if _, known, err = a.load(KindIdentity, ext.identity(), &name); known || err != nil {
		return name, known, err
	}
	if ext.LegacyName != "" {
		name = cleanName(ext.LegacyName)
		if o, _, found, err := a.ownerOf(name); err != nil || found && o.Identity == "" && o.allows(ext) {
			return name, false, err
		}
	}
	if name = cleanName(ext.Name); ext.Subject != "" && checkName(name) != nil {
		name = substituteName(name, ext.identity())
	}
	return name, false, checkName(name)
}

// substituteName derives a valid, unique user name from one that is not valid,
// since external users cannot choose their names.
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
		message := fmt.Sprintf("the user name %q belongs to another account: an admin has to remove that account first, with recto users delete", name)
		return &doc.Error{Code: doc.Conflict, Detail: "name_taken", Message: message, Err: errNameTaken}
	}
	next := owner{Identity: ext.identity(), From: ext.From, Login: ext.Name}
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

// ExternalLogin returns the name under which the provider last reported a user,
// and whether the account is tied to an issuer and subject.
func (a *Auth) ExternalLogin(name string) (login string, identified bool) {
	o, _, _, err := a.ownerOf(name)
	return cmp.Or(o.Login, name), err == nil && o.Identity != ""
}

// Reconfirm reports whether ext, the user as the identity provider reports them now, still owns the account u and
// has the same role and access scope. If an earlier release created the account, Reconfirm also binds it to ext's
// identity.
func (a *Auth) Reconfirm(ctx context.Context, u User, ext ExternalUser) (bool, error) {
	ext.From, ext.LegacyName = u.From, u.Name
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
	return u.HasSameAccess(ext), err
}

// AccountOf maps an entry of the shared state to the user or API key that it belongs to: for example, a passkey
// entry maps to (KindUser, name). The kind and key of any other entry are returned unchanged.
func AccountOf(kind, key string) (accountKind, accountKey string) {
	switch kind {
	case KindSecond, KindPasskey, KindOwner:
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
