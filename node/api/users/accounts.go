package users

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// server holds the services that the handlers of CoreRoutes call.
type server struct {
	auth     *auth.Auth
	payments api.PaymentSettings // may be nil
}

// CoreRoutes returns the sign-in pages and the API routes for sessions, users and API keys. payments may be nil.
func CoreRoutes(a *auth.Auth, payments api.PaymentSettings) []api.Route {
	s := &server{auth: a, payments: payments}
	return slices.Concat(s.accountRoutes(), s.userRoutes(), s.keyRoutes(), s.signInPages())
}

// accountRoutes returns the API routes for first-time setup, signing in and out, and the caller's own account.
func (s *server) accountRoutes() []api.Route {
	return []api.Route{
		{Method: "POST", Path: api.Prefix + "/setup", Perm: auth.Public, Action: "user.setup", Handle: s.setup, Summary: "Create the first administrator", Body: SetupRequest{}, Answer: Identity{}, Status: fiber.StatusCreated},
		{Method: "POST", Path: api.Prefix + "/login", Perm: auth.Public, Action: "session.open", Handle: s.login, Summary: "Sign in with a password", Body: LoginRequest{}, Answer: Identity{}},
		{Method: "POST", Path: api.Prefix + "/logout", Perm: auth.Account, Action: "session.close", Handle: s.logout, Summary: "Sign out", Status: fiber.StatusNoContent},
		{Method: "GET", Path: api.Prefix + "/me", Perm: auth.Known, Handle: s.me, Summary: "Get the caller's identity", Answer: Identity{}},
		{Method: "PUT", Path: api.Prefix + "/me/password", Perm: auth.Account, Action: "user.password", Handle: s.ownPassword, Summary: "Change your password", Body: PasswordRequest{}, Answer: Identity{}},
		{Method: "DELETE", Path: api.Prefix + "/me/sessions", Perm: auth.Account, Action: "session.close_all", Handle: s.closeAll, Summary: "End all your sessions", Status: fiber.StatusNoContent},
	}
}

// userRoutes returns the API routes with which administrators manage users.
func (s *server) userRoutes() []api.Route {
	const base = api.Prefix + "/users"
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.Users, Handle: s.users, Summary: "List users", Answer: []auth.User{}},
		{Method: "POST", Path: base, Perm: auth.Users, Action: "user.create", Handle: s.createUser, Summary: "Create a user", Body: UserRequest{}, Answer: auth.User{}, Status: fiber.StatusCreated},
		{Method: "PUT", Path: base + "/:user", Perm: auth.Users, Action: "user.change", Handle: s.changeUser, Summary: "Change a user's role or password", Body: UserChange{}, Status: fiber.StatusNoContent},
		{Method: "POST", Path: base + "/:user/link", Perm: auth.Users, Action: "user.link", Handle: s.linkUser, Summary: "Create a one-time password link", Answer: UserLink{}, Status: fiber.StatusCreated},
		{Method: "DELETE", Path: base + "/:user/second-factor", Perm: auth.Users, Action: "user.second_off", Handle: s.dropSecond, Summary: "Reset a user's second factors", Status: fiber.StatusNoContent},
		{Method: "DELETE", Path: base + "/:user", Perm: auth.Users, Action: "user.delete", Handle: s.deleteUser, Summary: "Delete a user", Status: fiber.StatusNoContent},
	}
}

// keyRoutes returns the API routes that list, create and delete API keys.
func (s *server) keyRoutes() []api.Route {
	const base = api.Prefix + "/api-keys"
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.Keys, Handle: s.keys, Summary: "List API keys", Answer: []auth.Key{}},
		{Method: "POST", Path: base, Perm: auth.Keys, Action: "key.create", Handle: s.createKey, Summary: "Create an API key", Body: KeyRequest{}, Answer: NewKey{}, Status: fiber.StatusCreated},
		{Method: "DELETE", Path: base + "/:key", Perm: auth.Keys, Action: "key.delete", Handle: s.deleteKey, Summary: "Delete an API key", Status: fiber.StatusNoContent},
	}
}

// The bodies of account, user and key routes.
type (
	// SetupRequest is the request body that creates the first administrator. Token is the setup token that
	// authorises the request.
	SetupRequest struct {
		Token    string `json:"token"`
		Name     string `json:"name"`
		Password string `json:"password"`
	}
	// LoginRequest is the request body for signing in with a password.
	LoginRequest struct {
		Name     string `json:"name"`
		Password string `json:"password"`
		Code     string `json:"code,omitempty"` // one-time code from an authenticator app, if the user has a second factor
	}
	// PasswordRequest is the request body with which users change their own password.
	PasswordRequest struct {
		Old string `json:"old"`
		New string `json:"new"`
	}
	// UserRequest is the request body that creates a user.
	UserRequest struct {
		Name     string    `json:"name"`
		Password string    `json:"password,omitempty"`
		Role     auth.Role `json:"role"`

		DisplayName string            `json:"display_name,omitempty"`
		Sees        accessscope.Scope `json:"sees,omitzero"` // access scope: which documents the user may see; by default all
	}
	// UserLink is a one-time link to the page on which a user chooses a password.
	UserLink struct {
		URL     string    `json:"url"`
		Expires time.Time `json:"expires"`
	}
	// UserChange is the request body that changes a user's password or role. A nil field is left unchanged.
	UserChange struct {
		Password *string    `json:"password,omitempty"`
		Role     *auth.Role `json:"role,omitempty"`

		DisplayName *string `json:"display_name,omitempty"`
	}
	// KeyRequest is the request body that creates an API key. If ExpiresAt is nil, the key never expires.
	KeyRequest struct {
		Name      string             `json:"name"`
		Role      auth.Role          `json:"role"`
		ExpiresAt *time.Time         `json:"expires_at,omitempty"`
		From      []string           `json:"from,omitempty"`    // for a scanning device: the network addresses from which it may send mail without a password
		Sees      *accessscope.Scope `json:"sees,omitempty"`    // access scope: which documents the key may see; nil means all
		Service   bool               `json:"service,omitempty"` // the key has no owner
	}
	// NewKey is the response that contains a newly created API key and its secret. Login and Password are set only
	// for a scanning device, and are meant to be typed into that device.
	NewKey struct {
		Key      auth.Key `json:"key"`
		Secret   string   `json:"secret"` // rk_<id>_<secret>
		Login    string   `json:"login,omitempty"`
		Password string   `json:"password,omitempty"`
	}
	// Identity is the JSON response that describes the authenticated caller and the caller's permissions.
	Identity struct {
		Kind        auth.Kind         `json:"kind"`
		Name        string            `json:"name"`
		Role        auth.Role         `json:"role"`
		Permissions []auth.Permission `json:"permissions"`
		Expires     *time.Time        `json:"expires,omitempty"` // of the session
	}
)

// identity responds with the caller's name, role and permissions as JSON.
func (s *server) identity(c *api.Request) error {
	id := Identity{Kind: c.Principal().Kind, Name: c.Principal().Name, Role: c.Principal().Role, Permissions: c.Principal().Role.Permissions()}
	if c.Session() != nil {
		id.Expires = &c.Session().Expires
	}
	return c.JSON(id)
}

// setup creates the first administrator from the JSON body, signs that user in and responds with the user's
// identity.
func (s *server) setup(c *api.Request) error {
	in := c.Input().(*SetupRequest)
	sess, err := s.auth.Setup(c.Context(), in.Token, in.Name, in.Password)
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

// login signs a user in with the name, password and optional one-time code in the JSON body. It starts a session
// and responds with the user's identity.
func (s *server) login(c *api.Request) error {
	in := c.Input().(*LoginRequest)
	c.AuditSignInName(in.Name)
	sess, err := s.auth.Login(c.Context(), in.Name, in.Password, c.ClientIP())
	var half *auth.MFARequiredError
	if errors.As(err, &half) && in.Code != "" {
		sess, err = s.auth.ConfirmTOTP(c.Context(), half.Token, in.Code, c.ClientIP())
	}
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

// logout ends the caller's session and makes the browser discard it.
func (s *server) logout(c *api.Request) error {
	c.SignOut()
	return s.auth.Logout(c.Context(), c.Session().Token)
}

// me responds with the caller's name, role and permissions as JSON.
func (s *server) me(c *api.Request) error { return s.identity(c) }

// ownPassword changes the caller's own password, starts a new session and responds with the caller's identity.
func (s *server) ownPassword(c *api.Request) error {
	in := c.Input().(*PasswordRequest)
	if err := c.Audit(s.auth.ChangePassword(c.Context(), c.Principal().ID, in.Old, in.New, c.ClientIP())); err != nil {
		return err
	}
	sess, err := s.auth.OpenSession(c.Context(), c.Principal().ID)
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

// closeAll ends all of the caller's sessions, on every device.
func (s *server) closeAll(c *api.Request) error {
	c.SignOut()
	return s.auth.SignOutEverywhere(c.Context(), c.Principal().ID)
}

// users responds with all user accounts as JSON.
func (s *server) users(c *api.Request) error {
	users, err := s.auth.ListUsers()
	if err != nil {
		return err
	}
	return c.JSON(users)
}

// createUser creates a user from the JSON body and responds with the new user. The password is optional.
func (s *server) createUser(c *api.Request) error {
	in := c.Input().(*UserRequest)
	user := auth.LocalUser{Name: in.Name, Role: in.Role, Sees: in.Sees}
	if in.Password != "" {
		user.Password = &in.Password
	}
	if err := s.auth.CheckDisplayName(in.Name, in.DisplayName); err != nil {
		return err
	}
	u, err := addUser(c, s.auth, user)
	if c.Audit(err) == nil && in.DisplayName != "" {
		err = s.auth.SetDisplayName(c.Context(), u.Name, in.DisplayName)
		u.DisplayName = s.auth.UserDisplayName(u.Name)
	}
	if err != nil {
		return err
	}
	return c.JSON(u)
}

// linkUser creates a one-time link with which the user named in the URL path chooses a password. It responds with
// the link as JSON.
func (s *server) linkUser(c *api.Request) error {
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	link, err := s.auth.NewLink(c.Context(), name)
	if err != nil {
		return err
	}
	return c.JSON(UserLink{URL: c.Origin() + link.Path(), Expires: link.Expires})
}

// changeUser sets the display name, role or password of the user named in the URL path.
func (s *server) changeUser(c *api.Request) error {
	in := c.Input().(*UserChange)
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	if in.Password == nil && in.Role == nil && in.DisplayName == nil {
		return doc.Errorf(doc.Invalid, "specify a password, a role, or both")
	}
	var changed []string // the audit event names what was changed, even if a later part is refused
	change := func(detail string, apply func() error) {
		if err != nil {
			return
		}
		if err = apply(); err == nil {
			changed = append(changed, detail)
			c.SetAuditDetail(strings.Join(changed, "; "))
			c.AuditDone()
		}
	}
	if in.DisplayName != nil {
		change("display_name="+*in.DisplayName, func() error { return s.auth.SetDisplayName(c.Context(), name, *in.DisplayName) })
	}
	if in.Role != nil {
		change(string(*in.Role), func() error { return s.auth.SetRole(c.Context(), name, *in.Role) })
	}
	if in.Password != nil {
		change("password", func() error { return s.auth.SetPassword(c.Context(), name, *in.Password) })
	}
	return err
}

// deleteUser deletes the user named in the URL path.
func (s *server) deleteUser(c *api.Request) error {
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	return removeUser(c, s.auth, name)
}

// dropSecond removes all second authentication factors of the user named in the URL path.
func (s *server) dropSecond(c *api.Request) error {
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	return resetSecondFactors(c, s.auth, name)
}

// keys responds with all API keys as JSON.
func (s *server) keys(c *api.Request) error {
	keys, err := s.auth.ListKeys()
	if err != nil {
		return err
	}
	return c.JSON(keys)
}

// createKey creates an API key from the JSON body and responds with the key and its secret. A key for a scanning
// device also gets a login name and password.
func (s *server) createKey(c *api.Request) error {
	in := c.Input().(*KeyRequest)
	key, secret, err := addKey(c, s.auth, *in)
	if err != nil {
		return err
	}
	out := NewKey{Key: key, Secret: secret}
	if in.Role == auth.Station || len(in.From) > 0 {
		if out.Login, out.Password, err = s.auth.IssueStationLogin(c.Context(), key.ID, in.From); err != nil {
			return errors.Join(err, s.auth.DeleteKey(c.Context(), key.ID))
		}
	}
	return c.JSON(out)
}

// deleteKey deletes the API key named in the URL path.
func (s *server) deleteKey(c *api.Request) error {
	return s.auth.DeleteKey(c.Context(), c.RawParam("key"))
}
