package users

import (
	"context"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
)

// suspensionRoutes returns the API routes and forms that suspend and reinstate a user.
func (h handlers) suspensionRoutes() (routes []api.Route) {
	for _, change := range []struct {
		path, action, summary string
		suspends              bool
		apply                 func(context.Context, string) error
	}{
		{"/:user/suspend", "user.suspend", "Suspend a user", true, h.auth.SuspendUser},
		{"/:user/reinstate", "user.reinstate", "Reinstate a suspended user", false, h.auth.ReinstateUser},
	} {
		handle := func(r *api.Request) error {
			name, err := r.Param("user")
			if err != nil {
				return err
			}
			isChanged := h.auth.IsSuspended(name) != change.suspends
			return r.AuditIfChanged(isChanged, change.apply(r.Context(), name))
		}
		routes = append(routes, api.Route{
			Method: "POST", Path: api.Prefix + "/users" + change.path, Perm: auth.Users, Action: change.action, Summary: change.summary,
			Status: http.StatusNoContent, Handle: handle,
		}, forms.Form{
			Path: "/people" + change.path, Perm: auth.Users, Action: change.action, Summary: change.summary, Again: h.renderUsersWithError,
			Do: func(r *api.Request, _ url.Values) (string, error) { return "/people", handle(r) },
		}.Route())
	}
	return routes
}
