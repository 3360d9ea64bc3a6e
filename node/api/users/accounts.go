package users

import (
	"errors"
	"slices"
	"time"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// server holds the services that the handlers of CoreRoutes call.
type server struct {
	auth *auth.Auth
}

// CoreRoutes returns the sign-in pages and the API routes for sessions, users and API keys.
func CoreRoutes(a *auth.Auth) []api.Route {
	s := &server{auth: a}
	return slices.Concat(s.accountRoutes(), s.userRoutes(), s.keyRoutes(), s.signInPages())
}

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

func (s *server) userRoutes() []api.Route {
	const base = api.Prefix + "/users"
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.Users, Handle: s.users, Summary: "List users", Answer: []auth.User{}},
		{Method: "POST", Path: base, Perm: auth.Users, Action: "user.create", Handle: s.createUser, Summary: "Create a user", Body: UserRequest{}, Answer: auth.User{}, Status: fiber.StatusCreated},
		{Method: "PUT", Path: base + "/:user", Perm: auth.Users, Action: "user.change", Handle: s.changeUser, Summary: "Change a user's role or password", Body: UserChange{}, Status: fiber.StatusNoContent},
		{Method: "POST", Path: base + "/:user/link", Perm: auth.Users, Action: "user.link", Handle: s.linkUser, Summary: "Create a one-time password link", Answer: UserLink{}, Status: fiber.StatusCreated},
		{Method: "DELETE", Path: base + "/:user/second", Perm: auth.Users, Action: "user.second_off", Handle: s.dropSecond, Summary: "Reset a user's second factors", Status: fiber.StatusNoContent},
		{Method: "DELETE", Path: base + "/:user", Perm: auth.Users, Action: "user.delete", Handle: s.deleteUser, Summary: "Delete a user", Status: fiber.StatusNoContent},
	}
}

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
	// SetupRequest makes the first admin.
	SetupRequest struct {
		Token    string `json:"token"`
		Name     string `json:"name"`
		Password string `json:"password"`
	}
	// LoginRequest signs in.
	LoginRequest struct {
		Name     string `json:"name"`
		Password string `json:"password"`
		Code     string `json:"code,omitempty"` // that the person's phone shows, if they have a second factor
	}
	// PasswordRequest changes the own password.
	PasswordRequest struct {
		Old string `json:"old"`
		New string `json:"new"`
	}
	// UserRequest adds a user.
	UserRequest struct {
		Name     string    `json:"name"`
		Password string    `json:"password,omitempty"`
		Role     auth.Role `json:"role"`
	}
	// UserLink opens the page on which a user chooses a password.
	UserLink struct {
		URL     string    `json:"url"`
		Expires time.Time `json:"expires"`
	}
	// UserChange changes a user; what is left out stays.
	UserChange struct {
		Password *string    `json:"password,omitempty"`
		Role     *auth.Role `json:"role,omitempty"`
	}
	// KeyRequest makes an API key; without expires_at it never expires.
	KeyRequest struct {
		Name      string       `json:"name"`
		Role      auth.Role    `json:"role"`
		ExpiresAt *time.Time   `json:"expires_at,omitempty"`
		From      []string     `json:"from,omitempty"` // of a station: its addresses, from which mail needs no password
		Sees      *sight.Sight `json:"sees,omitempty"` // which documents its holder sees; left out: all
	}
	// NewKey is a new API key with its secret. A station also has what can be typed into a device.
	NewKey struct {
		Key      auth.Key `json:"key"`
		Secret   string   `json:"secret"` // rk_<id>_<secret>
		Login    string   `json:"login,omitempty"`
		Password string   `json:"password,omitempty"`
	}
	// Identity is who is asking and what they may do.
	Identity struct {
		Kind        auth.Kind         `json:"kind"`
		Name        string            `json:"name"`
		Role        auth.Role         `json:"role"`
		Permissions []auth.Permission `json:"permissions"`
		Expires     *time.Time        `json:"expires,omitempty"` // of the session
	}
)

// identity renders who is asking.
func (s *server) identity(c *api.Request) error {
	id := Identity{Kind: c.Who().Kind, Name: c.Who().Name, Role: c.Who().Role, Permissions: c.Who().Role.Permissions()}
	if c.Session() != nil {
		id.Expires = &c.Session().Expires
	}
	return c.JSON(id)
}

func (s *server) setup(c *api.Request) error {
	in := c.Input().(*SetupRequest)
	sess, err := s.auth.Setup(c.Context(), in.Token, in.Name, in.Password)
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

func (s *server) login(c *api.Request) error {
	in := c.Input().(*LoginRequest)
	c.AuditSignInName(in.Name)
	sess, err := s.auth.Login(c.Context(), in.Name, in.Password, c.From())
	var half *auth.MFARequiredError
	if errors.As(err, &half) && in.Code != "" {
		sess, err = s.auth.ConfirmTOTP(c.Context(), half.Token, in.Code, c.From())
	}
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

func (s *server) logout(c *api.Request) error {
	c.SignOut()
	return s.auth.Logout(c.Context(), c.Session().Token)
}

func (s *server) me(c *api.Request) error { return s.identity(c) }

func (s *server) ownPassword(c *api.Request) error {
	in := c.Input().(*PasswordRequest)
	if err := s.auth.ChangePassword(c.Context(), c.Who().ID, in.Old, in.New, c.From()); err != nil {
		return err
	}
	sess, err := s.auth.OpenSession(c.Context(), c.Who().ID)
	if err != nil {
		return err
	}
	c.StartSession(sess)
	return s.identity(c)
}

func (s *server) closeAll(c *api.Request) error {
	c.SignOut()
	return s.auth.SignOutEverywhere(c.Context(), c.Who().ID)
}

func (s *server) users(c *api.Request) error {
	users, err := s.auth.ListUsers()
	if err != nil {
		return err
	}
	return c.JSON(users)
}

func (s *server) createUser(c *api.Request) error {
	in := c.Input().(*UserRequest)
	add := func() (auth.User, error) { return s.auth.CreateUser(c.Context(), in.Name, in.Password, in.Role) }
	if in.Password == "" {
		add = func() (auth.User, error) { return s.auth.AddUser(c.Context(), in.Name, in.Role) }
	}
	u, err := add()
	if err != nil {
		return err
	}
	return c.JSON(u)
}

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

func (s *server) changeUser(c *api.Request) error {
	in := c.Input().(*UserChange)
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	if in.Password == nil && in.Role == nil {
		return doc.Errorf(doc.Invalid, "specify a password, a role, or both")
	}
	if in.Role != nil {
		if err := s.auth.SetRole(c.Context(), name, *in.Role); err != nil {
			return err
		}
	}
	if in.Password != nil {
		return s.auth.SetPassword(c.Context(), name, *in.Password)
	}
	return nil
}

func (s *server) deleteUser(c *api.Request) error {
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	return s.auth.DeleteUser(c.Context(), name)
}

func (s *server) dropSecond(c *api.Request) error {
	name, err := c.Param("user")
	if err != nil {
		return err
	}
	return s.auth.ResetSecondFactors(c.Context(), name)
}

func (s *server) keys(c *api.Request) error {
	keys, err := s.auth.ListKeys()
	if err != nil {
		return err
	}
	return c.JSON(keys)
}

func (s *server) createKey(c *api.Request) error {
	in := c.Input().(*KeyRequest)
	var expires time.Time
	if in.ExpiresAt != nil {
		expires = *in.ExpiresAt
	}
	key, secret, err := s.auth.CreateKey(c.Context(), c.Who().String(), in.Name, in.Role, expires)
	if err != nil {
		return err
	}
	if in.Sees != nil { // nobody has the secret yet
		c.Detail(string(in.Role) + ": " + in.Sees.String())
		err := c.Known(*in.Sees)
		if err == nil {
			err = s.auth.SetKeyScope(c.Context(), key.ID, *in.Sees)
		}
		if err != nil {
			return errors.Join(err, s.auth.DeleteKey(c.Context(), key.ID))
		}
		key.Sees = in.Sees
	}
	out := NewKey{Key: key, Secret: secret}
	if in.Role == auth.Station || len(in.From) > 0 {
		if out.Login, out.Password, err = s.auth.IssueStationLogin(c.Context(), key.ID, in.From); err != nil {
			return errors.Join(err, s.auth.DeleteKey(c.Context(), key.ID))
		}
	}
	return c.JSON(out)
}

func (s *server) deleteKey(c *api.Request) error {
	return s.auth.DeleteKey(c.Context(), c.RawParam("key"))
}
