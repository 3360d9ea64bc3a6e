package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// Guest is somebody whom another system proved: a directory, or a provider of sign-ons. There is no password of theirs here.
type Guest struct {
	Name string
	Role Role
	From string // that system, by kind and name: ldap:house
	Sees sight.Sight

	// Issuer and Subject identify the user whatever the name. If Subject is empty, the name does.
	Issuer, Subject string
	// LegacyName is the name under which an earlier release stored the user, if that may differ from Name.
	LegacyName string
}

// Outside is the way to other systems that prove people.
type Outside struct {
	// Password proves somebody by name and password. Errors: NotFound for who is not known there, Unauthorized for a
	// wrong password, Unavailable.
	Password func(ctx context.Context, name, password string) (Guest, error)
	// Providers gives the names of those that have a page of their own to sign in on.
	Providers func() []string
}

// Ask adds a way to prove people whom this site has no password of. It is called before anybody signs in.
func (a *Auth) Ask(o Outside) { a.outside = append(a.outside, o) }

// Providers gives the names of those that have a page of their own to sign in on.
func (a *Auth) Providers() (names []string) {
	for _, o := range a.outside {
		if o.Providers != nil {
			names = append(names, o.Providers()...)
		}
	}
	slices.Sort(names)
	return names
}

// checkOutside proves somebody by a password that other systems have. known says that they signed in with one before.
func (a *Auth) checkOutside(ctx context.Context, name, password, addr string) (account, error) {
	var away error
	for _, o := range a.outside {
		if o.Password == nil || password == "" {
			continue
		}
		g, err := o.Password(ctx, name, password)
		switch doc.CodeOf(err) {
		case doc.NotFound:
			continue
		case doc.Unauthorized:
			return account{}, errSignIn
		}
		if err != nil {
			away = cmp.Or(away, err)
			continue
		}
		a.throttle.forgive(name, addr)
		return a.admit(ctx, g)
	}
	if away != nil {
		a.throttle.undo(name, addr)
		return account{}, away
	}
	if _, _, err := a.hasher.verify(ctx, a.hasher.dummy(), password); err != nil { // as long as for who is known here
		a.throttle.undo(name, addr)
		return account{}, err
	}
	return account{}, errSignIn
}

// Enter opens a session for somebody whom another system proved. Errors: Conflict when a user of the site has the name.
func (a *Auth) Enter(ctx context.Context, g Guest) (Session, error) {
	acc, err := a.admit(ctx, g)
	if err != nil {
		return Session{}, err
	}
	return a.open(ctx, acc)
}

// admit gives the account of a guest, and makes it the first time. A role that has changed ends their sessions.
func (a *Auth) admit(ctx context.Context, g Guest) (account, error) {
	if err := g.Role.Validate(); err != nil {
		return account{}, err
	}
	name, err := a.reserveName(ctx, g)
	if err != nil {
		return account{}, err
	}
	for {
		acc, version, err := a.account(name)
		switch {
		case doc.CodeOf(err) == doc.NotFound:
			if err := a.canLimit(g.Sees); err != nil {
				return account{}, err
			}
			_, err = a.insert(ctx, User{Name: name, Role: g.Role, From: g.From}, "")
		case err != nil:
			return account{}, err
		case acc.From == "": // created in this moment
			return account{}, doc.Errorf(doc.Conflict, "there is another user %q here: an admin has to remove that one first", name)
		case acc.Role == g.Role && acc.From == g.From:
			return acc, a.keepSight(ctx, string(ByPassword)+":"+name, g.Sees)
		default:
			acc.Role, acc.From, acc.ChangedAt = g.Role, g.From, a.cfg.Clock().UTC()
			acc.Epoch++
			err = a.save(ctx, KindUser, name, acc, version)
		}
		if err != nil && doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return account{}, cmp.Or(err, ctx.Err())
		}
	}
}

// Guests gives those whom a system proved.
func (a *Auth) Guests(from string) ([]User, error) {
	users, err := a.ListUsers()
	return slices.DeleteFunc(users, func(u User) bool { return u.From != from }), err
}

// Expel ends the sessions of an external user and removes the account. The user
// name and the saved views stay reserved for the user's next sign-in.
func (a *Auth) Expel(ctx context.Context, g Guest) error {
	acc, _, err := a.account(g.Name)
	if doc.CodeOf(err) == doc.NotFound || err == nil && acc.From != g.From {
		return nil
	}
	if _, _, reserved := a.store.Get(KindOwner, acc.Name); err == nil && !reserved {
		err = a.save(ctx, KindOwner, acc.Name, owner{From: acc.From}, 0)
	}
	if err == nil {
		err = a.store.Delete(ctx, KindUser, acc.Name)
	}
	if err == nil { // only now, or a remaining session would see everything
		err = errors.Join(a.DropSecond(ctx, acc.Name), a.forget(ctx, KindSight, string(ByPassword)+":"+acc.Name))
	}
	if err != nil {
		return fmt.Errorf("end the sessions of %q: %w", g.Name, err)
	}
	return nil
}

// What a guest's own system keeps.
const (
	thePassword = "%s signs in through %s: change the password there"
	theGroups   = "%s signs in through %s: change the groups there"
)

// elsewhere refuses to change here what a guest's own system keeps.
func elsewhere(acc account, what string) error {
	if acc.From == "" {
		return nil
	}
	return doc.Errorf(doc.Conflict, what, acc.Name, acc.From)
}

// Groups say which role the groups of another system give: names with semicolons between; * is everybody.
type Groups struct {
	Admins    string `json:"admins,omitempty"`
	Operators string `json:"operators,omitempty"`
	Reviewers string `json:"reviewers,omitempty"`
	Auditors  string `json:"auditors,omitempty"`
	Readers   string `json:"readers,omitempty"`
	Sees      string `json:"sees,omitempty"` // which documents groups see: Personnel = contract, identity; Mail room = key:4k2m
}

// Role gives the mightiest role that somebody's groups give; false: none.
func (g Groups) Role(of []string) (Role, bool) {
	for _, x := range []struct {
		role  Role
		names string
	}{{Admin, g.Admins}, {Operator, g.Operators}, {Reviewer, g.Reviewers}, {Auditor, g.Auditors}, {Reader, g.Readers}} {
		for name := range strings.SplitSeq(x.names, ";") {
			name = strings.TrimSpace(name)
			if name == "*" || name != "" && slices.ContainsFunc(of, func(group string) bool { return sameGroup(group, name) }) {
				return x.role, true
			}
		}
	}
	return "", false
}

// Check says what is wrong.
func (g Groups) Check() error {
	if strings.Trim(g.Admins+g.Operators+g.Reviewers+g.Auditors+g.Readers, "; ") == "" {
		return doc.Errorf(doc.Invalid, "name a group for at least one role, or * for everybody")
	}
	_, err := g.shares()
	return err
}

// sameGroup compares a group with a name that an admin typed: the whole of it, or the first part of a directory's
// name: cn=clerks,ou=groups,dc=site. Keycloak begins each name with a slash.
func sameGroup(group, name string) bool {
	group, name = strings.TrimPrefix(group, "/"), strings.TrimPrefix(name, "/")
	first, _, _ := strings.Cut(group, ",")
	_, common, ok := strings.Cut(first, "=")
	return strings.EqualFold(group, name) || ok && strings.EqualFold(common, name)
}
