package connect

import (
	"net/http"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/ui"
)

// Routes returns the API and page routes that list, add, change, remove, test, pause and resume the external
// systems of this kind.
func (s *namedConnection[S]) Routes() []api.Route {
	all := "/api/v1/" + s.Name
	one := all + "/:name"
	var body S
	named := func(fn func(r *api.Request, name string) error) func(*api.Request) error {
		return func(r *api.Request) error {
			name, err := r.Param("name")
			if err != nil {
				return err
			}
			return fn(r, name)
		}
	}
	pause := func(paused bool) func(*api.Request) error {
		return named(func(r *api.Request, name string) error { return s.setPaused(r.Context(), name, paused) })
	}
	var extra []api.Route
	if s.Besides != nil {
		extra = s.Besides(s.site, s.activeSettings)
	}
	return slices.Concat(extra, []api.Route{
		{Method: "GET", Path: all, Perm: auth.Maintain, Summary: "List the " + s.Name + " connections", Answer: []Setup{}, Handle: func(r *api.Request) error {
			list, err := s.listSystems()
			if err != nil {
				return err
			}
			return r.JSON(list)
		}},
		{Method: "PUT", Path: one, Perm: auth.Maintain, Action: s.Name + ".set", Summary: "Create or update the named " + s.Name + " connection", Body: body, Status: http.StatusNoContent, Handle: named(func(r *api.Request, name string) error {
			return s.setSystem(r.Context(), name, *r.Input().(*S), r.Principal().String())
		})},
		{Method: "DELETE", Path: one, Perm: auth.Maintain, Action: s.Name + ".remove", Summary: "Delete the named " + s.Name + " connection", Status: http.StatusNoContent, Handle: named(func(r *api.Request, name string) error {
			return s.removeSystem(r.Context(), name)
		})},
		{Method: "POST", Path: one + "/test", Perm: auth.Maintain, Action: s.Name + ".test", Summary: "Test the named " + s.Name + " connection", Answer: Trial{}, Handle: named(func(r *api.Request, name string) error {
			out, err := s.testSystem(r.Context(), name)
			if err != nil {
				return err
			}
			return r.JSON(out)
		})},
		{Method: "POST", Path: one + "/pause", Perm: auth.Maintain, Action: s.Name + ".pause", Summary: "Pause the named " + s.Name + " connection", Status: http.StatusNoContent, Handle: pause(true)},
		{Method: "POST", Path: one + "/resume", Perm: auth.Maintain, Action: s.Name + ".resume", Summary: "Resume the named " + s.Name + " connection", Status: http.StatusNoContent, Handle: pause(false)},
	}, s.pageRoutes())
}

// pageRoutes returns the routes of the kind's settings page and its form actions.
func (s *namedConnection[S]) pageRoutes() []api.Route {
	at, one := s.pagePath(), s.pagePath()+"/:name"
	redisplay := func(r *api.Request, form url.Values, errMsg string) error {
		return s.renderPage(r, ui.SectionPage{Error: errMsg}, form)
	}
	pause := func(paused bool) FormHandler {
		return func(r *api.Request, name string, _ url.Values) (string, error) {
			return at, s.setPaused(r.Context(), name, paused)
		}
	}
	test := func(r *api.Request, name string, form url.Values) (string, error) {
		t, err := s.testSystem(r.Context(), name)
		if err != nil {
			return "", err
		}
		if t.Trouble == "" { // after a failure, keep the input so that it can be corrected
			form = nil
		}
		return "", s.renderPage(r, ui.SectionPage{Tried: name, Trouble: t.Trouble}, form)
	}
	return []api.Route{
		{Method: "GET", Path: at, Perm: auth.Maintain, Page: true, Summary: "the systems of this kind that are set", Handle: func(r *api.Request) error { return s.renderPage(r, ui.SectionPage{}, nil) }},
		forms.Form{Path: at, Action: s.Name + ".set", Summary: "add a system, or change it", Perm: auth.Maintain, Again: redisplay, Do: func(r *api.Request, form url.Values) (string, error) {
			setting, err := s.parseSettings(form)
			if err == nil {
				err = s.setSystem(r.Context(), form.Get("name"), setting, r.Principal().String())
			}
			if err != nil {
				return "", err
			}
			return test(r, form.Get("name"), form)
		}}.Route(),
		FormRoute(one+"/test", "name", s.Name+".test", "try a system", test, redisplay),
		FormRoute(one+"/pause", "name", s.Name+".pause", "tell it nothing for now", pause(true), redisplay),
		FormRoute(one+"/resume", "name", s.Name+".resume", "go on, beginning with what waits", pause(false), redisplay),
		FormRoute(one+"/remove", "name", s.Name+".remove", "remove a system", func(r *api.Request, name string, _ url.Values) (string, error) {
			return at, s.removeSystem(r.Context(), name)
		}, redisplay),
	}
}

// parseSettings builds the settings of a system from form values or command-line flags.
func (n Named[S]) parseSettings(v url.Values) (S, error) {
	fields := map[string]any{}
	for _, f := range n.Fields {
		switch value := v.Get(f.Name); {
		case value == "":
		case f.Form == List:
			fields[f.Name] = SplitList(value)
		default:
			fields[f.Name] = value
		}
	}
	return n.settingsFromMap(fields)
}

// renderPage renders the settings page for this kind of connection with its configured systems. It fills the form
// with the submitted values, except for secrets.
func (s *namedConnection[S]) renderPage(r *api.Request, view ui.SectionPage, submitted url.Values) error {
	view.Frame, view.Kind, view.At, view.Name = r.Frame(Menu), s.Name, s.pagePath(), submitted.Get("name")
	for _, f := range s.Fields {
		field := ui.SectionField{Name: f.Name, Form: string(f.Form), Example: f.Example}
		if f.Form != Secret {
			field.Value = submitted.Get(f.Name)
		}
		view.Fields = append(view.Fields, field)
	}
	list, err := s.listSystems()
	if err != nil {
		return err
	}
	for _, x := range list {
		e, _, err := s.loadEntry(x.Name)
		at := ""
		if err == nil {
			at = e.Setting.DisplayAddress()
		}
		view.List = append(view.List, s.site.StatusRow(s.Name, x.Name, at, x.Paused))
	}
	return r.Render(ui.PageNamed, view)
}
