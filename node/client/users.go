package client

import (
	"context"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc/accessscope"
)

// User is a person who can sign in.
type User struct {
	Name      string    `json:"name"`
	Role      string    `json:"role"`
	CreatedAt time.Time `json:"created_at"`
	ChangedAt time.Time `json:"changed_at"`
	Invited   bool      `json:"invited,omitempty"` // has not chosen a password yet
	// SeenAt is when the user was last active, or nil if that is unknown.
	SeenAt *time.Time `json:"seen_at,omitempty"`
	// Sees is the user's access scope. If it is nil, the user sees all documents.
	Sees *accessscope.Scope `json:"sees,omitempty"`
	// Suspended is true if the user's sign-in and API keys are blocked.
	Suspended bool `json:"suspended,omitempty"`
}

// UserLink is a single-use link to the page on which a user chooses a password.
type UserLink struct {
	URL     string    `json:"url"`
	Expires time.Time `json:"expires"`
}

// Users returns all users.
func (c *Client) Users(ctx context.Context) ([]User, error) {
	var out []User
	err := c.get(ctx, prefix+"/users", nil, &out)
	return out, err
}

// AddUser adds a user, who then chooses a password through the link from CreateUserLink.
func (c *Client) AddUser(ctx context.Context, name, role string) (User, error) {
	return c.AddUserWithScope(ctx, name, role, accessscope.Scope{})
}

// AddUserWithScope is like AddUser, and limits the user to an access scope from the start.
func (c *Client) AddUserWithScope(ctx context.Context, name, role string, scope accessscope.Scope) (User, error) {
	in := struct {
		Name string            `json:"name"`
		Role string            `json:"role"`
		Sees accessscope.Scope `json:"sees,omitzero"`
	}{name, role, scope}
	var out User
	err := c.send(ctx, http.MethodPost, prefix+"/users", in, &out)
	return out, err
}

// CreateUserLink creates the single-use link with which a user chooses a password.
func (c *Client) CreateUserLink(ctx context.Context, name string) (UserLink, error) {
	var out UserLink
	err := c.call(ctx, request{method: http.MethodPost, path: prefix + "/users/" + segment(name) + "/link"}, &out)
	return out, err
}

// SetRole changes a user's role. The user must then sign in again.
func (c *Client) SetRole(ctx context.Context, name, role string) error {
	in := struct {
		Role string `json:"role"`
	}{role}
	return c.send(ctx, http.MethodPut, prefix+"/users/"+segment(name), in, nil)
}

// SetUserScope sets a user's access scope. The zero value allows all documents.
func (c *Client) SetUserScope(ctx context.Context, name string, s accessscope.Scope) error {
	return c.send(ctx, http.MethodPut, prefix+"/users/"+segment(name)+"/scope", s, nil)
}

// DeleteUser removes a user.
func (c *Client) DeleteUser(ctx context.Context, name string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: prefix + "/users/" + segment(name)}, nil)
}

// RequireMFA sets which users must use a second factor (MFA): "admins", "all", or "" for none.
func (c *Client) RequireMFA(ctx context.Context, policy string) error {
	in := struct {
		Required string `json:"required"`
	}{policy}
	return c.send(ctx, http.MethodPut, prefix+"/second-factor", in, nil)
}

// ResetMFA resets a user's second factor, for example after the phone is lost.
func (c *Client) ResetMFA(ctx context.Context, name string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: prefix + "/users/" + segment(name) + "/second-factor"}, nil)
}
