// Package users serves the pages that manage users, the API keys of devices and programs, and each user's own
// account.
//
// Nobody can choose another user's password. One-time links and secrets are shown once and never logged. The pages
// work without JavaScript.
package users

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/auth/passkey"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// menuSection is the menu entry that these pages belong to.
const menuSection = "people"

// Site holds the node's services that the user and key pages need.
type Site struct {
	Auth  *auth.Auth
	Types func(context.Context) ([]doc.Type, error)
	// Sources lists the connections through which documents arrive. Each is written as it appears in a document's
	// record, such as "bucket:scans".
	Sources  func() []string
	Passkeys passkey.Keys
	// FindRule returns a rule of the language models that names a source. It may be nil.
	FindRule func(source string) (rule string, found bool)
}

// handlers implements the routes for users, API keys and accounts.
type handlers struct {
	auth *auth.Auth
	deps Site
}

// Routes returns the routes for users, API keys and accounts.
func Routes(deps Site) []api.Route {
	h := handlers{deps.Auth, deps}
	return append(slices.Concat(h.scopeRoutes(), h.secondFactorRoutes(), h.savedViewRoutes(), h.keyPolicyRoutes(), h.securityPolicyRoutes(), h.suspensionRoutes()), []api.Route{
		{Method: "GET", Path: "/people", Perm: auth.Users, Page: true, Summary: "List users", Handle: h.usersPage},
		forms.Form{Path: "/people", Perm: auth.Users, Action: "user.create", Summary: "Create a user", Do: h.addUser, Again: h.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/role", Perm: auth.Users, Action: "user.change", Summary: "Change a role", Do: h.setRole, Again: h.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/name", Perm: auth.Users, Action: "user.change", Summary: "Change a display name", Do: h.setDisplayName, Again: h.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/link", Perm: auth.Users, Action: "user.link", Summary: "Create a one-time password link", Do: h.createPasswordLink, Again: h.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/remove", Perm: auth.Users, Action: "user.delete", Summary: "Delete a user", Do: h.deleteUser, Again: h.renderUsersWithError}.Route(),
		{Method: "GET", Path: "/keys", Perm: auth.Keys, Page: true, Summary: "List API keys", Handle: h.keysPage},
		forms.Form{Path: "/keys", Perm: auth.Keys, Action: "key.create", Summary: "Create an API key", Do: h.createKey, Again: h.renderKeysWithError}.Route(),
		forms.Form{Path: "/keys/:key/remove", Perm: auth.Keys, Action: "key.delete", Summary: "Delete an API key", Do: h.removeKey, Again: h.renderKeysWithError}.Route(),
		{Method: "GET", Path: "/account", Perm: auth.Account, Page: true, Summary: "Show your account", Handle: h.accountPage},
		{Method: "POST", Path: "/account/password", Perm: auth.Account, Page: true, Action: "user.password", Summary: "Change your password", Handle: h.changePassword},
		{Method: "POST", Path: "/account/language", Perm: auth.Account, Page: true, Action: "user.language", Summary: "Choose a language", Handle: h.setLanguage},
		{Method: "POST", Path: "/account/leave", Perm: auth.Account, Page: true, Action: "session.close_all", Summary: "Sign out everywhere", Handle: h.signOutEverywhere},
		{Method: "POST", Path: "/account/second", Perm: auth.Account, Page: true, Action: "user.second", Summary: "Enable your second factor", Handle: h.setUpTOTP},
		{Method: "POST", Path: "/account/second/off", Perm: auth.Account, Page: true, Action: "user.second_off", Summary: "Disable your second factor", Handle: h.disableTOTP},
		forms.Form{Path: "/people/:user/second", Perm: auth.Users, Action: "user.second_off", Summary: "Reset a user's second factors", Do: h.resetSecondFactor, Again: h.renderUsersWithError}.Route(),
		{Method: "GET", Path: "/welcome", Perm: auth.Public, Page: true, Summary: "Show the form of a one-time password link", Handle: h.welcomePage},
		{Method: "POST", Path: "/welcome", Perm: auth.Public, Page: true, Action: "user.password", Summary: "Choose a password", Handle: h.setPasswordByLink},
	}...)
}

// usersPage renders the list of users.
func (h handlers) usersPage(r *api.Request) error {
	return h.renderUsers(r, ui.UserList{MFAPolicySaved: r.Query("saved") == "second"})
}

// renderUsers adds the users and the second-factor policy to view and renders the users page.
func (h handlers) renderUsers(r *api.Request, view ui.UserList) error {
	users, err := h.auth.ListUsers()
	if err != nil {
		return err
	}
	keys, err := h.auth.ListKeys()
	if err != nil {
		return err
	}
	keyNames := map[string][]string{}
	for _, key := range keys {
		keyNames[key.Owner] = append(keyNames[key.Owner], key.Name)
	}
	view.Frame = r.Frame(menuSection)
	view.Policy, _ = h.policyFields()
	if view.NewScope, err = h.scopeChoices(r, accessscope.Scope{}); err != nil {
		return err
	}
	if view.Roles == nil {
		view.Roles = roleOptions(auth.Reviewer)
	}
	for _, d := range []auth.MFAPolicy{auth.MFAOptional, auth.MFAForAdmins, auth.MFAForAll} {
		view.Demands = append(view.Demands, ui.Option{Value: string(d), Selected: d == h.auth.MFAPolicy()})
	}
	for _, u := range users {
		view.List = append(view.List, ui.UserRow{
			Name: u.Name, DisplayName: u.DisplayName, Role: string(u.Role), Roles: roleOptions(u.Role), Invited: u.Invited, AddedAt: u.CreatedAt, SeenAt: timeOrZero(u.SeenAt),
			From: u.From, Second: h.auth.HasTOTP(u.Name) || h.auth.HasPasskey(u.Name), Sees: h.scopeSize(u.Sees), Self: r.Principal().Kind == auth.ByPassword && r.Principal().ID == u.Name,
			Suspended: u.Suspended, Keys: strings.Join(keyNames[u.Name], ", "), Rule: h.ruleFor(auth.ByPassword, u.Name),
		})
	}
	return r.Render(ui.PagePeople, view)
}

// renderUsersWithError renders the users page with the submitted input and errorMessage.
func (h handlers) renderUsersWithError(r *api.Request, form url.Values, errorMessage string) error {
	view := ui.UserList{Error: errorMessage}
	if form.Has("name") { // the form for a new user
		view.Name, view.NewDisplayName, view.Roles = form.Get("name"), form.Get("display_name"), roleOptions(auth.Role(form.Get("role")))
	}
	return h.renderUsers(r, view)
}

// roleOptions returns the options of the role selector.
func roleOptions(selected auth.Role) []ui.Option {
	var out []ui.Option
	for _, r := range auth.Roles {
		out = append(out, ui.Option{Value: string(r), Selected: r == selected})
	}
	return out
}

// ruleFor returns a rule of the language models that names a user or key, or "".
func (h handlers) ruleFor(kind auth.Kind, id string) (rule string) {
	if h.deps.FindRule != nil {
		rule, _ = h.deps.FindRule(string(kind) + ":" + id)
	}
	return rule
}

// timeOrZero returns *t, or the zero time if t is nil.
func timeOrZero(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// addUser creates a user from the form, and renders a one-time link with which the new user chooses a password.
// The returned redirect URL is always empty.
func (h handlers) addUser(r *api.Request, form url.Values) (string, error) {
	displayName := form.Get("display_name")
	name := cmp.Or(strings.TrimSpace(form.Get("name")), auth.SuggestUserName(displayName))
	if err := h.auth.CheckDisplayName(name, displayName); err != nil {
		return "", err
	}
	u, err := addUser(r, h.auth, auth.LocalUser{Name: name, Role: auth.Role(form.Get("role")), Sees: parseScope(form)})
	if r.Audit(err) == nil {
		r.SetAuditSubject(u.Name)
		err = h.auth.SetDisplayName(r.Context(), u.Name, displayName)
	}
	if err != nil {
		return "", err
	}
	return h.renderNewLink(r, u.Name)
}

// renderNewLink creates a one-time password link for the user with the given name, and shows it on the users page.
// The link is shown only once. The returned redirect URL is always empty.
func (h handlers) renderNewLink(r *api.Request, name string) (string, error) {
	link, err := h.auth.NewLink(r.Context(), name)
	if r.Audit(err) != nil {
		return "", err
	}
	return "", h.renderUsers(r, ui.UserList{Link: &ui.PasswordLink{User: h.auth.UserDisplayName(link.User), URL: r.Origin() + link.Path(), Expires: link.Expires}})
}

// createPasswordLink creates and shows a one-time password link for the user named in the URL path. The returned
// redirect URL is always empty.
func (h handlers) createPasswordLink(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return h.renderNewLink(r, name)
}

// setRole changes the role of the user named in the path and returns the URL to redirect to.
func (h handlers) setRole(r *api.Request, form url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", h.auth.SetRole(r.Context(), name, auth.Role(form.Get("role")))
}

// setDisplayName changes the display name of the user named in the path and returns the URL to redirect to.
func (h handlers) setDisplayName(r *api.Request, form url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	r.SetAuditDetail("display_name=" + form.Get("display_name"))
	return "/people", h.auth.SetDisplayName(r.Context(), name, form.Get("display_name"))
}

// resetSecondFactor removes the second factors of the user named in the URL path, for example after a lost phone.
// It returns the URL to redirect to.
func (h handlers) resetSecondFactor(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", resetSecondFactors(r, h.auth, name)
}

// deleteUser deletes the user named in the path and returns the URL to redirect to.
func (h handlers) deleteUser(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", removeUser(r, h.auth, name)
}
