package connect

import (
	"context"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Menu is the menu entry that contains all connection pages, and Base is their URL prefix.
const (
	Menu = "destinations"
	Base = "/destinations"
)

// OverviewRoute returns the route of the page that lists the connections that status returns, grouped by kind.
func OverviewRoute(status func() []doc.Connection) api.Route {
	return api.Route{Method: "GET", Path: Base, Perm: auth.Maintain, Page: true, Summary: "other systems, and how it stands with each", Handle: func(r *api.Request) error {
		view := ui.Destinations{Frame: r.Frame(Menu), Of: map[string][]ui.Connection{}}
		for _, c := range status() {
			view.Of[c.Kind] = append(view.Of[c.Kind], api.ConnectionView(c))
			view.Stopped = view.Stopped || c.Kind == doc.KindModel && c.State == doc.ConnectionPaused
		}
		return r.Render(ui.PageDestinations, view)
	}}
}

// FormHandler handles a form submitted for the named system. It returns the URL to redirect to, or "" if it has
// written the response.
type FormHandler func(r *api.Request, name string, typed url.Values) (next string, err error)

// FormRedisplay renders a form's page again with the submitted values and an error message.
type FormRedisplay func(r *api.Request, typed url.Values, wrong string) error

// FormRoute returns the route of a form action on one system, whose name is taken from the path parameter param.
func FormRoute(path, param, action, about string, do FormHandler, again FormRedisplay) api.Route {
	return forms.Form{
		Path: path, Action: action, Summary: about, Perm: auth.Maintain, Again: again,
		Do: func(r *api.Request, typed url.Values) (string, error) {
			name, err := r.Param(param)
			if err != nil {
				return "", err
			}
			return do(r, name, typed)
		},
	}.Route()
}

// Line returns the status row of a system for its settings page. The argument paused overrides the polled status,
// which may be a few seconds old.
func (s Site) Line(kind, name, at string, paused bool) ui.Connection {
	out := ui.Connection{Kind: kind, Name: name, State: string(doc.ConnectionStarting)}
	for _, c := range s.How() {
		if c.Kind == kind && c.Name == name && (c.State == doc.ConnectionPaused) == paused {
			out = api.ConnectionView(c)
		}
	}
	if out.At = at; paused {
		out.State = string(doc.ConnectionPaused)
	}
	return out
}

// TypeOptions returns the document types as options of a select box, with the type named selected preselected.
func (s Site) TypeOptions(ctx context.Context, selected string) ([]ui.Option, error) {
	list, err := s.Types(ctx)
	out := make([]ui.Option, 0, len(list))
	for _, t := range list {
		o := ui.Option{Value: t.Name, Text: t.Title, Selected: t.Name == selected}
		if o.Text == "" {
			o.Text = t.Name
		}
		out = append(out, o)
	}
	return out, err
}

// NormaliseURL trims a URL that a user entered and adds https:// if it has no scheme.
func NormaliseURL(typed string) string {
	typed = strings.TrimSpace(typed)
	if typed != "" && !strings.Contains(typed, "://") {
		typed = "https://" + typed
	}
	return typed
}

// SplitList splits a list whose items are separated by commas or spaces.
func SplitList(typed string) []string {
	return strings.FieldsFunc(typed, func(c rune) bool { return c == ',' || c == ' ' })
}

// Engines converts connections to the component entries of the node status. It omits folders and models, which
// report their own status there.
func Engines(all []doc.Connection) (out []api.Engine) {
	for _, c := range all {
		state := "ok"
		switch {
		case c.Kind == doc.KindFolder || c.Kind == doc.KindModel:
			continue
		case c.Broken() || c.Cause != nil:
			state = "behind" // degraded, but the node still counts as ready
		case c.State == doc.ConnectionStarting:
			state = "starting"
		}
		out = append(out, api.Engine{Name: c.Part(), State: state, Detail: c.Text})
	}
	return out
}
