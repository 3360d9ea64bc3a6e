package connect

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"path"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Service manages the systems of a Named kind for its routes and its page. Only a kind with Named.Open implements one.
type Service[S any] interface {
	// Pause pauses or resumes the named system. Errors: NotFound.
	Pause(ctx context.Context, name string, paused bool) error
	// Remove deletes the named system. Errors: NotFound.
	Remove(ctx context.Context, name string) error
	// Stored returns the settings of the named system, for the form that edits them. Errors: NotFound.
	Stored(ctx context.Context, name string) (S, error)
	// SaveForm saves and tests the settings of a submitted form, and puts the outcome on page. page.Editing reports
	// whether the form changes an existing system.
	SaveForm(r *api.Request, name string, in S, page *ui.SectionPage) error
	// ShowTest tests the named system and puts the outcome on page.
	ShowTest(r *api.Request, name string, page *ui.SectionPage) error
	// ListOnPage puts all systems on page.
	ListOnPage(r *api.Request, page *ui.SectionPage) error
}

// Router builds the routes of a Named kind on one node.
type Router[S any] struct {
	named   Named[S]
	site    Site
	service Service[S]
}

// Router returns the Router for the systems that service manages.
func (n Named[S]) Router(site Site, service Service[S]) Router[S] { return Router[S]{n, site, service} }

// Routes returns the kind's page with its forms, and the API routes that remove, pause and resume a system, followed by
// more. more includes the API routes that list, save and test systems, whose responses depend on the service.
func (t Router[S]) Routes(more ...api.Route) []api.Route {
	kind := t.named.Name
	pause := func(paused bool) func(*api.Request, string) (any, error) {
		return func(r *api.Request, name string) (any, error) { return nil, t.service.Pause(r.Context(), name, paused) }
	}
	remove := func(r *api.Request, name string) (any, error) { return nil, t.removeSystem(r.Context(), name) }
	return slices.Concat(t.pageRoutes(), []api.Route{
		t.API(api.Route{Method: "DELETE", Action: kind + ".remove", Summary: "Delete the named " + kind + " connection"}, remove),
		t.API(api.Route{Method: "POST", Path: "/pause", Action: kind + ".pause", Summary: "Pause the named " + kind + " connection"}, pause(true)),
		t.API(api.Route{Method: "POST", Path: "/resume", Action: kind + ".resume", Summary: "Resume the named " + kind + " connection"}, pause(false)),
	}, more)
}

// API completes an API route that acts on one system. route.Path is relative to the path of the system, and route.Perm
// defaults to auth.Maintain. The result of do is sent as JSON if the route has an Answer.
func (t Router[S]) API(route api.Route, do func(r *api.Request, name string) (any, error)) api.Route {
	pattern := t.named.apiPattern()
	route.Path, route.Perm = pattern+route.Path, cmp.Or(route.Perm, auth.Maintain)
	if route.Answer == nil && route.Media == "" {
		route.Status = http.StatusNoContent
	}
	route.Handle = func(r *api.Request) error {
		name, err := r.Param(lastParameter(pattern))
		if err != nil {
			return err
		}
		out, err := do(r, name)
		if err != nil || route.Answer == nil {
			return err
		}
		return r.JSON(out)
	}
	return route
}

// Collection completes an API route at the path of the kind's list of systems, as API does for one system.
func (t Router[S]) Collection(route api.Route, do func(r *api.Request) (any, error)) api.Route {
	route.Path, route.Perm = path.Dir(t.named.apiPattern()), cmp.Or(route.Perm, auth.Maintain)
	route.Handle = func(r *api.Request) error {
		out, err := do(r)
		if err != nil {
			return err
		}
		return r.JSON(out)
	}
	return route
}

// lastParameter returns the name of the parameter with which a path pattern ends.
func lastParameter(pattern string) string { return path.Base(pattern)[1:] }

// FormAction handles a form that was submitted for the named system. It may put an outcome on page.
type FormAction func(r *api.Request, name string, form url.Values, page *ui.SectionPage) error

// Form returns the route of a form that acts on one system. suffix is relative to the path of the system. If do puts an
// outcome on page, the page is rendered; otherwise the browser is redirected to it.
func (t Router[S]) Form(suffix, action, summary string, do FormAction) api.Route {
	pattern := t.named.pagePattern()
	handle := func(r *api.Request, name string, form url.Values) (string, error) {
		var page ui.SectionPage
		if err := r.Audit(do(r, name, form, &page)); err != nil || page.Tried == "" && page.Outcome == nil {
			return panelLink(t.named.Name, t.named.Listing), err
		}
		return "", t.renderOutcome(r, page, name)
	}
	return FormRoute(pattern+suffix, lastParameter(pattern), action, summary, handle, func(r *api.Request, _ url.Values, errMsg string) error {
		return t.renderPage(r, ui.SectionPage{Error: errMsg}, nil)
	})
}

// pageRoutes adds the kind's panel to its settings page, and returns the routes of its forms.
func (t Router[S]) pageRoutes() []api.Route {
	kind, at := t.named.Name, t.named.pagePath()
	redisplay := func(r *api.Request, form url.Values, errMsg string) error {
		return t.renderPage(r, ui.SectionPage{Error: errMsg, Editing: form.Get("editing") != ""}, t.named.flagValues(form))
	}
	pause := func(paused bool) FormAction {
		return func(r *api.Request, name string, _ url.Values, _ *ui.SectionPage) error {
			return t.service.Pause(r.Context(), name, paused)
		}
	}
	routes := []api.Route{
		t.site.Pages.Add(kind, at, t.named.Listing, t.loadPanel),
		t.Form("/test", kind+".test", "Test a connection", func(r *api.Request, name string, _ url.Values, page *ui.SectionPage) error {
			return t.service.ShowTest(r, name, page)
		}),
		t.Form("/pause", kind+".pause", "Pause a connection", pause(true)),
		t.Form("/resume", kind+".resume", "Resume a connection", pause(false)),
		t.Form("/remove", kind+".remove", "Remove a connection", func(r *api.Request, name string, _ url.Values, _ *ui.SectionPage) error {
			return t.removeSystem(r.Context(), name)
		}),
	}
	save := forms.Form{Path: at, Action: kind + ".set", Summary: "Save a connection", Perm: auth.Maintain, Do: t.saveForm, Again: redisplay}
	if !t.named.SeparateEdit {
		return append(routes, save.Route())
	}
	save.Action, save.Do = kind+".add", func(r *api.Request, form url.Values) (string, error) {
		form.Del("editing")
		return t.saveForm(r, form)
	}
	edit := func(r *api.Request, name string, form url.Values) (string, error) {
		form.Set("name", name)
		form.Set("editing", "true")
		return t.saveForm(r, form)
	}
	pattern := t.named.pagePattern()
	return append(routes, save.Route(), FormRoute(pattern+"/edit", lastParameter(pattern), kind+".set", "Change a connection", edit, redisplay))
}

// saveForm adds or changes the system in a submitted form, and renders the outcome of its connection test.
func (t Router[S]) saveForm(r *api.Request, form url.Values) (string, error) {
	punctuation := "_"
	if t.named.NoUnderscores {
		punctuation = ""
	}
	name, editing := forms.NewName(form, punctuation), form.Get("editing") != ""
	if _, err := t.service.Stored(r.Context(), name); err == nil && !editing {
		return "", forms.NameTaken(name)
	}
	for _, f := range t.named.Fields {
		if f.Control == StateChoices && !form.Has(f.Name) { // no states would be stored as the default, which is all of them
			return "", doc.Errorf(doc.Invalid, "tick at least one state")
		}
	}
	page, values := ui.SectionPage{Editing: editing}, t.named.flagValues(form)
	in, err := t.named.parseSettings(values)
	if err == nil {
		err = t.service.SaveForm(r, name, in, &page)
	}
	if r.Audit(err) != nil {
		return "", err
	}
	r.SaveConnectionName(name, forms.TypedName(form))
	if page.Unsaved {
		return "", t.renderPage(r, page, values)
	}
	page.Editing = false
	return "", t.renderOutcome(r, page, name)
}

// Routes returns the API and page routes that list, add, change, remove, test, pause and resume the external
// systems of this kind.
func (s *namedConnection[S]) Routes() []api.Route {
	var extra []api.Route
	if s.Besides != nil {
		extra = s.Besides(s.site, s.activeSettings)
	}
	var body S
	t, one := s.Router(s.site, s), " the named "+s.Name+" connection"
	return append(extra, t.Routes(
		t.Collection(api.Route{Method: "GET", Summary: "List the " + s.Name + " connections", Answer: []Setup{}},
			func(*api.Request) (any, error) { return s.listSystems() }),
		t.API(api.Route{Method: "PUT", Action: s.Name + ".set", Summary: "Create or update" + one, Body: body},
			func(r *api.Request, name string) (any, error) {
				return nil, s.setSystem(r.Context(), name, *r.Input().(*S), r.Principal().String())
			}),
		t.API(api.Route{Method: "POST", Path: "/test", Action: s.Name + ".test", Summary: "Test" + one, Answer: Trial{}},
			func(r *api.Request, name string) (any, error) { return s.testSystem(r.Context(), name) }),
	)...)
}

// parseSettings builds the settings of a system from form values or command-line flags.
func (n Named[S]) parseSettings(v url.Values) (S, error) {
	fields := map[string]any{}
	for _, f := range n.Fields {
		switch value := v.Get(f.Name); {
		case value == "":
		case f.Form == List:
			fields[f.Name] = SplitList(value)
		case f.Form == Switch:
			fields[f.Name] = value != "false"
		default:
			fields[f.Name] = value
		}
	}
	return n.settingsFromMap(fields)
}
