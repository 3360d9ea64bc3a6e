package auth

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// KindSuspension is the store kind that holds the time of each suspension, keyed by user name. It is separate from the
// account, because an external user's account is removed and created again when the user's groups change.
const KindSuspension = "suspension"

var errSuspended = &doc.Error{Code: doc.Forbidden, Detail: "suspended", Message: "this account is suspended: ask an admin to reinstate it"}

// IsSuspended reports whether the named user is suspended.
func (a *Auth) IsSuspended(name string) bool { return a.isSuspended(cleanName(name)) }

func (a *Auth) isSuspended(name string) bool {
	_, _, suspended := a.store.Get(KindSuspension, name)
	return suspended
}

func (u User) isActiveLocalAdmin() bool { return u.Role == Admin && u.From == "" && !u.Suspended }

// SuspendUser blocks a user's sign-in, sessions and the API keys that the user owns. Errors: NotFound, Conflict for the last admin.
func (a *Auth) SuspendUser(ctx context.Context, name string) error {
	a.admins.Lock()
	defer a.admins.Unlock()
	name = cleanName(name)
	acc, _, err := a.account(name)
	if _, _, reserved := a.store.Get(KindOwner, name); reserved && doc.CodeOf(err) == doc.NotFound {
		err = nil // an external user who was signed out
	}
	if err != nil || a.isSuspended(name) {
		return err
	}
	if err := a.checkAnotherAdmin(acc.User); err != nil {
		return err
	}
	if err := a.releaseDeviceKeys(ctx, name); err != nil {
		return err
	}
	if err := a.save(ctx, KindSuspension, name, a.cfg.Clock().UTC(), 0); err != nil {
		return err
	}
	if err := a.checkAnotherAdmin(acc.User); err != nil { // another node has suspended the other admin meanwhile
		return errors.Join(err, a.store.Delete(ctx, KindSuspension, name))
	}
	return nil
}

// checkAnotherAdmin returns Conflict if user is an admin, and no other local admin can sign in. An admin who is merely
// invited can replace only another invited admin.
func (a *Auth) checkAnotherAdmin(user User) error {
	if user.Role != Admin {
		return nil
	}
	canReplace := func(u User) bool {
		return u.isActiveLocalAdmin() && (!u.Invited || user.Invited) && u.Name != user.Name
	}
	users, err := a.ListUsers()
	if err != nil || slices.ContainsFunc(users, canReplace) {
		return err
	}
	return doc.Errorf(doc.Conflict, "%s is the only admin who can sign in: add another admin, and let them choose a password first", user.Name)
}

// ReinstateUser ends a suspension. The user's API keys work again, but earlier sessions do not. Errors: NotFound.
func (a *Auth) ReinstateUser(ctx context.Context, name string) error {
	if name = cleanName(name); !a.isSuspended(name) {
		_, _, err := a.account(name)
		return err
	}
	if err := a.SignOutEverywhere(ctx, name); err != nil && doc.CodeOf(err) != doc.NotFound {
		return err
	}
	return a.store.Delete(ctx, KindSuspension, name)
}

// deleteSuspension deletes the suspension of a removed user, and first the user's keys, which would otherwise work again.
func (a *Auth) deleteSuspension(ctx context.Context, name string) error {
	if !a.isSuspended(name) {
		return nil
	}
	if err := a.deleteKeysOf(ctx, name); err != nil {
		return err
	}
	return a.store.Delete(ctx, KindSuspension, name)
}

// KeysOf returns the API keys that the named user owns.
func (a *Auth) KeysOf(name string) ([]Key, error) {
	keys, err := a.ListKeys()
	return slices.DeleteFunc(keys, func(key Key) bool { return key.Owner != cleanName(name) }), err
}

// deleteKeysOf revokes the API keys of the named user.
func (a *Auth) deleteKeysOf(ctx context.Context, name string) error {
	keys, err := a.KeysOf(name)
	for _, key := range keys {
		err = errors.Join(err, a.DeleteKey(ctx, key.ID))
	}
	return err
}

// findKeyCreator returns the user who created key, directly or through other keys. It returns "" for a key that goes
// back to a node's command line.
func (a *Auth) findKeyCreator(key Key) string {
	for {
		kind, creator, _ := strings.Cut(key.CreatedBy, ":")
		if Kind(kind) == ByPassword {
			return creator
		}
		id, _, _ := strings.Cut(creator, "/")
		var found bool
		if key, found = a.lookUpKey(id); !found {
			return ""
		}
	}
}

// lookUpKey returns a stored API key, even after its deletion.
func (a *Auth) lookUpKey(id string) (key Key, found bool) {
	for _, kind := range []string{KindKey, KindFormerKey} {
		if _, found, _ := a.load(kind, id, &key); found {
			return key, true
		}
	}
	return Key{}, false
}
