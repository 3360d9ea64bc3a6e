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
	loginPath    = "/login/with/:name"
	callbackPath = "/login/back" // the redirect URI registered at the provider

	flowCookie  = "recto_signing_in"
	flowTimeout = 10 * time.Minute // for signing in at the provider
)

// authFlow is the state of a sign-in in progress. It is stored in a browser cookie.
type authFlow struct {
	Provider string `json:"p"`
	State    string `json:"s"` // returned in the callback
	Nonce    string `json:"n"` // returned in the ID token
	Verifier string `json:"v"` // PKCE code verifier
	Next     string `json:"t"` // page to go to afterwards
	Later    bool   `json:"l"` // offline_access was requested
}

// signInHandler serves the routes of the authorisation code flow.
type signInHandler struct {
	site      connect.Site
	providers func() map[string]Provider
}

// routes sets up single sign-on with OpenID Connect. It makes the providers' names available to the sign-in page,
// and returns the routes that start a sign-in and receive the provider's callback. get returns the configured
// providers by name.
func routes(site connect.Site, get func() map[string]Provider) []api.Route {
	s := signInHandler{site, get}
	site.Deliver.Auth.AddAuthenticator(auth.ExternalAuthenticator{Providers: func() []string { return slices.Sorted(maps.Keys(get())) }})
	return []api.Route{
		{Method: "GET", Path: loginPath, Perm: auth.Public, Page: true, Summary: "leave for the page of a provider to sign in there", Handle: s.handleLogin},
		{Method: "GET", Path: callbackPath, Perm: auth.Public, Page: true, Action: "session.open", Summary: "come back from a provider, signed in", Handle: s.handleCallback},
	}
}

// handleLogin starts a sign-in with the provider named in the path.
func (s signInHandler) handleLogin(r *api.Request) error {
	provider, err := r.Param("name")
	if err != nil {
		return err
	}
	return s.redirectToProvider(r, provider, r.Query("next"), true)
}

// redirectToProvider starts an authorisation code flow with the named provider. next is the page to open after
// sign-in. If offlineAccess is false, it omits the offline_access scope, which not every account may request.
func (s signInHandler) redirectToProvider(r *api.Request, provider, next string, offlineAccess bool) error {
	p, ok := s.providers()[provider]
	if !ok {
		return doc.Errorf(doc.NotFound, "there is no single sign-on provider named %q", provider)
	}
	_, c, err := p.discover(r.Context(), r.Origin()+callbackPath)
	if err != nil {
		return doc.Errorf(doc.Unavailable, "%s is unavailable, so only users with a local password can sign in: %w", provider, err)
	}
	if !offlineAccess {
		c.Config.Scopes = slices.DeleteFunc(c.Config.Scopes, func(scope string) bool { return scope == oidc.ScopeOfflineAccess })
	}
	f := authFlow{Provider: provider, State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Next: next, Later: slices.Contains(c.Config.Scopes, oidc.ScopeOfflineAccess)}
	raw, err := json.Marshal(f)
	if err != nil {
		return err
	}
	s.setFlowCookie(r, base64.RawURLEncoding.EncodeToString(raw), int(flowTimeout.Seconds()))
	return r.Redirect(c.AuthCodeURL(f.State, oidc.Nonce(f.Nonce), oauth2.S256ChallengeOption(f.Verifier), oauth2.AccessTypeOffline))
}

// retryWithoutOfflineAccess restarts a sign-in without the offline_access scope, in case the provider refused only
// that scope.
func (s signInHandler) retryWithoutOfflineAccess(r *api.Request, f authFlow) error {
	r.SetAuditSubject(f.Provider + ": asked again without " + oidc.ScopeOfflineAccess)
	r.SetAuditAction("session.redirect") // nobody is signed in yet
	return r.Audit(s.redirectToProvider(r, f.Provider, f.Next, false))
}

// setFlowCookie sets the browser cookie that holds the state of a single sign-on in progress. The browser sends it
// back with the provider's callback. value is the encoded state, and seconds is the cookie's lifetime; a negative
// lifetime deletes the cookie.
func (s signInHandler) setFlowCookie(r *api.Request, value string, seconds int) {
	c := http.Cookie{
		Name: flowCookie, Value: value, Path: "/login", MaxAge: seconds, HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(r.Origin(), "https:"),
	}
	r.SetHeader("Set-Cookie", c.String())
}

var errFlow = doc.Errorf(doc.Forbidden, "this sign-in took too long, or began in another browser: try again")

// flowFromCookie reads the state of the single sign-on in progress from the browser's cookie, during the
// provider's callback. It returns an error unless the OAuth state value in the cookie matches the callback's state
// parameter.
func flowFromCookie(r *api.Request) (f authFlow, err error) {
	sent, err := http.ParseCookie(r.Header("Cookie"))
	if err != nil {
		return f, errFlow
	}
	for _, c := range sent {
		if c.Name != flowCookie {
			continue
		}
		raw, err := base64.RawURLEncoding.DecodeString(c.Value)
		if err == nil && json.Unmarshal(raw, &f) == nil && f.State != "" && subtle.ConstantTimeCompare([]byte(f.State), []byte(r.Query("state"))) == 1 {
			return f, nil
		}
	}
	return f, errFlow
}

// handleCallback completes a sign-in: it exchanges the authorisation code, verifies the ID token and opens a
// session.
func (s signInHandler) handleCallback(r *api.Request) error {
	f, err := flowFromCookie(r)
	if err != nil {
		return err
	}
	s.setFlowCookie(r, "", -1)
	p, ok := s.providers()[f.Provider]
	if !ok {
		return errFlow
	}
	if f.Later && r.Query("error") == "invalid_scope" {
		return s.retryWithoutOfflineAccess(r, f)
	}
	if r.Query("code") == "" { // the user cancelled or was denied
		return doc.Errorf(doc.Forbidden, "%s denied the sign-in", f.Provider)
	}
	ctx, c, err := p.discover(r.Context(), r.Origin()+callbackPath)
	if err != nil {
		return doc.Errorf(doc.Unavailable, "%s is unavailable, so only users with a local password can sign in: %w", f.Provider, err)
	}
	token, err := c.Exchange(ctx, r.Query("code"), oauth2.VerifierOption(f.Verifier))
	var retrieveErr *oauth2.RetrieveError
	var user auth.ExternalUser
	var sess auth.Session
	switch {
	case err == nil:
		if user, err = c.userFromToken(ctx, token, f.Nonce, kindName+":"+f.Provider); err == nil {
			err = consumeNonce(ctx, s.site.State, f.Nonce)
		}
		if err == nil {
			sess, err = s.site.Deliver.Auth.LoginExternal(ctx, user)
		}
	case errors.As(err, &retrieveErr) && clientRejected(err):
		err = signInRefused("wrong_secret", "the provider does not accept the client ID and secret: an admin has to check them", err)
	case retrieveErr != nil && f.Later:
		return s.retryWithoutOfflineAccess(r, f)
	default:
		refusal := doc.Errorf(doc.Forbidden, "%s denied the sign-in", f.Provider)
		refusal.Detail, refusal.Err = "no_token", err
		err = refusal
	}
	if err != nil {
		r.SetAuditSubject(f.Provider + ": " + doc.DetailOf(err)) // the audit log has details that the user must not see
		s.site.Logger.Warn("single sign-on refused", "provider", f.Provider, "why", doc.DetailOf(err), "error", err)
		return err
	}
	if err := refreshRecordOf(s.site.State, f.Provider, sess.Principal.Name).Set(ctx, refreshRecord{Refresh: token.RefreshToken, Since: time.Now().UTC()}); err != nil {
		return err
	}
	if err := r.SignIn(sess, nil); err != nil {
		return err
	}
	// Continue from a page of our own: browsers do not send the new session cookie in a redirect chain that began
	// on another site.
	next := safeRedirectPath(f.Next)
	r.SetHeader("Refresh", "0; url="+next)
	return r.Render("entered", signedInPage{Frame: r.Frame(""), Next: next})
}

// signedInPage is the template data of the page shown briefly after sign-in, before the redirect to Next.
type signedInPage struct {
	ui.Frame
	Next string
}

// safeRedirectPath returns next if it is a local path, and "/" otherwise, to prevent open redirects.
func safeRedirectPath(next string) string {
	u, err := url.Parse(next)
	if err != nil || u.IsAbs() || u.Host != "" || !strings.HasPrefix(next, "/") || strings.HasPrefix(next, "//") || strings.ContainsAny(next, "\\\r\n\t") {
		return "/"
	}
	return u.RequestURI()
}
