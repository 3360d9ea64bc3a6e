// Package directory lets people sign in with the name and password that a directory has: LDAP and Active Directory.
//
// It guarantees that no password is kept here, that none leaves unencrypted, and that who is gone or locked there is
// out here within minutes.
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
	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json
var texts embed.FS

const name = "ldap"

// Kind is directories in the list of connections.
var Kind = connect.Named[Directory]{
	Name: name, Summary: "let people sign in with their account of a directory (LDAP, Active Directory)", Texts: texts, Apart: true,
	Fields: []connect.Field{
		{Name: "address", Example: "ldaps://dc.site.example:636", Form: connect.Text},
		{Name: "user", Example: "cn=recto,ou=services,dc=site,dc=example", Form: connect.Text, About: "account that looks people up"},
		{Name: "password", Form: connect.Secret, About: "its password"},
		{Name: "base", Example: "dc=site,dc=example", Form: connect.Text, About: "where people are"},
		{Name: "group_base", Example: "ou=groups,dc=site,dc=example", Form: connect.Text, About: "where groups are (default: the whole directory)"},
		{Name: "admins", Example: "Recto Admins", Form: connect.Text, About: "groups whose members are admins, with semicolons between; * is everybody"},
		{Name: "operators", Form: connect.Text, About: "groups of operators"},
		{Name: "reviewers", Example: "Accounting; Mail room", Form: connect.Text, About: "groups of reviewers"},
		{Name: "auditors", Form: connect.Text, About: "groups of auditors"},
		{Name: "readers", Form: connect.Text, About: "groups of readers"},
		{Name: "sees", Example: "Personnel = contract, identity", Form: connect.Text, About: "groups that see only some documents: types, and sources such as key:ID"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "addresses inside your network that it may use, with commas between"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the authority that signed the server's"},
	},
	Besides: besides,
}.Kind()

const (
	period   = 2 * time.Minute // after which those who are signed in are looked up again
	patience = 10 * time.Second
)

// Directory is one.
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

func (d Directory) to() reach.To { return reach.To{Private: d.Private, CA: d.Trust} }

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
	return d.to().Check()
}

// Test implements connect.System.
func (d Directory) Test(ctx context.Context) error {
	c, err := d.open(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	found, err := c.Search(ldap.NewSearchRequest(d.Base, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 1, int(patience.Seconds()), false, people, []string{"1.1"}, nil))
	if err != nil && !ldap.IsErrorWithCode(err, ldap.LDAPResultSizeLimitExceeded) { // which means that there is more than one
		return explain(err)
	}
	if err == nil && len(found.Entries) == 0 {
		return doc.NewCause("nobody_found", "the directory shows nobody", "check where people are, and what the account may read")
	}
	return d.checkGroups(c)
}

// Run implements connect.System: it looks up those who signed in, and expels who is gone.
func (d Directory) Run(ctx context.Context, t *connect.Task) error {
	from := name + ":" + t.Name()
	for {
		guests, err := t.People().Guests(from)
		if err != nil {
			return err
		}
		if err := d.look(ctx, t.People(), guests); err != nil {
			return err
		}
		t.Answered(ctx)
		if !background.Pause(ctx, period) {
			return nil
		}
	}
}

func (d Directory) look(ctx context.Context, people *auth.Auth, guests []auth.User) error {
	c, err := d.open(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	var trouble error
	for _, u := range guests { // an error about one user must not keep the others signed in
		valid, err := d.stillValid(ctx, c, people, u)
		if doc.CodeOf(err) == doc.NotFound || err == nil && !valid {
			err = people.Expel(ctx, auth.Guest{Name: u.Name, From: u.From}) // with other rights they come back at once
		}
		trouble = cmp.Or(trouble, err)
	}
	return trouble
}

// stillValid reports whether the directory has a user with the same identity, role and scope as at sign-in.
func (d Directory) stillValid(ctx context.Context, c *ldap.Conn, people *auth.Auth, u auth.User) (bool, error) {
	login, _ := people.ExternalLogin(u.Name)
	who, err := d.find(c, login)
	if err != nil || hasLockTime(who) { // the sign-in removed any earlier lock time
		return false, err
	}
	g, err := d.guest(c, who, login)
	if err != nil {
		return false, err
	}
	return people.Reconfirm(ctx, u, g)
}

// prove signs somebody in.
func (d Directory) prove(ctx context.Context, which, person, password string) (auth.Guest, error) {
	c, err := d.open(ctx)
	if err != nil {
		return auth.Guest{}, unavailable(err)
	}
	defer c.Close()
	who, err := d.find(c, person)
	if err != nil {
		return auth.Guest{}, unavailable(err)
	}
	g, err := d.guest(c, who, person)
	if err != nil {
		return auth.Guest{}, unavailable(err)
	}
	if err := c.Bind(who.DN, password); err != nil { // Bind refuses an empty password, which would prove nothing
		if ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword, ldap.LDAPResultUnwillingToPerform, ldap.LDAPResultInappropriateAuthentication) {
			return auth.Guest{}, doc.Errorf(doc.Unauthorized, "user name or password is wrong")
		}
		return auth.Guest{}, unavailable(explain(err))
	}
	if hasLockTime(who) {
		if err := d.checkUnlocked(ctx, person); err != nil {
			return auth.Guest{}, unavailable(err)
		}
	}
	g.From = name + ":" + which
	return g, nil
}

// checkUnlocked returns NotFound if an account still has a lock time after a
// successful bind, as on a server that records locks without enforcing them.
func (d Directory) checkUnlocked(ctx context.Context, person string) error {
	c, err := d.open(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	who, err := d.find(c, person)
	if err == nil && hasLockTime(who) {
		return doc.Errorf(doc.NotFound, "the account is locked in the directory")
	}
	return err
}

func unavailable(err error) error {
	if doc.CodeOf(err) == doc.NotFound {
		return err
	}
	return doc.Errorf(doc.Unavailable, "the directory does not answer, so only users with a password of this site can sign in: %w", err)
}

// open connects, encrypted, and signs in as the account that looks people up.
func (d Directory) open(ctx context.Context) (*ldap.Conn, error) {
	u, err := url.Parse(d.Address)
	if err != nil {
		return nil, err
	}
	var c *ldap.Conn
	if u.Scheme == "ldaps" {
		line, err := d.to().Dial(ctx, "tcp", u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(line, true)
		c.SetTimeout(patience)
		c.Start()
	} else {
		line, encrypted, _, err := d.to().Greet(ctx, u.Host)
		if err != nil {
			return nil, err
		}
		c = ldap.NewConn(line, false)
		c.SetTimeout(patience)
		c.Start()
		if err := c.StartTLS(encrypted); err != nil {
			return nil, errors.Join(explain(err), c.Close())
		}
	}
	if d.User != "" {
		err = c.Bind(d.User, d.Password)
	}
	if err != nil {
		return nil, errors.Join(explain(err), c.Close())
	}
	return c, nil
}

// explain says what went wrong, and what to do.
func explain(err error) error {
	var answer *ldap.Error
	if !errors.As(err, &answer) {
		return reach.Explain(err)
	}
	switch answer.ResultCode {
	case ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword:
		return doc.NewCause("account_refused", "the directory refuses the account that looks people up", "enter its name and password again")
	case ldap.LDAPResultNoSuchObject:
		return doc.NewCause("no_such_place", "the directory has no such place", "correct where people are")
	case ldap.LDAPResultInsufficientAccessRights, ldap.LDAPResultOperationsError:
		return doc.NewCause("may_not_look", "the directory does not let this account look people up", "enter an account that may")
	case ldap.ErrorNetwork:
		return reach.Explain(answer.Err)
	}
	return doc.NewCause("directory_error", "the directory answers: %[1]s", "see its own log", ldap.LDAPResultCodeMap[answer.ResultCode])
}
