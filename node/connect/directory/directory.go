// Package directory implements sign-in with a user name and password from LDAP or Active Directory.
//
// Users' passwords are never stored and never sent unencrypted. A user who is deleted or locked in the directory
// is signed out within minutes.
package directory

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"net/url"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/dial"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

//go:embed *.json
var texts embed.FS

const kindName = "ldap"

// Kind is the connection kind for LDAP directories.
var Kind = connect.Named[Directory]{
	Name: kindName, Summary: "configure single sign-on with LDAP or Active Directory", Texts: texts, Apart: true,
	Fields: []connect.Field{
		{Name: "address", Example: "ldaps://dc.site.example:636", Form: connect.Text, About: "URL of the LDAP server"},
		{Name: "user", Example: "cn=recto,ou=services,dc=site,dc=example", Form: connect.Text, About: "service account with which Recto searches the directory"},
		{Name: "password", Form: connect.Secret, About: "password of the service account"},
		{Name: "base", Example: "dc=site,dc=example", Form: connect.Text, About: "base DN of the users"},
		{Name: "group_base", Example: "ou=groups,dc=site,dc=example", Form: connect.Text, About: "base DN of the groups (default: the whole directory)"},
		{Name: "admins", Example: "Recto Admins", Form: connect.Text, About: "semicolon-separated groups whose members are admins; * matches every user"},
		{Name: "operators", Form: connect.Text, About: "semicolon-separated groups whose members are operators"},
		{Name: "reviewers", Example: "Accounting; Mail room", Form: connect.Text, About: "semicolon-separated groups whose members are reviewers"},
		{Name: "auditors", Form: connect.Text, About: "semicolon-separated groups whose members are auditors"},
		{Name: "readers", Form: connect.Text, About: "semicolon-separated groups whose members are readers"},
		{Name: "sees", Example: "Personnel = contract, identity", Form: connect.Text, About: "access scopes of groups, as GROUP = document types or sources such as key:ID, with semicolons between groups"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the server's certificate authority"},
	},
	Besides: registerPasswordSignIn,
}.Kind()

const (
	recheckInterval = 2 * time.Minute // between lookups of signed-in users
	requestTimeout  = 10 * time.Second
)

// Directory holds the settings of an LDAP connection.
type Directory struct {
	Address  string `json:"address"` // ldaps://HOST:PORT, or ldap:// for STARTTLS
	User     string `json:"user,omitempty"`
	Password string `json:"password,omitempty"`
	Base     string `json:"base"`
	// GroupBase is where groups are searched; empty for the naming context of Base.
	GroupBase string `json:"group_base,omitempty"`
	auth.Groups
	Private []string `json:"private,omitempty"`
	Trust   string   `json:"trust,omitempty"`
}

// At implements connect.System.
func (d Directory) At() string { return d.Address }

// dialTarget returns the allowed private addresses and the trusted CA for connecting to the server.
func (d Directory) dialTarget() dial.Target { return dial.Target{Private: d.Private, CA: d.Trust} }

// Check implements connect.System.
func (d Directory) Check() error {
	u, err := url.Parse(d.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" || u.User != nil || u.Scheme != "ldap" && u.Scheme != "ldaps" {
		return doc.Errorf(doc.Invalid, "invalid address: use the form ldaps://dc.site.example:636")
	}
	if _, err := ldap.ParseDN(d.Base); err != nil || d.Base == "" {
		return doc.Errorf(doc.Invalid, "say where people are, in the form dc=site,dc=example")
	}
	if _, err := ldap.ParseDN(d.GroupBase); err != nil {
		return doc.Errorf(doc.Invalid, "invalid group base: use the form ou=groups,dc=site,dc=example")
	}
	if err := d.Groups.Check(); err != nil {
		return err
	}
	return d.dialTarget().Check()
}

// Test implements connect.System.
func (d Directory) Test(ctx context.Context) error {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	found, err := c.Search(ldap.NewSearchRequest(d.Base, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 1, int(requestTimeout.Seconds()), false, allUsersFilter, []string{"1.1"}, nil))
	if err != nil && !ldap.IsErrorWithCode(err, ldap.LDAPResultSizeLimitExceeded) { // that code means more than one match
		return explainError(err)
	}
	if err == nil && len(found.Entries) == 0 {
		return doc.NewCause("nobody_found", "the directory shows nobody", "check where people are, and what the account may read")
	}
	return d.checkGroups(c)
}

// Run implements connect.System. It periodically looks up the users who signed in through this directory and signs
// out those who are no longer valid.
func (d Directory) Run(ctx context.Context, t *connect.Task) error {
	from := kindName + ":" + t.Name()
	for {
		guests, err := t.People().ExternalUsers(from)
		if err != nil {
			return err
		}
		if err := d.recheckUsers(ctx, t.People(), guests); err != nil {
			return err
		}
		t.MarkHealthy(ctx)
		if !background.Pause(ctx, recheckInterval) {
			return nil
		}
	}
}

// recheckUsers looks up each user in the directory and signs out those who were removed, locked or given other
// rights. It checks all users and returns the first error.
func (d Directory) recheckUsers(ctx context.Context, people *auth.Auth, guests []auth.User) error {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	var trouble error
	for _, u := range guests { // an error about one user must not keep the others signed in
		valid, err := d.stillValid(ctx, c, people, u)
		if doc.CodeOf(err) == doc.NotFound || err == nil && !valid {
			err = people.Deprovision(ctx, auth.ExternalUser{Name: u.Name, From: u.From}) // a user with other rights can sign in again at once
		}
		trouble = cmp.Or(trouble, err)
	}
	return trouble
}

// stillValid reports whether the directory has a user with the same identity, role and scope as at sign-in.
func (d Directory) stillValid(ctx context.Context, c *ldap.Conn, people *auth.Auth, u auth.User) (bool, error) {
	login, _ := people.ExternalLogin(u.Name)
	who, err := d.findUser(c, login)
	if err != nil || hasLockTime(who) { // the sign-in removed any earlier lock time
		return false, err
	}
	g, err := d.externalUser(c, who, login)
	if err != nil {
		return false, err
	}
	return people.Reconfirm(ctx, u, g)
}

// authenticate verifies a user's password with an LDAP bind and returns the user. which is the name of the
// connection.
func (d Directory) authenticate(ctx context.Context, which, person, password string) (auth.ExternalUser, error) {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	defer c.Close()
	who, err := d.findUser(c, person)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	g, err := d.externalUser(c, who, person)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	if err := c.Bind(who.DN, password); err != nil { // Bind rejects an empty password, which would bind anonymously
		if ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword, ldap.LDAPResultUnwillingToPerform, ldap.LDAPResultInappropriateAuthentication) {
			return auth.ExternalUser{}, doc.Errorf(doc.Unauthorized, "user name or password is wrong")
		}
		return auth.ExternalUser{}, wrapUnavailable(explainError(err))
	}
	if hasLockTime(who) {
		if err := d.checkUnlocked(ctx, person); err != nil {
			return auth.ExternalUser{}, wrapUnavailable(err)
		}
	}
	g.From = kindName + ":" + which
	return g, nil
}

// checkUnlocked returns NotFound if an account still has a lock time after a
// successful bind, as on a server that records locks without enforcing them.
func (d Directory) checkUnlocked(ctx context.Context, person string) error {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	who, err := d.findUser(c, person)
	if err == nil && hasLockTime(who) {
		return doc.Errorf(doc.NotFound, "the account is locked in the directory")
	}
	return err
}

// wrapUnavailable wraps err as an Unavailable error for the sign-in page. It returns NotFound errors unchanged.
func wrapUnavailable(err error) error {
	if doc.CodeOf(err) == doc.NotFound {
		return err
	}
	return doc.Errorf(doc.Unavailable, "the directory does not answer, so only users with a password of this site can sign in: %w", err)
}

// dialAndBind connects with TLS or STARTTLS and binds as the service account, if one is configured.
func (d Directory) dialAndBind(ctx context.Context) (*ldap.Conn, error) {
	u, err := url.Parse(d.Address)
	if err != nil {
		return nil, err
	}
	var c *ldap.Conn
	if u.Scheme == "ldaps" {
		line, err := d.dialTarget().Dial(ctx, "tcp", u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(line, true)
		c.SetTimeout(requestTimeout)
		c.Start()
	} else {
		line, encrypted, _, err := d.dialTarget().DialStartTLS(ctx, u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(line, false)
		c.SetTimeout(requestTimeout)
		c.Start()
		if err := c.StartTLS(encrypted); err != nil {
			return nil, errors.Join(explainError(err), c.Close())
		}
	}
	if d.User != "" {
		err = c.Bind(d.User, d.Password)
	}
	if err != nil {
		return nil, errors.Join(explainError(err), c.Close())
	}
	return c, nil
}

// explainError converts an LDAP or network error to a doc.Cause with advice for the administrator.
func explainError(err error) error {
	var answer *ldap.Error
	if !errors.As(err, &answer) {
		return dial.Explain(err)
	}
	switch answer.ResultCode {
	case ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword:
		return doc.NewCause("account_refused", "the directory refuses the account that looks people up", "enter its name and password again")
	case ldap.LDAPResultNoSuchObject:
		return doc.NewCause("no_such_place", "the directory has no such place", "correct where people are")
	case ldap.LDAPResultInsufficientAccessRights, ldap.LDAPResultOperationsError:
		return doc.NewCause("may_not_look", "the directory does not let this account look people up", "enter an account that may")
	case ldap.ErrorNetwork:
		return dial.Explain(answer.Err)
	}
	return doc.NewCause("directory_error", "the directory answers: %[1]s", "see its own log", ldap.LDAPResultCodeMap[answer.ResultCode])
}
