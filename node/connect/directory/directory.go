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
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

const kindName = "ldap"

// Kind is the connection kind for LDAP directories.
var Kind = connect.Named[Directory]{
	Name: kindName, Summary: "configure single sign-on with LDAP or Active Directory", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.SignIn, Icon: "people", Manual: "users.md#ldap-and-active-directory"},
	Fields: []connect.Field{
		{Name: "address", Example: "ldaps://dc.site.example:636", Form: connect.Text, About: "URL of the LDAP server"},
		{Name: "user", Example: "cn=recto,ou=services,dc=site,dc=example", Form: connect.Text, About: "service account with which Recto searches the directory"},
		{Name: "password", Form: connect.Secret, About: "password of the service account"},
		{Name: "base", Example: "dc=site,dc=example", Form: connect.Text, About: "base DN of the users"},
		{Name: "group_base", Example: "ou=groups,dc=site,dc=example", Form: connect.Text, Fold: "roles", About: "base DN of the groups (default: the whole directory)"},
		{Name: "admins", Example: "Recto Admins", Form: connect.Text, Control: connect.GroupLines, About: "semicolon-separated groups whose members are admins; * matches every user"},
		{Name: "operators", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are operators"},
		{Name: "reviewers", Example: "Accounting; Mail room", Form: connect.Text, Control: connect.GroupLines, About: "semicolon-separated groups whose members are reviewers"},
		{Name: "auditors", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are auditors"},
		{Name: "readers", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are readers"},
		{Name: "sees", Example: "Personnel = contract, identity", Form: connect.Text, Control: connect.GroupScopes, Fold: "scopes", About: "access scopes of groups, as GROUP = document types or sources such as key:ID, with semicolons between groups"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
	Besides: registerPasswordSignIn,
}.Kind()

const (
	recheckInterval = 2 * time.Minute // between lookups of signed-in users
	requestTimeout  = 10 * time.Second
)

// Directory holds the settings of an LDAP connection.
type Directory struct {
	Address string `json:"address"` // ldaps://HOST:PORT, or ldap:// for STARTTLS
	// User and Password are the credentials of the service account that searches the directory.
	User     string `json:"user,omitempty"`
	Password string `json:"password,omitempty"`
	// Base is the DN under which users are searched.
	Base string `json:"base"`
	// GroupBase is the DN under which groups are searched. If it is empty, the whole directory is searched.
	GroupBase string `json:"group_base,omitempty"`
	auth.Groups
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the server's certificate authority.
	Trust string `json:"trust,omitempty"`
}

// DisplayAddress returns the URL of the LDAP server. It implements connect.System.
func (d Directory) DisplayAddress() string { return d.Address }

// dialTarget returns the allowed private addresses and the trusted CA for connecting to the server.
func (d Directory) dialTarget() outbound.Target {
	return outbound.Target{Private: d.Private, CA: d.Trust}
}

// Check returns Invalid if the LDAP address, base DNs, group mapping or network settings are malformed.
func (d Directory) Check() error {
	u, err := url.Parse(d.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" || u.User != nil || u.Scheme != "ldap" && u.Scheme != "ldaps" {
		return doc.Errorf(doc.Invalid, "invalid address: use the form ldaps://dc.site.example:636")
	}
	if _, err := ldap.ParseDN(d.Base); err != nil || d.Base == "" {
		return doc.Errorf(doc.Invalid, "enter the base DN for users, in the form dc=site,dc=example")
	}
	if _, err := ldap.ParseDN(d.GroupBase); err != nil {
		return doc.Errorf(doc.Invalid, "invalid group base: use the form ou=groups,dc=site,dc=example")
	}
	if err := d.Groups.Check(); err != nil {
		return err
	}
	return d.dialTarget().Check()
}

// Test binds to the LDAP server and checks that it can find at least one user and the configured groups.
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
		return doc.NewCause("nobody_found", "no users were found in the directory", "check the base DN for users, and the account's read permissions")
	}
	return d.checkGroups(c)
}

// Run implements connect.System. It periodically looks up the users who signed in through this directory and signs
// out those who are no longer valid.
func (d Directory) Run(ctx context.Context, t *connect.Task) error {
	from := kindName + ":" + t.Name()
	for {
		users, err := t.Auth().ExternalUsers(from)
		if err != nil {
			return err
		}
		if err := d.recheckUsers(ctx, t.Auth(), users); err != nil {
			return err
		}
		t.MarkHealthy(ctx)
		if !background.Sleep(ctx, recheckInterval) {
			return nil
		}
	}
}

// recheckUsers looks up each user in the directory and signs out those who were removed, locked or given other
// rights. It checks all users and returns the first error.
func (d Directory) recheckUsers(ctx context.Context, accounts *auth.Auth, users []auth.User) error {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	var firstErr error
	for _, u := range users { // an error about one user must not keep the others signed in
		valid, err := d.stillValid(ctx, c, accounts, u)
		if doc.CodeOf(err) == doc.NotFound || err == nil && !valid {
			err = accounts.Deprovision(ctx, auth.ExternalUser{Name: u.Name, From: u.From}) // a user with other rights can sign in again at once
		}
		firstErr = cmp.Or(firstErr, err)
	}
	return firstErr
}

// stillValid reports whether u is still in the LDAP directory, unlocked, with the same identity, role and access
// scope as at sign-in.
func (d Directory) stillValid(ctx context.Context, c *ldap.Conn, accounts *auth.Auth, u auth.User) (bool, error) {
	login, _ := accounts.ExternalLogin(u.Name)
	entry, err := d.findUser(c, login)
	if err != nil || hasLockTime(entry) { // the sign-in removed any earlier lock time
		return false, err
	}
	ext, err := d.externalUser(c, entry, login)
	if err != nil {
		return false, err
	}
	return accounts.Reconfirm(ctx, u, ext)
}

// authenticate verifies a user's password with an LDAP bind and returns the user. connection is the name of this
// LDAP connection.
func (d Directory) authenticate(ctx context.Context, connection, login, password string) (auth.ExternalUser, error) {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	defer c.Close()
	entry, err := d.findUser(c, login)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	ext, err := d.externalUser(c, entry, login)
	if err != nil {
		return auth.ExternalUser{}, wrapUnavailable(err)
	}
	if err := c.Bind(entry.DN, password); err != nil { // Bind rejects an empty password, which would bind anonymously
		if ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword, ldap.LDAPResultUnwillingToPerform, ldap.LDAPResultInappropriateAuthentication) {
			return auth.ExternalUser{}, doc.Errorf(doc.Unauthorized, "user name or password is wrong")
		}
		return auth.ExternalUser{}, wrapUnavailable(explainError(err))
	}
	if hasLockTime(entry) {
		if err := d.checkUnlocked(ctx, login); err != nil {
			return auth.ExternalUser{}, wrapUnavailable(err)
		}
	}
	ext.From = kindName + ":" + connection
	return ext, nil
}

// checkUnlocked returns NotFound if the LDAP directory marks the account with the given login name as locked. It
// is called after the user's password was accepted, because some servers record locks without enforcing them.
func (d Directory) checkUnlocked(ctx context.Context, login string) error {
	c, err := d.dialAndBind(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	entry, err := d.findUser(c, login)
	if err == nil && hasLockTime(entry) {
		return doc.Errorf(doc.NotFound, "the account is locked in the directory")
	}
	return err
}

// wrapUnavailable wraps err as an Unavailable error for the sign-in page. It returns NotFound errors unchanged.
func wrapUnavailable(err error) error {
	if doc.CodeOf(err) == doc.NotFound {
		return err
	}
	return doc.Errorf(doc.Unavailable, "the directory is unavailable, so only users with a local password can sign in: %w", err)
}

// dialAndBind connects with TLS or STARTTLS and binds as the service account, if one is configured.
func (d Directory) dialAndBind(ctx context.Context) (*ldap.Conn, error) {
	u, err := url.Parse(d.Address)
	if err != nil {
		return nil, err
	}
	var c *ldap.Conn
	if u.Scheme == "ldaps" {
		conn, err := d.dialTarget().Dial(ctx, "tcp", u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(conn, true)
		c.SetTimeout(requestTimeout)
		c.Start()
	} else {
		conn, tlsCfg, _, err := d.dialTarget().DialStartTLS(ctx, u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(conn, false)
		c.SetTimeout(requestTimeout)
		c.Start()
		if err := c.StartTLS(tlsCfg); err != nil {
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
	var ldapErr *ldap.Error
	if !errors.As(err, &ldapErr) {
		return outbound.Explain(err)
	}
	switch ldapErr.ResultCode {
	case ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword:
		return connect.CredentialsError{Cause: doc.NewCause("account_refused", "the directory rejects the service account", "enter its name and password again")}
	case ldap.LDAPResultNoSuchObject:
		return doc.NewCause("no_such_place", "the base DN does not exist in the directory", "correct the base DN for users")
	case ldap.LDAPResultInsufficientAccessRights, ldap.LDAPResultOperationsError:
		return doc.NewCause("may_not_look", "the directory does not allow this account to search for users", "enter an account with that permission")
	case ldap.ErrorNetwork:
		return outbound.Explain(ldapErr.Err)
	}
	return doc.NewCause("directory_error", "the directory responded: %[1]s", "see the directory server's log", ldap.LDAPResultCodeMap[ldapErr.ResultCode])
}
