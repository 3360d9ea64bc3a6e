package doctypes

import (
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/ui"
)

// switchRoutes returns the routes that switch a built-in type on and off, for the API and for the type's page.
func (p *TypePage) switchRoutes() (routes []api.Route) {
	for _, s := range []struct {
		verb, summary string
		isEnabled     bool
	}{{"enable", "Switch on a built-in type", true}, {"disable", "Switch off a built-in type", false}} {
		path, action := "/types/:type/"+s.verb, "type."+s.verb
		routes = append(routes, api.Route{
			Method: "POST", Path: api.Prefix + path, Perm: auth.TypesWrite, Action: action, Summary: s.summary, Status: http.StatusNoContent,
			Handle: func(r *api.Request) error { return p.setEnabled(r, s.isEnabled) },
		}, api.Route{
			Method: "POST", Path: path, Perm: auth.TypesWrite, Action: action, Summary: s.summary, Page: true,
			Handle: func(r *api.Request) error {
				return forms.Redirect(r, ui.TypeTabPath(r.RawParam("type"), ui.TabDocuments), p.setEnabled(r, s.isEnabled))
			},
		})
	}
	return routes
}

// setEnabled switches the type in the path on or off. Switching it on reprocesses the documents that wait without a type.
func (p *TypePage) setEnabled(r *api.Request, isEnabled bool) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	isChanged, err := p.Types.SetEnabled(r.Context(), name, isEnabled)
	if err == nil && isChanged && isEnabled && r.Principal().May(auth.Retry) {
		if _, err := p.Updater.Reprocess(r.Context(), name, r.Principal().String()); err != nil {
			r.LogWarning("reprocessing for the enabled type", err) // the documents still wait for review
		}
	}
	return r.AuditIfChanged(isChanged, err)
}
