// Package users serves the pages that manage users, the API keys of devices and programs, and each user's own
// account.
//
// Nobody can choose another user's password. One-time links and secrets are shown once and never logged. The pages
// work without JavaScript.
package users

import (
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/auth/passkey"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// menuSection is the menu entry that these pages belong to.
const menuSection = "people"

// Site holds the node's services that the user and key pages need.
type Site struct {
	Auth  *auth.Auth
	Types func(context.Context) ([]doc.Type, error)
	// Sources returns the connections through which documents arrive, in the form in which records name the
	// submitter: bucket:scans.
	Sources  func() []string
	Passkeys passkey.Keys
}

// handlers implements the routes for users, API keys and accounts.
type handlers struct {
	auth *auth.Auth
	deps Site
}

// Routes returns the routes for users, API keys and accounts.
func Routes(s Site) []api.Route {
	p := handlers{s.Auth, s}
	return append(slices.Concat(p.scopeRoutes(), p.secondFactorRoutes(), p.savedViewRoutes()), []api.Route{
		{Method: "GET", Path: "/people", Perm: auth.Users, Page: true, Summary: "people", Handle: p.usersPage},
		forms.Form{Path: "/people", Perm: auth.Users, Action: "user.create", Summary: "add a person", Do: p.addUser, Again: p.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/role", Perm: auth.Users, Action: "user.change", Summary: "change a role", Do: p.setRole, Again: p.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/link", Perm: auth.Users, Action: "user.link", Summary: "make a link to choose a password", Do: p.createPasswordLink, Again: p.renderUsersWithError}.Route(),
		forms.Form{Path: "/people/:user/remove", Perm: auth.Users, Action: "user.delete", Summary: "remove a person", Do: p.deleteUser, Again: p.renderUsersWithError}.Route(),
		{Method: "GET", Path: "/keys", Perm: auth.Keys, Page: true, Summary: "keys", Handle: p.keysPage},
		forms.Form{Path: "/keys", Perm: auth.Keys, Action: "key.create", Summary: "make a key", Do: p.createKey, Again: p.renderKeysWithError}.Route(),
		forms.Form{Path: "/keys/:key/remove", Perm: auth.Keys, Action: "key.delete", Summary: "remove a key", Do: p.removeKey, Again: p.renderKeysWithError}.Route(),
		{Method: "GET", Path: "/account", Perm: auth.Account, Page: true, Summary: "one's own account", Handle: p.accountPage},
		{Method: "POST", Path: "/account/password", Perm: auth.Account, Page: true, Action: "user.password", Summary: "change one's password", Handle: p.changePassword},
		{Method: "POST", Path: "/account/language", Perm: auth.Account, Page: true, Action: "user.language", Summary: "choose a language", Handle: p.setLanguage},
		{Method: "POST", Path: "/account/leave", Perm: auth.Account, Page: true, Action: "session.close_all", Summary: "sign out everywhere", Handle: p.signOutEverywhere},
		{Method: "POST", Path: "/account/second", Perm: auth.Account, Page: true, Action: "user.second", Summary: "switch one's second factor on", Handle: p.setUpTOTP},
		{Method: "POST", Path: "/account/second/off", Perm: auth.Account, Page: true, Action: "user.second_off", Summary: "switch one's second factor off", Handle: p.disableTOTP},
		forms.Form{Path: "/people/:user/second", Perm: auth.Users, Action: "user.second_off", Summary: "take a second factor away whose phone is lost", Do: p.resetSecondFactor, Again: p.renderUsersWithError}.Route(),
		{Method: "GET", Path: "/welcome", Perm: auth.Public, Page: true, Summary: "where a one-time link leads", Handle: p.welcomePage},
		{Method: "POST", Path: "/welcome", Perm: auth.Public, Page: true, Action: "user.password", Summary: "choose a password", Handle: p.setPasswordByLink},
	}...)
}

// usersPage renders the list of users.
func (p handlers) usersPage(r *api.Request) error { return p.renderUsers(r, ui.People{}) }

// renderUsers adds the users and the second-factor policy to view and renders the users page.
func (p handlers) renderUsers(r *api.Request, view ui.People) error {
	users, err := p.auth.ListUsers()
	if err != nil {
		return err
	}
	view.Frame = r.Frame(menuSection)
	if view.Roles == nil {
		view.Roles = roleOptions(auth.Reviewer)
	}
	for _, d := range []auth.MFAPolicy{auth.MFAOptional, auth.MFAForAdmins, auth.MFAForAll} {
		view.Demands = append(view.Demands, ui.Option{Value: string(d), Selected: d == p.auth.MFAPolicy()})
	}
	for _, u := range users {
		view.List = append(view.List, ui.Person{
			Name: u.Name, Role: string(u.Role), Roles: roleOptions(u.Role), Invited: u.Invited, AddedAt: u.CreatedAt, SeenAt: timeOrZero(u.SeenAt),
			From: u.From, Second: p.auth.HasTOTP(u.Name) || p.auth.HasPasskey(u.Name), Sees: p.scopeSize(u.Sees), Self: r.Who().Kind == auth.ByPassword && r.Who().ID == u.Name,
		})
	}
	return r.Render(ui.PagePeople, view)
}

// renderUsersWithError renders the users page with the submitted input and the error message wrong.
func (p handlers) renderUsersWithError(r *api.Request, typed url.Values, wrong string) error {
	view := ui.People{Error: wrong}
	if typed.Has("name") { // the form for a new user
		view.Name, view.Roles = typed.Get("name"), roleOptions(auth.Role(typed.Get("role")))
	}
	return p.renderUsers(r, view)
}

// roleOptions returns the options of the role selector.
func roleOptions(selected auth.Role) []ui.Option {
	var out []ui.Option
	for _, r := range auth.Roles {
		out = append(out, ui.Option{Value: string(r), Selected: r == selected})
	}
	return out
}

// timeOrZero returns *t, or the zero time if t is nil.
func timeOrZero(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// addUser creates a user from the form and renders the one-time link with which they choose a password.
func (p handlers) addUser(r *api.Request, typed url.Values) (string, error) {
	u, err := p.auth.AddUser(r.Context(), typed.Get("name"), auth.Role(typed.Get("role")))
	if err != nil {
		return "", err
	}
	return p.renderNewLink(r, u.Name)
}

// renderNewLink creates a one-time link for the named user and renders the users page with it. The link is shown
// only once.
func (p handlers) renderNewLink(r *api.Request, name string) (string, error) {
	link, err := p.auth.NewLink(r.Context(), name)
	if err != nil {
		return "", err
	}
	return "", p.renderUsers(r, ui.People{Link: &ui.PersonalLink{User: link.User, URL: r.Origin() + link.Path(), Expires: link.Expires}})
}

// createPasswordLink creates and shows a one-time password link for the user named in the path.
func (p handlers) createPasswordLink(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return p.renderNewLink(r, name)
}

// setRole changes the role of the user named in the path and returns the URL to redirect to.
func (p handlers) setRole(r *api.Request, typed url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", p.auth.SetRole(r.Context(), name, auth.Role(typed.Get("role")))
}

// resetSecondFactor removes the second factor of the user named in the path, for example after they lost their
// phone.
func (p handlers) resetSecondFactor(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", p.auth.ResetSecondFactors(r.Context(), name)
}

// deleteUser deletes the user named in the path and returns the URL to redirect to.
func (p handlers) deleteUser(r *api.Request, _ url.Values) (string, error) {
	name, err := r.Param("user")
	if err != nil {
		return "", err
	}
	return "/people", p.auth.DeleteUser(r.Context(), name)
}
