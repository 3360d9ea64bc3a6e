package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// User is a person who can sign in, without the secret.
type User struct {
	Name      string    `json:"name"`
	Role      Role      `json:"role"`
	CreatedAt time.Time `json:"created_at"`
	ChangedAt time.Time `json:"changed_at"` // of role or password
	// Invited says that the user has not chosen a password yet.
	Invited bool       `json:"invited,omitempty"`
	SeenAt  *time.Time `json:"seen_at,omitempty"` // last, to some minutes; nil: never
	From    string     `json:"from,omitempty"`    // the system through which they sign in: ldap:house; empty: by a password of this site
	// DisplayName is shown in place of Name, except in the audit log. It may be empty.
	DisplayName string `json:"display_name,omitempty"`
	// Sees is which documents the user sees; nil: all.
	Sees *accessscope.Scope `json:"sees,omitempty"`
	// Suspended is set only in listings: see KindSuspension.
	Suspended bool `json:"suspended,omitempty"`
}

// account is a user as stored.
type account struct {
	User
	Hash  string `json:"hash"`  // PHC string
	Epoch uint64 `json:"epoch"` // sessions of an earlier epoch have ended

	Link     *invitation `json:"link,omitempty"`     // to choose a password
	Language string      `json:"language,omitempty"` // of the pages; empty: as the browser says
}

// maxNameLength is the longest user name, in characters.
const maxNameLength = 63

var (
	userForm  = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[\pL\p{Nd}][\pL\pM\p{Nd}._@+'-]{0,62}$`) }) // slow to compile
	notInName = regexp.MustCompile(`[^\pL\pM\p{Nd}._@+'-]+`)
)

// cleanName is the form under which a user is stored: e-mail addresses and
// names are compared without regard to case.
func cleanName(name string) string { return norm.NFC.String(strings.ToLower(strings.TrimSpace(name))) }

func checkName(name string) error {
	if !userForm().MatchString(name) {
		return doc.Errorf(doc.Invalid, "user name %q: use 1 to 63 letters, digits and . _ @ + -", name)
	}
	return nil
}

// ListUsers gives all users by name.
func (a *Auth) ListUsers() ([]User, error) {
	out := []User{}
	for name := range a.store.List(KindUser) {
		acc, _, err := a.account(name)
		if doc.CodeOf(err) == doc.NotFound {
			continue // removed since the listing
		}
		if err != nil {
			return nil, err
		}
		acc.SeenAt, acc.Sees = a.lastUse(string(ByPassword)+":"+name), a.scopeForListing(ByPassword, name)
		acc.Suspended = a.isSuspended(name)
		out = append(out, acc.User)
	}
	slices.SortFunc(out, func(x, y User) int { return strings.Compare(x.Name, y.Name) })
	return out, nil
}

// UserName gives the name of the user that somebody means by what they typed; "" when there is none.
func (a *Auth) UserName(typed string) string {
	acc, _, err := a.account(typed)
	if err != nil {
		return ""
	}
	return acc.Name
}

// CreateUser adds a user. Errors: Invalid, Conflict when the name is taken.
func (a *Auth) CreateUser(ctx context.Context, name, password string, role Role) (User, error) {
	return a.AddLocalUser(ctx, LocalUser{Name: name, Role: role, Password: &password})
}

// LocalUser describes a user to add.
type LocalUser struct {
	Name     string
	Role     Role
	Password *string // nil: the user chooses one through the link that NewLink creates
	Sees     accessscope.Scope
}

// AddLocalUser adds a user, who inherits nothing from an earlier user of the same name, and who never exists without the
// access scope. Errors: Invalid, Conflict when the name is taken.
func (a *Auth) AddLocalUser(ctx context.Context, in LocalUser) (User, error) {
	u, scope := User{Name: cleanName(in.Name), Role: in.Role, Invited: in.Password == nil}, in.Sees.Clean()
	if err := cmp.Or(checkName(u.Name), u.Role.Validate(), validateScopeOf(u.Role, scope)); err != nil {
		return User{}, err
	}
	hash, err := a.firstHash(ctx, u.Name, in.Password)
	if err != nil {
		return User{}, err
	}
	if _, _, taken := a.store.Get(KindUser, u.Name); !taken {
		if err := a.deleteUserData(ctx, u.Name); err != nil {
			return User{}, err
		}
		if err := a.setScope(ctx, userSourcePrefix+u.Name, u.Role, scope); err != nil {
			return User{}, err
		}
	}
	if u, err = a.insert(ctx, u, hash); err == nil {
		u.Sees = a.scopeForListing(ByPassword, u.Name)
	}
	return u, err
}

// firstHash returns the hash of a new user's password, or a random hash that matches no password.
func (a *Auth) firstHash(ctx context.Context, name string, password *string) (string, error) {
	if password == nil {
		random, err := a.random(saltBytes + hashBytes)
		if err != nil {
			return "", err
		}
		return a.hasher.encode(random[:saltBytes], random[saltBytes:]), nil
	}
	if err := a.SecurityPolicy().checkPassword(name, *password); err != nil {
		return "", err
	}
	return a.hasher.hash(ctx, *password)
}

// insert stores a new account, or returns Conflict if the name is taken.
func (a *Auth) insert(ctx context.Context, u User, hash string) (User, error) {
	epoch, err := a.firstEpoch()
	if err != nil {
		return User{}, err
	}
	name, now := u.Name, a.cfg.Clock().UTC()
	u.CreatedAt, u.ChangedAt = now, now
	acc := account{User: u, Hash: hash, Epoch: epoch}
	if err := a.save(ctx, KindUser, name, acc, 0); err != nil {
		if doc.CodeOf(err) == doc.Conflict {
			return User{}, &doc.Error{Code: doc.Conflict, Message: fmt.Sprintf("there is a user %q already", name), Err: err}
		}
		return User{}, err
	}
	return acc.User, nil
}

// firstEpoch is random, so that sessions of a removed user do not fit a later
// one of the same name.
func (a *Auth) firstEpoch() (uint64, error) {
	b, err := a.random(4)
	if err != nil {
		return 0, err
	}
	return uint64(b[0])<<40 | uint64(b[1])<<32 | uint64(b[2])<<24 | uint64(b[3])<<16 | 1, nil
}

// SetPassword gives a user a new password and ends all their sessions.
func (a *Auth) SetPassword(ctx context.Context, name, password string) error {
	return a.setPassword(ctx, name, password, func(account) error { return nil })
}

// setPassword asks may before it changes anything.
func (a *Auth) setPassword(ctx context.Context, name, password string, may func(account) error) error {
	if err := a.SecurityPolicy().checkPassword(cleanName(name), password); err != nil {
		return err
	}
	hash, err := a.hasher.hash(ctx, password)
	if err != nil {
		return err
	}
	return a.change(ctx, name, func(acc *account) error {
		if err := cmp.Or(may(*acc), rejectIfExternal(*acc, msgExternalPassword)); err != nil {
			return err
		}
		acc.Hash, acc.Link, acc.Invited = hash, nil, false
		acc.Epoch++
		return nil
	})
}

// ChangePassword is SetPassword for somebody who proves the old one.
func (a *Auth) ChangePassword(ctx context.Context, name, old, password, addr string) error {
	if _, err := a.check(ctx, name, old, addr); err != nil {
		return err
	}
	return a.SetPassword(ctx, name, password)
}

// SetRole gives a user another role and ends their sessions. The last admin
// stays one: Conflict.
func (a *Auth) SetRole(ctx context.Context, name string, role Role) error {
	if err := role.Validate(); err != nil {
		return err
	}
	a.admins.Lock()
	defer a.admins.Unlock()
	return a.change(ctx, name, func(acc *account) error {
		if err := rejectIfExternal(*acc, msgExternalGroups); err != nil {
			return err
		}
		if acc.Role == Admin && role != Admin {
			if err := a.checkAnotherAdmin(acc.User); err != nil {
				return err
			}
		}
		acc.Role = role
		acc.Epoch++
		return nil
	})
}

// SignOutEverywhere ends all sessions of a user.
func (a *Auth) SignOutEverywhere(ctx context.Context, name string) error {
	return a.change(ctx, name, func(acc *account) error {
		acc.Epoch++
		return nil
	})
}

// DeleteUser removes a user and with it all sessions and API keys. The last admin stays:
// Conflict.
func (a *Auth) DeleteUser(ctx context.Context, name string) error {
	a.admins.Lock()
	defer a.admins.Unlock()
	acc, _, err := a.account(name)
	if _, _, reserved := a.store.Get(KindOwner, cleanName(name)); reserved && doc.CodeOf(err) == doc.NotFound {
		if err := errors.Join(a.noteFormerUser(ctx, cleanName(name)), a.deleteKeysOf(ctx, cleanName(name))); err != nil {
			return err
		}
		return a.deleteUserData(ctx, cleanName(name)) // of an external user who was signed out
	}
	if err != nil {
		return err
	}
	if acc.Role == Admin && acc.From == "" {
		if err := a.checkAnotherAdmin(acc.User); err != nil {
			return err
		}
	}
	// These come first, so that the removal can be repeated after an error.
	if err := errors.Join(a.noteFormerUser(ctx, acc.Name), a.deleteKeysOf(ctx, acc.Name)); err != nil {
		return err
	}
	if err := errors.Join(a.RemoveTOTP(ctx, acc.Name), a.store.Delete(ctx, KindUser, acc.Name)); err != nil {
		return fmt.Errorf("delete user %q: %w", acc.Name, err)
	}
	_ = a.deleteUserData(ctx, acc.Name)                               // else when a later user of this name is added
	_ = a.store.Delete(ctx, KindUse, string(ByPassword)+":"+acc.Name) // left over, it would only be shown of a later user of this name
	return nil
}

// account loads a user, or NotFound.
func (a *Auth) account(name string) (account, uint64, error) {
	var acc account
	version, ok, err := a.load(KindUser, cleanName(name), &acc)
	if err != nil {
		return acc, 0, err
	}
	if !ok {
		return acc, 0, doc.Errorf(doc.NotFound, "there is no user %q", name)
	}
	return acc, version, nil
}

// change loads a user, has f edit it, and stores it unless somebody was faster.
func (a *Auth) change(ctx context.Context, name string, f func(*account) error) error {
	acc, version, err := a.account(name)
	if err != nil {
		return err
	}
	if err := f(&acc); err != nil {
		return err
	}
	acc.ChangedAt = a.cfg.Clock().UTC()
	return a.save(ctx, KindUser, acc.Name, acc, version)
}
