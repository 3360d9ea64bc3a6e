package users

import (
	"cmp"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/auth/passkey"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Request and response bodies.
type (
	// PasskeyAnswer is an authenticator's response to a WebAuthn challenge.
	PasskeyAnswer struct {
		Ticket string `json:"ticket"`         // identifies the challenge
		Answer string `json:"answer"`         // JSON of a PublicKeyCredential
		Name   string `json:"name,omitempty"` // display name of a new passkey
	}
	// SecondFactor is the policy on who must have a second factor.
	SecondFactor struct {
		Required auth.MFAPolicy `json:"required"` // "admins", "all", or empty for nobody
	}
)

// secondFactorRoutes returns the routes for passkeys, mandatory enrolment and the second-factor policy.
func (p handlers) secondFactorRoutes() []api.Route {
	const own, enter, demand = "/api/v1/me/passkeys", "/api/v1/login/passkey", "/api/v1/second-factor"
	return []api.Route{
		{Method: "GET", Path: enter, Perm: auth.Public, Summary: "Begin signing in with a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := p.deps.Passkeys.BeginLogin(r.Context(), r.Origin())
			return jsonOrError(r, offer, err)
		}},
		{Method: "POST", Path: enter, Perm: auth.Public, Action: "session.open", Summary: "Finish signing in with a passkey", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return r.SignIn(p.deps.Passkeys.FinishLogin(r.Context(), r.Origin(), in.Ticket, in.Answer))
		}},
		{Method: "GET", Path: own, Perm: auth.Account, Summary: "List your passkeys", Answer: []passkey.Shown{}, Handle: func(r *api.Request) error {
			return r.JSON(p.deps.Passkeys.List(r.Who().ID))
		}},
		{Method: "GET", Path: own + "/new", Perm: auth.Account, Summary: "Begin registering a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := p.deps.Passkeys.BeginRegistration(r.Context(), r.Who().ID, r.Origin())
			return jsonOrError(r, offer, err)
		}},
		{Method: "POST", Path: own, Perm: auth.Account, Action: "user.passkey", Summary: "Finish registering a passkey", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return p.deps.Passkeys.FinishRegistration(r.Context(), r.Who().ID, r.Origin(), in.Ticket, in.Answer, in.Name)
		}},
		{Method: "DELETE", Path: own + "/:key", Perm: auth.Account, Action: "user.passkey_off", Summary: "Delete a passkey", Status: http.StatusNoContent, Handle: p.removePasskey},
		forms.Form{Path: "/account/passkeys/:key/remove", Perm: auth.Account, Action: "user.passkey_off", Summary: "remove a passkey", Do: func(r *api.Request, _ url.Values) (string, error) {
			return "/account?done=passkey", p.removePasskey(r)
		}, Again: func(r *api.Request, _ url.Values, wrong string) error {
			return p.renderAccount(r, ui.Account{Error: wrong})
		}}.Route(),
		{Method: "POST", Path: "/login/second", Perm: auth.Public, Page: true, Action: "user.second", Summary: "set up a second factor that is required, and sign in", Handle: p.enrolTOTP},
		{Method: "GET", Path: demand, Perm: auth.Users, Summary: "Get the two-factor authentication policy", Answer: SecondFactor{}, Handle: func(r *api.Request) error {
			return r.JSON(SecondFactor{p.auth.MFAPolicy()})
		}},
		{Method: "PUT", Path: demand, Perm: auth.Users, Action: "user.demand", Summary: "Set the two-factor authentication policy", Body: SecondFactor{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return p.setMFAPolicy(r, r.Input().(*SecondFactor).Required)
		}},
		forms.Form{Path: "/people/second", Perm: auth.Users, Action: "user.demand", Summary: "say who must have a second factor", Again: p.renderUsersWithError, Do: func(r *api.Request, typed url.Values) (string, error) {
			return "/people", p.setMFAPolicy(r, auth.MFAPolicy(typed.Get("second")))
		}}.Route(),
	}
}

// setMFAPolicy stores who must have a second factor and records the new policy in the audit event.
func (p handlers) setMFAPolicy(r *api.Request, d auth.MFAPolicy) error {
	err := p.auth.SetMFAPolicy(r.Context(), d)
	if err == nil {
		r.Detail(cmp.Or(string(d), "nobody"))
	}
	return err
}

// jsonOrError responds with v as JSON, or returns err if it is non-nil.
func jsonOrError(r *api.Request, v any, err error) error {
	if err != nil {
		return err
	}
	return r.JSON(v)
}

// removePasskey removes the caller's passkey named in the path.
func (p handlers) removePasskey(r *api.Request) error {
	id, err := r.Param("key")
	if err != nil {
		return err
	}
	return p.deps.Passkeys.Remove(r.Context(), r.Who().ID, id)
}

// enrolTOTP verifies the first code of a second factor that the user had to set up in order to sign in, and signs
// the user in.
func (p handlers) enrolTOTP(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	next := api.Local(v.Get("next"))
	wrong := r.SignIn(p.auth.Enrol(r.Context(), v.Get("enrol"), v.Get("key"), v.Get("code"), r.From()))
	switch {
	case wrong == nil:
		return r.Redirect(next)
	case doc.CodeOf(wrong) == doc.Unauthorized: // the enrolment expired
		return r.Redirect("/login")
	}
	view := ui.Login{Next: next, Name: v.Get("name"), Enrol: v.Get("enrol")}
	if view.Error, err = r.FormError(wrong); err != nil {
		return err
	}
	made, err := p.auth.ShowTOTP(view.Name, v.Get("key"))
	if err != nil {
		return err
	}
	view.Key, view.Picture = made.Key, ui.PNG(made.Picture)
	return r.Render(ui.PageLogin, view)
}
