package auth

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// This file limits an API key to the present rights of its owner, the user who created it directly or through other keys.

// KindConfirmation holds when an identity provider last confirmed the rights of an external user, by user name.
const KindConfirmation = "external_confirmation"

const (
	// confirmationLifetime is how long the keys of an external user work without a confirmation. It bounds the delay of a
	// removal that Recto cannot see, because the provider is unreachable or does not answer for absent users.
	confirmationLifetime = 24 * time.Hour
	// confirmationResolution limits how often a confirmation is written.
	confirmationResolution = time.Hour
	confirmationTimeout    = 2 * time.Second
)

// applyOwner returns key with its owner, and with what the owner's present rights leave of its role.
func (a *Auth) applyOwner(key Key) Key {
	creator := a.findKeyCreator(key)
	// A device's key that is not marked as a service stays stopped with a creator who was suspended before releaseDeviceKeys
	// could mark it.
	if key.Service || creator == "" || key.Role == Station && !a.isSuspended(creator) {
		return key
	}
	key.Owner = creator
	role, hasRights := limitRole(key.Role, a.presentRole(creator))
	if key.Suspended = !hasRights; hasRights && role != key.Role {
		key.LimitedTo = role
	}
	return key
}

// presentRole returns the role of a user, or "" if the user is suspended, removed, or no longer confirmed.
func (a *Auth) presentRole(name string) Role {
	acc, _, err := a.account(name)
	if err != nil || a.isSuspended(name) {
		return ""
	}
	if acc.From != "" {
		confirmed := a.startedAt // until startConfirmations has run
		if _, _, err := a.load(KindConfirmation, name, &confirmed); err != nil || a.cfg.Clock().Sub(confirmed) > confirmationLifetime {
			return ""
		}
	}
	return acc.Role
}

// limitRole returns the most privileged role that has only permissions of both role and limit, if there is one.
func limitRole(role, limit Role) (Role, bool) {
	if limit == Admin { // who may also create the key of a worker
		return role, true
	}
	for _, r := range Roles {
		if !slices.ContainsFunc(permissions[r], func(p Permission) bool { return !role.may(p) || !limit.may(p) }) {
			return r, true
		}
	}
	return "", false
}

// limitToOwner returns scope, that of the key with the given ID, within the scope of the key's owner. The key still sees
// what it has uploaded since the owner's scope was granted, as the owner does.
func (a *Auth) limitToOwner(scope accessscope.Scope, id string) accessscope.Scope {
	key, _ := a.lookUpKey(id)
	name := a.applyOwner(key).Owner
	if name == "" {
		return scope
	}
	owner := Principal{Kind: ByPassword, ID: name, Role: a.presentRole(name)}
	limit := a.AccessScope(owner)
	if !limit.IsRestricted() {
		return scope
	}
	stored, err := a.loadScope(owner.String())
	if err != nil {
		return accessscope.Nobody
	}
	return scope.Within(limit.WithUploads(string(ByKey)+":"+id, stored.Granted, time.Time{}))
}

// checkServiceKey checks that the principal by may create a key without an owner, and returns its latest expiry. Such a
// key must not let an owner, or the holder of an expiring key, keep rights that they can lose.
func (a *Auth) checkServiceKey(by string, role Role, expires time.Time) (time.Time, error) {
	if role == Admin {
		return expires, doc.Errorf(doc.Invalid, "a service key cannot have the role admin, because it could create users and keys: choose another role")
	}
	id, isKey := strings.CutPrefix(by, string(ByKey)+":")
	if !isKey {
		return expires, nil
	}
	id, _, _ = strings.Cut(id, "/")
	creator, _ := a.lookUpKey(id)
	if a.applyOwner(creator).Owner != "" {
		return expires, doc.Errorf(doc.Forbidden, "a key that has an owner cannot create a service key: sign in, or use the command on a node")
	}
	if limit := creator.ExpiresAt; limit != nil && (expires.IsZero() || expires.After(*limit)) {
		return *limit, nil
	}
	return expires, nil
}

// releaseDeviceKeys marks the keys of the devices that a user has created as service keys, before that user is suspended.
func (a *Auth) releaseDeviceKeys(ctx context.Context, name string) error {
	for id := range a.store.List(KindKey) {
		var key storedKey
		version, found, _ := a.load(KindKey, id, &key) // an unreadable key does not work
		if !found || key.Role != Station || key.Service || a.findKeyCreator(key.Key) != name {
			continue
		}
		key.Service = true
		if err := a.save(ctx, KindKey, id, key, version); err != nil {
			return err
		}
	}
	return nil
}

// confirmUser records that the identity provider has just confirmed the rights of an external user.
func (a *Auth) confirmUser(ctx context.Context, name string) error {
	var last time.Time
	version, _, _ := a.load(KindConfirmation, name, &last) // an unreadable value is replaced
	now := a.cfg.Clock().UTC()
	if now.Sub(last) < confirmationResolution {
		return nil
	}
	if err := a.save(ctx, KindConfirmation, name, now, version); doc.CodeOf(err) != doc.Conflict {
		return err
	}
	return nil // another node has just confirmed the user
}

// confirmAtSignIn is like confirmUser, but lets a user sign in without a quorum. The keys then await the next confirmation.
func (a *Auth) confirmAtSignIn(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(ctx, confirmationTimeout)
	defer cancel()
	_ = a.confirmUser(ctx, name)
}

// startConfirmations starts the confirmationLifetime of each external user who has never been confirmed.
func (a *Auth) startConfirmations(ctx context.Context) (err error) {
	for name, raw := range a.store.List(KindUser) {
		var u User
		if _, _, found := a.store.Get(KindConfirmation, name); !found && json.Unmarshal(raw, &u) == nil && u.From != "" {
			err = errors.Join(err, a.confirmUser(ctx, name))
		}
	}
	return err
}
