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

// Menu is the menu entry that contains all connection pages, and Base is the URL prefix of their forms.
const (
	Menu = "destinations"
	Base = "/destinations"
)

// FormHandler handles a form submitted for the named system. It returns the URL to redirect to, or "" if it has
// written the response.
type FormHandler func(r *api.Request, name string, form url.Values) (next string, err error)

// FormRedisplay renders a form's page again with the submitted values and an error message.
type FormRedisplay func(r *api.Request, form url.Values, errMsg string) error

// FormRoute returns the route for a web form that acts on one external system, such as pausing a webhook. path is
// the URL pattern, and param is the path parameter that holds the system's name. action is the name under which
// the audit log records the request, and summary describes the route. handle processes the form, and redisplay
// shows it again after an error.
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

// StatusRow returns the status of one external system for display on its settings page. kind and name identify the
// system, and address is the address to show. paused is the stored setting. It takes precedence over the polled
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

// TypeOptions returns the document types as the options of an HTML select box. selected is the name of the type to
// preselect.
func (s Site) TypeOptions(ctx context.Context, selected string) ([]ui.Option, error) {
	list, err := s.Types(ctx)
	out := make([]ui.Option, 0, len(list))
	for _, t := range doc.EnabledTypes(list, selected) {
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

// Engines converts the statuses of connections to external systems into entries for the list of components in the
// node's status report. It leaves out watched folders and language models, which add their own entries to that
// list.
func Engines(all []doc.Connection) (out []api.Engine) {
	for _, c := range all {
		state := "ok"
		switch {
		case c.Kind == doc.KindFolder || c.Kind == doc.KindModel:
			continue
		case c.IsFailing() || c.Cause != nil:
			state = "behind" // degraded, but the node still counts as ready
		case c.State == doc.ConnectionStarting:
			state = "starting"
		}
		out = append(out, api.Engine{Name: c.DisplayName(), State: state, Detail: c.Text})
	}
	return out
}
