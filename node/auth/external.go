package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// ExternalUser is a user authenticated by an LDAP directory or a single sign-on provider. Recto stores no password
// for such a user.
type ExternalUser struct {
	Name string
	Role Role
	From string // the identity provider as kind:name, such as ldap:house
	// Sees is the user's access scope: the documents that the user may see.
	Sees accessscope.Scope

	// Issuer and Subject are the provider's permanent identifiers for the user, which survive a change of name. If
	// Subject is empty, the user is identified by Name.
	Issuer, Subject string
	// OtherName replaces Name if it is reserved for a user of the same provider whose identity is not known yet.
	OtherName string
}

// ExternalAuthenticator connects Auth to external identity providers. Either function may be nil.
type ExternalAuthenticator struct {
	// Password authenticates a user by name and password. Errors: NotFound for an unknown user, Unauthorized for a
	// wrong password, Unavailable.
	Password func(ctx context.Context, name, password string) (ExternalUser, error)
	// Providers returns the names of the single sign-on providers, which have their own sign-in pages.
	Providers func() []string
}

// AddAuthenticator registers an authenticator for users without a local password. It must be called before the first sign-in.
func (a *Auth) AddAuthenticator(authenticator ExternalAuthenticator) {
	a.outside = append(a.outside, authenticator)
}

// Providers returns the sorted names of all single sign-on providers.
func (a *Auth) Providers() (names []string) {
	for _, o := range a.outside {
		if o.Providers != nil {
			names = append(names, o.Providers()...)
		}
	}
	slices.Sort(names)
	return names
}

// checkExternalPassword signs a user in against the external identity providers, such as LDAP, trying each in
// turn. It returns the user's local account, which it creates if necessary. addr is the client's address; the
// result updates the limit on failed sign-ins from that address.
func (a *Auth) checkExternalPassword(ctx context.Context, name, password, addr string) (account, error) {
	var providerErr error
	for _, o := range a.outside {
		if o.Password == nil || password == "" {
			continue
		}
		ext, err := o.Password(ctx, name, password)
		switch doc.CodeOf(err) {
		case doc.NotFound:
			continue
		case doc.Unauthorized:
			return account{}, errSignIn
		}
		if err != nil {
			providerErr = cmp.Or(providerErr, err)
			continue
		}
		a.throttle.forgive(name, addr)
		return a.provisionAccount(ctx, ext)
	}
	if providerErr != nil {
		a.throttle.undo(name, addr)
		return account{}, providerErr
	}
	if _, _, err := a.hasher.verify(ctx, a.hasher.dummy(), password); err != nil { // take as long as for a local user
		a.throttle.undo(name, addr)
		return account{}, err
	}
	return account{}, errSignIn
}

// LoginExternal opens a session for a user whom an identity provider has authenticated. Errors: Conflict if a
// local user has the same name.
func (a *Auth) LoginExternal(ctx context.Context, ext ExternalUser) (Session, error) {
	acc, err := a.provisionAccount(ctx, ext)
	if err != nil {
		return Session{}, err
	}
	return a.open(ctx, acc)
}

// provisionAccount returns the account of an external user, creating it at the first sign-in and updating its role
// and access scope. A change of role ends the user's existing sessions.
func (a *Auth) provisionAccount(ctx context.Context, ext ExternalUser) (account, error) {
	if err := ext.Role.Validate(); err != nil {
		return account{}, err
	}
	if ext.Role == Admin {
		ext.Sees = accessscope.Scope{} // admins see all documents
	}
	name, err := a.reserveName(ctx, ext)
	if err != nil {
		return account{}, err
	}
	for {
		acc, version, err := a.account(name)
		if acc.From != "" || doc.CodeOf(err) == doc.NotFound { // first, so that the user's keys never work without the scope
			if err := a.saveScope(ctx, userSourcePrefix+name, storedScope{ext.Sees, a.cfg.ProviderSaved(ext.From)}); err != nil {
				return account{}, err
			}
		}
		switch {
		case doc.CodeOf(err) == doc.NotFound:
			_, err = a.insert(ctx, User{Name: name, Role: ext.Role, From: ext.From}, "")
		case err != nil:
			return account{}, err
		case acc.From == "": // a local user was created concurrently
			return account{}, doc.Errorf(doc.Conflict, "a local user %q already exists: an admin must remove that user first", name)
		case acc.Role == ext.Role && acc.From == ext.From:
			a.confirmAtSignIn(ctx, name)
			return acc, nil
		default:
			acc.Role, acc.From, acc.ChangedAt = ext.Role, ext.From, a.cfg.Clock().UTC()
			acc.Epoch++
			err = a.save(ctx, KindUser, name, acc, version)
		}
		if err != nil && doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return account{}, cmp.Or(err, ctx.Err())
		}
	}
}

// ExternalUsers returns the users who sign in through the given identity provider, such as "ldap:house".
func (a *Auth) ExternalUsers(provider string) ([]User, error) {
	users, err := a.ListUsers()
	return slices.DeleteFunc(users, func(u User) bool { return u.From != provider }), err
}

// Deprovision ends the sessions of an external user and removes the account. The user name and the saved views
// stay reserved for the user's next sign-in.
func (a *Auth) Deprovision(ctx context.Context, ext ExternalUser) error {
	acc, _, err := a.account(ext.Name)
	if doc.CodeOf(err) == doc.NotFound || err == nil && acc.From != ext.From {
		return nil
	}
	if err == nil {
		err = a.store.Delete(ctx, KindUser, acc.Name)
	}
	if err == nil { // only now, or a remaining session would see everything
		err = errors.Join(a.RemoveTOTP(ctx, acc.Name), a.deleteIfExists(ctx, KindSight, string(ByPassword)+":"+acc.Name))
	}
	if err != nil {
		return fmt.Errorf("end the sessions of %q: %w", ext.Name, err)
	}
	return nil
}

// Error message formats for settings that an external user's identity provider manages.
const (
	msgExternalPassword = "%s signs in through %s: change the password there"
	msgExternalGroups   = "%s signs in through %s: change the groups there"
)

// rejectIfExternal returns a Conflict error if acc is an external user, and nil for a local user. The error's
// message is format applied to the user name and the identity provider.
func rejectIfExternal(acc account, format string) error {
	if acc.From == "" {
		return nil
	}
	return doc.Errorf(doc.Conflict, format, acc.Name, acc.From)
}

// Groups maps the groups of an identity provider to roles and access scopes. Each role field lists group names
// separated by semicolons; * matches every user.
type Groups struct {
	Admins    string `json:"admins,omitempty"`
	Operators string `json:"operators,omitempty"`
	Reviewers string `json:"reviewers,omitempty"`
	Auditors  string `json:"auditors,omitempty"`
	Readers   string `json:"readers,omitempty"`
	Sees      string `json:"sees,omitempty"` // access scopes by group: Personnel = contract, identity; Mail room = key:4k2m
}

// Role returns the most privileged role that the given groups grant, and false if they grant none.
func (g Groups) Role(groups []string) (Role, bool) {
	for _, x := range []struct {
		role  Role
		names string
	}{{Admin, g.Admins}, {Operator, g.Operators}, {Reviewer, g.Reviewers}, {Auditor, g.Auditors}, {Reader, g.Readers}} {
		for name := range strings.SplitSeq(x.names, ";") {
			name = strings.TrimSpace(name)
			if name == "*" || name != "" && slices.ContainsFunc(groups, func(group string) bool { return sameGroup(group, name) }) {
				return x.role, true
			}
		}
	}
	return "", false
}

// Check validates the mapping: at least one role must have a group, and the access scopes must be well formed.
func (g Groups) Check() error {
	if strings.Trim(g.Admins+g.Operators+g.Reviewers+g.Auditors+g.Readers, "; ") == "" {
		return doc.Errorf(doc.Invalid, "name a group for at least one role, or * for everybody")
	}
	_, err := g.parseScopes()
	return err
}

// sameGroup reports whether a user's group matches a group name that an admin configured. group is the group as
// the identity provider reports it, and name is the configured name. name may equal the whole group, or the first
// value of a distinguished name: "clerks" matches cn=clerks,ou=groups,dc=site. Case is ignored, and so is a
// leading slash, which Keycloak adds.
func sameGroup(group, name string) bool {
	group, name = strings.TrimPrefix(group, "/"), strings.TrimPrefix(name, "/")
	first, _, _ := strings.Cut(group, ",")
	_, common, ok := strings.Cut(first, "=")
	return strings.EqualFold(group, name) || ok && strings.EqualFold(common, name)
}
