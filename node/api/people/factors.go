package people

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

// The bodies of these routes.
type (
	// PasskeyAnswer is what a device said to an offer.
	PasskeyAnswer struct {
		Ticket string `json:"ticket"`         // of the offer
		Answer string `json:"answer"`         // JSON of a PublicKeyCredential
		Name   string `json:"name,omitempty"` // of a new one, for its owner
	}
	// SecondFactor says who must have a second factor.
	SecondFactor struct {
		Required auth.Demand `json:"required"` // admins, all, or empty: nobody
	}
)

// factors are the routes about passkeys, and about who must have a second factor.
func (p pages) factors() []api.Route {
	const own, enter, demand = "/api/v1/me/passkeys", "/api/v1/login/passkey", "/api/v1/second-factor"
	return []api.Route{
		{Method: "GET", Path: enter, Perm: auth.Public, Summary: "begin to sign in with a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := p.site.Passkeys.Ask(r.Context(), r.Origin())
			return answer(r, offer, err)
		}},
		{Method: "POST", Path: enter, Perm: auth.Public, Action: "session.open", Summary: "sign in with a passkey: answers with a session cookie", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return r.SignIn(p.site.Passkeys.Enter(r.Context(), r.Origin(), in.Ticket, in.Answer))
		}},
		{Method: "GET", Path: own, Perm: auth.Account, Summary: "the own passkeys", Answer: []passkey.Shown{}, Handle: func(r *api.Request) error {
			return r.JSON(p.site.Passkeys.List(r.Who().ID))
		}},
		{Method: "GET", Path: own + "/new", Perm: auth.Account, Summary: "begin to add a passkey", Answer: passkey.Offer{}, Handle: func(r *api.Request) error {
			offer, err := p.site.Passkeys.Begin(r.Context(), r.Who().ID, r.Origin())
			return answer(r, offer, err)
		}},
		{Method: "POST", Path: own, Perm: auth.Account, Action: "user.passkey", Summary: "add a passkey", Body: PasskeyAnswer{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			in := r.Input().(*PasskeyAnswer)
			return p.site.Passkeys.Add(r.Context(), r.Who().ID, r.Origin(), in.Ticket, in.Answer, in.Name)
		}},
		{Method: "DELETE", Path: own + "/:key", Perm: auth.Account, Action: "user.passkey_off", Summary: "remove a passkey", Status: http.StatusNoContent, Handle: p.dropPasskey},
		forms.Form{Path: "/account/passkeys/:key/remove", Perm: auth.Account, Action: "user.passkey_off", Summary: "remove a passkey", Do: func(r *api.Request, _ url.Values) (string, error) {
			return "/account?done=passkey", p.dropPasskey(r)
		}, Again: func(r *api.Request, _ url.Values, wrong string) error {
			return p.showAccount(r, ui.Account{Error: wrong})
		}}.Route(),
		{Method: "POST", Path: "/login/second", Perm: auth.Public, Page: true, Action: "user.second", Summary: "set up a second factor that is required, and sign in", Handle: p.enrol},
		{Method: "GET", Path: demand, Perm: auth.Users, Summary: "who must have a second factor", Answer: SecondFactor{}, Handle: func(r *api.Request) error {
			return r.JSON(SecondFactor{p.auth.Demand()})
		}},
		{Method: "PUT", Path: demand, Perm: auth.Users, Action: "user.demand", Summary: "say who must have a second factor: it is set up at the next sign-in", Body: SecondFactor{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return p.setDemand(r, r.Input().(*SecondFactor).Required)
		}},
		forms.Form{Path: "/people/second", Perm: auth.Users, Action: "user.demand", Summary: "say who must have a second factor", Again: p.peopleAgain, Do: func(r *api.Request, typed url.Values) (string, error) {
			return "/people", p.setDemand(r, auth.Demand(typed.Get("second")))
		}}.Route(),
	}
}

func (p pages) setDemand(r *api.Request, d auth.Demand) error {
	err := p.auth.SetDemand(r.Context(), d)
	if err == nil {
		r.Detail(cmp.Or(string(d), "nobody"))
	}
	return err
}

func answer(r *api.Request, v any, err error) error {
	if err != nil {
		return err
	}
	return r.JSON(v)
}

func (p pages) dropPasskey(r *api.Request) error {
	id, err := r.Param("key")
	if err != nil {
		return err
	}
	return p.site.Passkeys.Remove(r.Context(), r.Who().ID, id)
}

// enrol takes the first code of a factor that somebody had to set up to sign in.
func (p pages) enrol(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	next := api.Local(v.Get("next"))
	wrong := r.SignIn(p.auth.Enrol(r.Context(), v.Get("enrol"), v.Get("key"), v.Get("code"), r.From()))
	switch {
	case wrong == nil:
		return r.Redirect(next)
	case doc.CodeOf(wrong) == doc.Unauthorized: // it took too long
		return r.Redirect("/login")
	}
	view := ui.Login{Next: next, Name: v.Get("name"), Enrol: v.Get("enrol")}
	if view.Error, err = r.Explain(wrong); err != nil {
		return err
	}
	made, err := p.auth.ShowSecond(view.Name, v.Get("key"))
	if err != nil {
		return err
	}
	view.Key, view.Picture = made.Key, ui.PNG(made.Picture)
	return r.Render(ui.PageLogin, view)
}
