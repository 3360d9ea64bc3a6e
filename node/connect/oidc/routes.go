package oidc

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	begin = "/login/with/:name"
	back  = "/login/back" // registered at the provider, under the address of this site

	cookie   = "recto_signing_in"
	flowTime = 10 * time.Minute // for a person to sign in there
)

// flow is a sign-on that has begun, as the browser keeps it.
type flow struct {
	Provider string `json:"p"`
	State    string `json:"s"` // comes back with the answer
	Nonce    string `json:"n"` // comes back in the signed part of it
	Verifier string `json:"v"` // proves that whoever asks for the token began this
	Next     string `json:"t"` // page to go to afterwards
	Later    bool   `json:"l"` // a token was asked for with which the provider can be asked later
}

// signIn is the way in through providers.
type signIn struct {
	site connect.Site
	get  func() map[string]Provider
}

// routes are the pages on which people leave for their provider, and come back.
func routes(site connect.Site, get func() map[string]Provider) []api.Route {
	s := signIn{site, get}
	site.Deliver.Auth.Ask(auth.Outside{Providers: func() []string { return slices.Sorted(maps.Keys(get())) }})
	return []api.Route{
		{Method: "GET", Path: begin, Perm: auth.Public, Page: true, Summary: "leave for the page of a provider to sign in there", Handle: s.leave},
		{Method: "GET", Path: back, Perm: auth.Public, Page: true, Action: "session.open", Summary: "come back from a provider, signed in", Handle: s.enter},
	}
}

func (s signIn) leave(r *api.Request) error {
	which, err := r.Param("name")
	if err != nil {
		return err
	}
	return s.send(r, which, r.Query("next"), true)
}

// send leads the browser to a provider. Not every account there may have a token for later.
func (s signIn) send(r *api.Request, which, next string, later bool) error {
	p, ok := s.get()[which]
	if !ok {
		return doc.Errorf(doc.NotFound, "there is no sign-on called %q", which)
	}
	_, c, err := p.learn(r.Context(), r.Origin()+back)
	if err != nil {
		return doc.Errorf(doc.Unavailable, "%s does not answer, so only users with a password of this site can sign in: %w", which, err)
	}
	if !later {
		c.Config.Scopes = slices.DeleteFunc(c.Config.Scopes, func(scope string) bool { return scope == oidc.ScopeOfflineAccess })
	}
	f := flow{Provider: which, State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Next: next, Later: slices.Contains(c.Config.Scopes, oidc.ScopeOfflineAccess)}
	raw, err := json.Marshal(f)
	if err != nil {
		return err
	}
	s.keep(r, base64.RawURLEncoding.EncodeToString(raw), int(flowTime.Seconds()))
	return r.Redirect(c.AuthCodeURL(f.State, oidc.Nonce(f.Nonce), oauth2.S256ChallengeOption(f.Verifier), oauth2.AccessTypeOffline))
}

// again asks once more without a token for later: the provider may refuse only that.
func (s signIn) again(r *api.Request, f flow) error {
	r.About(f.Provider + ": asked again without " + oidc.ScopeOfflineAccess)
	return s.send(r, f.Provider, f.Next, false)
}

// keep gives the browser its flow, or takes it back. It is sent along when the provider leads back here.
func (s signIn) keep(r *api.Request, value string, seconds int) {
	c := http.Cookie{
		Name: cookie, Value: value, Path: "/login", MaxAge: seconds, HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(r.Origin(), "https:"),
	}
	r.SetHeader("Set-Cookie", c.String())
}

var errFlow = doc.Errorf(doc.Forbidden, "this sign-in took too long, or began in another browser: try again")

// began gives the flow that an answer belongs to.
func began(r *api.Request) (f flow, err error) {
	sent, err := http.ParseCookie(r.Header("Cookie"))
	if err != nil {
		return f, errFlow
	}
	for _, c := range sent {
		if c.Name != cookie {
			continue
		}
		raw, err := base64.RawURLEncoding.DecodeString(c.Value)
		if err == nil && json.Unmarshal(raw, &f) == nil && f.State != "" && subtle.ConstantTimeCompare([]byte(f.State), []byte(r.Query("state"))) == 1 {
			return f, nil
		}
	}
	return f, errFlow
}

func (s signIn) enter(r *api.Request) error {
	f, err := began(r)
	if err != nil {
		return err
	}
	s.keep(r, "", -1)
	p, ok := s.get()[f.Provider]
	if !ok {
		return errFlow
	}
	if f.Later && r.Query("error") == "invalid_scope" {
		return s.again(r, f)
	}
	if r.Query("code") == "" { // they changed their mind there, or may not enter
		return doc.Errorf(doc.Forbidden, "%s did not let you in", f.Provider)
	}
	ctx, c, err := p.learn(r.Context(), r.Origin()+back)
	if err != nil {
		return doc.Errorf(doc.Unavailable, "%s does not answer, so only users with a password of this site can sign in: %w", f.Provider, err)
	}
	token, err := c.Exchange(ctx, r.Query("code"), oauth2.VerifierOption(f.Verifier))
	var said *oauth2.RetrieveError
	var g auth.Guest
	var sess auth.Session
	switch {
	case err == nil:
		if g, err = c.who(ctx, token, f.Nonce, name+":"+f.Provider); err == nil {
			err = once(ctx, s.site.State, f.Nonce)
		}
		if err == nil {
			sess, err = s.site.Deliver.Auth.Enter(ctx, g)
		}
	case errors.As(err, &said) && clientRejected(err):
		err = refused("wrong_secret", "the provider does not accept the client ID and secret: an admin has to check them", err)
	case said != nil && f.Later:
		return s.again(r, f)
	default:
		closed := doc.Errorf(doc.Forbidden, "%s did not let you in", f.Provider)
		closed.Detail, closed.Err = "no_token", err
		err = closed
	}
	if err != nil {
		r.About(f.Provider + ": " + doc.DetailOf(err)) // the audit log tells an admin what the person may not know
		s.site.Logger.Warn("a sign-on was refused", "provider", f.Provider, "why", doc.DetailOf(err), "error", err)
		return err
	}
	if err := remember(ctx, s.site.State, f.Provider, sess.Principal.Name, ticket{Refresh: token.RefreshToken, Since: time.Now().UTC()}); err != nil {
		return err
	}
	if err := r.SignIn(sess, nil); err != nil {
		return err
	}
	// A page of our own goes on: browsers don't send a new session with a way that began on another site.
	next := local(f.Next)
	r.SetHeader("Refresh", "0; url="+next)
	return r.Render("entered", entered{Frame: r.Frame(""), Next: next})
}

// entered is the page that somebody sees for a moment.
type entered struct {
	ui.Frame
	Next string
}

// local gives the page of this site that next names, or the first one.
func local(next string) string {
	u, err := url.Parse(next)
	if err != nil || u.IsAbs() || u.Host != "" || !strings.HasPrefix(next, "/") || strings.HasPrefix(next, "//") || strings.ContainsAny(next, "\\\r\n\t") {
		return "/"
	}
	return u.RequestURI()
}
