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
		return s.renderPage(r, ui.SectionPage{Error: errMsg, Editing: form.Get("editing") != ""}, s.flagValues(form))
	}
	show := func(r *api.Request) error {
		if name := r.Query("edit"); name != "" {
			return s.renderEditPage(r, ui.SectionPage{}, name)
		}
		return s.renderPage(r, ui.SectionPage{}, nil)
	}
	pause := func(paused bool) FormHandler {
		return func(r *api.Request, name string, _ url.Values) (string, error) {
			return at, s.setPaused(r.Context(), name, paused)
		}
	}
	test := func(r *api.Request, name string, _ url.Values) (string, error) {
		t, err := s.testSystem(r.Context(), name)
		if err != nil {
			return "", err
		}
		view := ui.SectionPage{Tried: name, Trouble: t.Trouble}
		if t.Trouble == "" {
			return "", s.renderPage(r, view, nil)
		}
		return "", s.renderEditPage(r, view, name) // so that the settings can be corrected
	}
	return []api.Route{
		{Method: "GET", Path: at, Perm: auth.Maintain, Page: true, Summary: "the systems of this kind that are set", Handle: show},
		forms.Form{Path: at, Action: s.Name + ".set", Summary: "add a system, or change it", Perm: auth.Maintain, Again: redisplay, Do: func(r *api.Request, form url.Values) (string, error) {
			name := forms.NewName(form, "_")
			if _, _, err := s.loadEntry(name); err == nil && form.Get("editing") == "" {
				return "", forms.NameTaken(name)
			}
			setting, err := s.parseSettings(s.flagValues(form))
			if err == nil {
				err = s.setSystem(r.Context(), name, setting, r.Principal().String())
			}
			if err != nil {
				return "", err
			}
			r.SaveConnectionName(name, forms.TypedName(form))
			return test(r, name, form)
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
