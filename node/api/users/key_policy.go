package users

import (
	"net/url"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
)

// keyPolicyRoutes returns the routes that show and change the policy for API keys.
func (h handlers) keyPolicyRoutes() []api.Route {
	const path, action, summary = api.Prefix + "/api-keys/policy", "key.policy", "Set the policy for API keys"
	return []api.Route{
		{
			Method: "GET", Path: path, Perm: auth.Keys, Summary: "Get the policy for API keys", Answer: auth.KeyPolicy{},
			Handle: func(r *api.Request) error { return r.JSON(h.auth.KeyPolicy()) },
		},
		{
			Method: "PUT", Path: path, Perm: auth.Keys, Action: action, Summary: summary, Body: auth.KeyPolicy{}, Status: fiber.StatusNoContent,
			Handle: func(r *api.Request) error { return h.setKeyPolicy(r, *r.Input().(*auth.KeyPolicy)) },
		},
		forms.Form{
			Path: "/keys/policy", Perm: auth.Keys, Action: action, Summary: summary, Again: h.renderKeysWithError,
			Do: func(r *api.Request, form url.Values) (string, error) {
				return "/keys", h.setKeyPolicy(r, auth.KeyPolicy{StationExtract: form.Get("station_extract") == "allow"})
			},
		}.Route(),
	}
}

// setKeyPolicy stores policy, and describes it for the audit log.
func (h handlers) setKeyPolicy(r *api.Request, policy auth.KeyPolicy) error {
	detail := "station_extract: deny"
	if policy.StationExtract {
		detail = "station_extract: allow"
	}
	r.SetAuditDetail(detail)
	return h.auth.SetKeyPolicy(r.Context(), policy)
}
