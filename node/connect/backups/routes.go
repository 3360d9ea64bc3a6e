package backups

import (
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const decisionPath = api.Prefix + "/backup/decision"

// decisionRoutes returns the routes with which an admin declines scheduled backups, or undoes that.
func decisionRoutes(site connect.Site, _ func() map[string]Schedule) []api.Route {
	const action, summary = "backups.decide", "Decline scheduled backups, or undo that"
	decide := func(r *api.Request, d Decision) error {
		r.SetAuditDetail(map[bool]string{true: "declined", false: "required"}[d.Declined])
		return d.save(r.Context(), site.State)
	}
	return []api.Route{
		{
			Method: "PUT", Path: decisionPath, Perm: auth.Maintain, Action: action, Summary: summary, Body: Decision{}, Status: http.StatusNoContent,
			Handle: func(r *api.Request) error { return decide(r, *r.Input().(*Decision)) },
		},
		forms.Form{
			Path: "/backup/decision", Perm: auth.Maintain, Action: action, Summary: summary,
			Do: func(r *api.Request, form url.Values) (string, error) {
				return "/settings/outputs?kind=backups", decide(r, Decision{Declined: form.Get("declined") == "true"})
			},
			Again: func(_ *api.Request, _ url.Values, message string) error {
				return doc.Errorf(doc.Conflict, "%s", message)
			},
		}.Route(),
	}
}
