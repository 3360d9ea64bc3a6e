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
type FormHandler func(r *api.Request, name string, form url.Values) (next string, err error)

// FormRedisplay renders a form's page again with the submitted values and an error message.
type FormRedisplay func(r *api.Request, form url.Values, errMsg string) error

// FormRoute returns the route of a form action on one external system, whose name is taken from the path parameter
// param. action is the audit action. handle processes the form, and redisplay shows it again after an error.
func FormRoute(path, param, action, summary string, handle FormHandler, redisplay FormRedisplay) api.Route {
	return forms.Form{
		Path: path, Action: action, Summary: summary, Perm: auth.Maintain, Again: redisplay,
		Do: func(r *api.Request, form url.Values) (string, error) {
			name, err := r.Param(param)
			if err != nil {
				return "", err
			}
			return handle(r, name, form)
		},
	}.Route()
}

// StatusRow returns the status of one external system for display on its settings page. paused overrides the polled
// status, which may be a few seconds old.
func (s Site) StatusRow(kind, name, address string, paused bool) ui.Connection {
	out := ui.Connection{Kind: kind, Name: name, State: string(doc.ConnectionStarting)}
	for _, c := range s.How() {
		if c.Kind == kind && c.Name == name && (c.State == doc.ConnectionPaused) == paused {
			out = api.ConnectionView(c)
		}
	}
	if out.At = address; paused {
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
func NormaliseURL(input string) string {
	input = strings.TrimSpace(input)
	if input != "" && !strings.Contains(input, "://") {
		input = "https://" + input
	}
	return input
}

// SplitList splits a list whose items are separated by commas or spaces.
func SplitList(input string) []string {
	return strings.FieldsFunc(input, func(c rune) bool { return c == ',' || c == ' ' })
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
