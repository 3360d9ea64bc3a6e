package users

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// scopeRoutes returns the pages and API routes that set the access scope of a user or an API key.
func (h handlers) scopeRoutes() []api.Route {
	set := func(r *api.Request, param string, scope accessscope.Scope) error {
		name, err := r.Param(param)
		if scope = scope.Clean(); err == nil {
			r.SetAuditDetail(scope.String())
			_, stored, _ := h.lookUpScope(param, name) // saving reports an unknown user or key
			err = r.ValidateScope(scope, stored)
		}
		switch {
		case err != nil:
			return err
		case param == "user":
			return h.auth.SetUserScope(r.Context(), name, scope)
		}
		return h.auth.SetKeyScope(r.Context(), name, scope)
	}
	var out []api.Route
	for _, target := range []struct {
		param, noun, listPage, apiPath, action string
		perm                                   auth.Permission
	}{{"user", "a user", "/people", "/api/v1/users", "user.sees", auth.Users}, {"key", "an API key", "/keys", "/api/v1/api-keys", "key.sees", auth.Keys}} {
		summary := "Set the access scope of " + target.noun
		page := target.listPage + "/:" + target.param + "/sees"
		show := func(r *api.Request, form url.Values, errorMessage string) error {
			return h.renderScope(r, target.param, target.listPage, form, errorMessage)
		}
		out = append(out,
			api.Route{Method: "PUT", Path: target.apiPath + "/:" + target.param + "/scope", Perm: target.perm, Action: target.action, Summary: summary, Body: accessscope.Scope{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
				return set(r, target.param, *r.Input().(*accessscope.Scope))
			}},
			api.Route{Method: "GET", Path: page, Perm: target.perm, Page: true, Summary: "Show an access scope", Handle: func(r *api.Request) error { return show(r, nil, "") }},
			forms.Form{Path: page, Perm: target.perm, Action: target.action, Summary: summary, Again: show, Do: func(r *api.Request, form url.Values) (string, error) {
				return target.listPage, set(r, target.param, parseScope(form))
			}}.Route(),
		)
	}
	return out
}

// parseScope returns the access scope that is ticked in a form.
func parseScope(form url.Values) accessscope.Scope {
	return accessscope.Scope{Types: form["type"], Sources: form["source"]}.Clean()
}

// scopeSize returns the number of types and sources in an access scope, or 0 if scope is nil.
func (h handlers) scopeSize(scope *accessscope.Scope) int {
	if scope == nil {
		return 0
	}
	return len(scope.Types) + len(scope.Sources)
}

// lookUpScope returns the name and the access scope of a user or an API key. The access scope limits which
// documents can be seen. If param is "user", id is a user name. Otherwise id is the ID of an API key.
func (h handlers) lookUpScope(param, id string) (name string, scope accessscope.Scope, err error) {
	var stored *accessscope.Scope
	if param == "user" {
		users, otherErr := h.auth.ListUsers()
		err = otherErr
		for _, u := range users {
			if u.Name == id {
				name, stored = cmp.Or(u.DisplayName, u.Name), u.Sees
			}
		}
	} else {
		keys, otherErr := h.auth.ListKeys()
		err = otherErr
		for _, k := range keys {
			if k.ID == id {
				name, stored = k.Name, k.Sees
			}
		}
	}
	if err == nil && name == "" {
		err = doc.Errorf(doc.NotFound, "there is no user and no API key %q", id)
	}
	if stored != nil {
		scope = *stored
	}
	return name, scope, err
}

// renderScope renders the form that sets which documents a user or an API key may see. param names the URL path
// parameter that identifies the user or key. listURL is the page to return to. After a failed submission, form
// holds the user's input and errorMessage the reason.
func (h handlers) renderScope(r *api.Request, param, listURL string, form url.Values, errorMessage string) error {
	id, err := r.Param(param)
	if err != nil {
		return err
	}
	name, s, err := h.lookUpScope(param, id)
	if err != nil {
		return err
	}
	if form != nil {
		s = parseScope(form)
	}
	view := ui.ScopeForm{Frame: r.Frame(menuSection), Name: name, Back: listURL, Action: listURL + "/" + url.PathEscape(id) + "/sees", Error: errorMessage, All: !s.IsRestricted()}
	own := string(auth.ByKey) + ":" + id
	if param == "user" {
		own = string(auth.ByPassword) + ":" + id
	}
	if view.ScopeChoices, err = h.scopeChoices(r, s); err != nil {
		return err
	}
	view.Sources = slices.DeleteFunc(view.Sources, func(o ui.Option) bool { return o.Value == own }) // own uploads are always visible
	return r.Render(ui.PageSees, view)
}

// scopeChoices returns the checkboxes of an access scope, in which those of s are ticked. A removed type or source stays
// listed until it is unticked, because a scope without it could allow all documents.
func (h handlers) scopeChoices(r *api.Request, s accessscope.Scope) (out ui.ScopeChoices, err error) {
	types, err := h.deps.Types(r.Context())
	if err != nil {
		return out, err
	}
	for _, t := range types {
		out.Types = append(out.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, t.Name)})
	}
	sources, err := h.deps.SourceOptions()
	tick := func(options []ui.Option, values []string) []ui.Option {
		for _, value := range values {
			if i := slices.IndexFunc(options, func(o ui.Option) bool { return o.Value == value }); i >= 0 {
				options[i].Selected = true
			} else if value != "" {
				options = append(options, ui.Option{Value: value, Text: h.auth.DisplayName(value), Selected: true})
			}
		}
		return options
	}
	return ui.ScopeChoices{Types: tick(out.Types, s.Types), Sources: tick(sources, s.Sources)}, err
}

// SourceOptions returns the choices for restricting access by where a document came from. There is one choice for
// each connection to another system, and for each API key and user that may upload documents.
func (s Site) SourceOptions() ([]ui.Option, error) {
	keys, err := s.Auth.ListKeys()
	if err != nil {
		return nil, err
	}
	var out []ui.Option
	for _, k := range keys {
		if slices.Contains(k.Role.Permissions(), auth.Submit) {
			out = append(out, ui.Option{Value: string(auth.ByKey) + ":" + k.ID, Text: k.Name})
		}
	}
	if s.Sources != nil {
		for _, from := range s.Sources() {
			out = append(out, ui.Option{Value: from, Text: from[strings.Index(from, ":")+1:]})
		}
	}
	users, err := s.Auth.ListUsers()
	for _, u := range users {
		if slices.Contains(u.Role.Permissions(), auth.Submit) {
			out = append(out, ui.Option{Value: string(auth.ByPassword) + ":" + u.Name, Text: cmp.Or(u.DisplayName, u.Name)})
		}
	}
	return out, err
}
