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
func (h handlers) secondFactorRoutes() []api.Route {
	const own, enter, demand = "/api/v1/me/passkeys", "/api/v1/login/passkey", "/api/v1/second-factor"
	return []api.Route{
		{Method: "GET", Path: enter, Perm: auth.Public, Summary: "Begin signing in with a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := h.deps.Passkeys.BeginLogin(r.Context(), r.Origin())
			return jsonOrError(r, offer, err)
		}},
		{Method: "POST", Path: enter, Perm: auth.Public, Action: "session.open", Summary: "Finish signing in with a passkey", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return r.SignIn(h.deps.Passkeys.FinishLogin(r.Context(), r.Origin(), in.Ticket, in.Answer))
		}},
		{Method: "GET", Path: own, Perm: auth.Account, Summary: "List your passkeys", Answer: []passkey.Shown{}, Handle: func(r *api.Request) error {
			return r.JSON(h.deps.Passkeys.List(r.Principal().ID))
		}},
		{Method: "GET", Path: own + "/new", Perm: auth.Account, Summary: "Begin registering a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := h.deps.Passkeys.BeginRegistration(r.Context(), r.Principal().ID, r.Origin())
			return jsonOrError(r, offer, err)
		}},
		{Method: "POST", Path: own, Perm: auth.Account, Action: "user.passkey", Summary: "Finish registering a passkey", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return h.deps.Passkeys.FinishRegistration(r.Context(), r.Principal().ID, r.Origin(), in.Ticket, in.Answer, in.Name)
		}},
		{Method: "DELETE", Path: own + "/:key", Perm: auth.Account, Action: "user.passkey_off", Summary: "Delete a passkey", Status: http.StatusNoContent, Handle: h.removePasskey},
		forms.Form{Path: "/account/passkeys/:key/remove", Perm: auth.Account, Action: "user.passkey_off", Summary: "Remove a passkey", Do: func(r *api.Request, _ url.Values) (string, error) {
			return "/account?done=passkey", h.removePasskey(r)
		}, Again: func(r *api.Request, _ url.Values, errorMessage string) error {
			return h.renderAccount(r, ui.Account{Error: errorMessage})
		}}.Route(),
		{Method: "POST", Path: "/login/second", Perm: auth.Public, Page: true, Action: "user.second", Summary: "Set up a required second factor and sign in", Handle: h.enrolTOTP},
		{Method: "GET", Path: demand, Perm: auth.Users, Summary: "Get the two-factor authentication policy", Answer: SecondFactor{}, Handle: func(r *api.Request) error {
			return r.JSON(SecondFactor{h.auth.MFAPolicy()})
		}},
		{Method: "PUT", Path: demand, Perm: auth.Users, Action: "user.demand", Summary: "Set the two-factor authentication policy", Body: SecondFactor{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return h.setMFAPolicy(r, r.Input().(*SecondFactor).Required)
		}},
		forms.Form{Path: "/people/second", Perm: auth.Users, Action: "user.demand", Summary: "Set the two-factor authentication policy", Again: h.renderUsersWithError, Do: func(r *api.Request, form url.Values) (string, error) {
			return "/people?saved=second", h.setMFAPolicy(r, auth.MFAPolicy(form.Get("second")))
		}}.Route(),
	}
}

// setMFAPolicy stores who must have a second factor and records the new policy in the audit event.
func (h handlers) setMFAPolicy(r *api.Request, policy auth.MFAPolicy) error {
	err := h.auth.SetMFAPolicy(r.Context(), policy)
	if err == nil {
		r.SetAuditDetail(cmp.Or(string(policy), "nobody"))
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
func (h handlers) removePasskey(r *api.Request) error {
	id, err := r.Param("key")
	if err != nil {
		return err
	}
	for _, key := range h.deps.Passkeys.List(r.Principal().ID) {
		if key.ID == id {
			r.SetAuditSubject(key.Name)
		}
	}
	return h.deps.Passkeys.Remove(r.Context(), r.Principal().ID, id)
}

// enrolTOTP completes the sign-in of a user who was required to set up an authenticator app (TOTP) first. It
// verifies the code in the form and signs the user in. After a wrong code, it shows the setup form again.
func (h handlers) enrolTOTP(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	next := api.Local(form.Get("next"))
	r.AuditSignInName(form.Get("name"))
	signInErr := r.Audit(r.SignIn(h.auth.Enrol(r.Context(), form.Get("enrol"), form.Get("key"), form.Get("code"), r.ClientIP())))
	switch {
	case signInErr == nil:
		r.SetAuditSubject(r.Principal().Name)
		return r.Redirect(next)
	case doc.CodeOf(signInErr) == doc.Unauthorized: // the enrolment expired
		return r.Redirect("/login")
	}
	view := ui.Login{Next: next, Name: form.Get("name"), Enrol: form.Get("enrol")}
	if view.Error, err = r.FormError(signInErr); err != nil {
		return err
	}
	totp, err := h.auth.ShowTOTP(view.Name, form.Get("key"))
	if err != nil {
		return err
	}
	view.Key, view.Picture = totp.Key, ui.PNG(totp.Picture)
	return r.Render(ui.PageLogin, view)
}
