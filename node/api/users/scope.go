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
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/ui"
)

// scopeRoutes returns the pages and API routes that set the access scope of a user or an API key.
func (p handlers) scopeRoutes() []api.Route {
	set := func(r *api.Request, param string, s sight.Sight) error {
		who, err := r.Param(param)
		if s = s.Clean(); err == nil {
			r.Detail(s.String())
			err = r.Known(s)
		}
		switch {
		case err != nil:
			return err
		case param == "user":
			return p.auth.SetUserScope(r.Context(), who, s)
		}
		return p.auth.SetKeyScope(r.Context(), who, s)
	}
	var out []api.Route
	for _, x := range []struct {
		param, noun, listPage, apiPath, action string
		perm                                   auth.Permission
	}{{"user", "a user", "/people", "/api/v1/users", "user.sees", auth.Users}, {"key", "an API key", "/keys", "/api/v1/api-keys", "key.sees", auth.Keys}} {
		summary := "Set the access scope of " + x.noun
		page := x.listPage + "/:" + x.param + "/sees"
		show := func(r *api.Request, typed url.Values, wrong string) error {
			return p.renderScope(r, x.param, x.listPage, typed, wrong)
		}
		out = append(out,
			api.Route{Method: "PUT", Path: x.apiPath + "/:" + x.param + "/sees", Perm: x.perm, Action: x.action, Summary: summary, Body: sight.Sight{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
				return set(r, x.param, *r.Input().(*sight.Sight))
			}},
			api.Route{Method: "GET", Path: page, Perm: x.perm, Page: true, Summary: "which documents somebody sees", Handle: func(r *api.Request) error { return show(r, nil, "") }},
			forms.Form{Path: page, Perm: x.perm, Action: x.action, Summary: summary, Again: show, Do: func(r *api.Request, typed url.Values) (string, error) {
				return x.listPage, set(r, x.param, sight.Sight{Types: typed["type"], Sources: typed["source"]})
			}}.Route(),
		)
	}
	return out
}

// scopeSize returns the number of types and sources in an access scope, or 0 if s is nil.
func (p handlers) scopeSize(s *sight.Sight) int {
	if s == nil {
		return 0
	}
	return len(s.Types) + len(s.Sources)
}

// lookUpScope returns the name and access scope of user id if param is "user", or else of API key id.
func (p handlers) lookUpScope(param, id string) (name string, s sight.Sight, err error) {
	var sees *sight.Sight
	if param == "user" {
		users, wrong := p.auth.ListUsers()
		err = wrong
		for _, u := range users {
			if u.Name == id {
				name, sees = u.Name, u.Sees
			}
		}
	} else {
		keys, wrong := p.auth.ListKeys()
		err = wrong
		for _, k := range keys {
			if k.ID == id {
				name, sees = k.Name, k.Sees
			}
		}
	}
	if err == nil && name == "" {
		err = doc.Errorf(doc.NotFound, "there is no user and no API key %q", id)
	}
	if sees != nil {
		s = *sees
	}
	return name, s, err
}

// renderScope renders the access scope form of the user or API key in the path parameter param. list is the URL to
// return to. After a form error, typed is the input and wrong is the message.
func (p handlers) renderScope(r *api.Request, param, list string, typed url.Values, wrong string) error {
	id, err := r.Param(param)
	if err != nil {
		return err
	}
	name, s, err := p.lookUpScope(param, id)
	if err != nil {
		return err
	}
	if typed != nil {
		s = sight.Sight{Types: typed["type"], Sources: typed["source"]}
	}
	v := ui.Sees{Frame: r.Frame(menuSection), Name: name, Back: list, Action: list + "/" + url.PathEscape(id) + "/sees", Error: wrong, All: !s.Limited()}
	types, err := p.deps.Types(r.Context())
	if err != nil {
		return err
	}
	for _, t := range types {
		v.Types = append(v.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, t.Name), Selected: slices.Contains(s.Types, t.Name)})
	}
	sources, err := p.sourceOptions()
	if err != nil {
		return err
	}
	for _, from := range s.Sources { // a removed source stays listed until it is unticked
		if !slices.ContainsFunc(sources, func(o ui.Option) bool { return o.Value == from }) {
			sources = append(sources, ui.Option{Value: from, Text: p.auth.DisplayName(from)})
		}
	}
	own := string(auth.ByKey) + ":" + id
	if param == "user" {
		own = string(auth.ByPassword) + ":" + id
	}
	sources = slices.DeleteFunc(sources, func(o ui.Option) bool { return o.Value == own }) // own uploads are always visible
	for i := range sources {
		sources[i].Selected = slices.Contains(s.Sources, sources[i].Value)
	}
	v.Sources = sources
	return r.Render(ui.PageSees, v)
}

// sourceOptions returns an option for every source of documents: the API keys and users that may submit, and the
// connections.
func (p handlers) sourceOptions() ([]ui.Option, error) {
	keys, err := p.auth.ListKeys()
	if err != nil {
		return nil, err
	}
	var out []ui.Option
	for _, k := range keys {
		if slices.Contains(k.Role.Permissions(), auth.Submit) {
			out = append(out, ui.Option{Value: string(auth.ByKey) + ":" + k.ID, Text: k.Name})
		}
	}
	if p.deps.Sources != nil {
		for _, from := range p.deps.Sources() {
			out = append(out, ui.Option{Value: from, Text: from[strings.Index(from, ":")+1:]})
		}
	}
	users, err := p.auth.ListUsers()
	for _, u := range users {
		if slices.Contains(u.Role.Permissions(), auth.Submit) {
			out = append(out, ui.Option{Value: string(auth.ByPassword) + ":" + u.Name, Text: u.Name})
		}
	}
	return out, err
}
