package api

import (
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// Origin returns the scheme and host at which the caller reached the server. Without trusted proxies, any sender may
// forward them, because sites rely on that for single sign-on. Like the Host header, they affect only that sender.
func (r *Request) Origin() string { return r.c.originScheme() + "://" + r.c.Host() }

// ClientIP returns the IP address that the request came from.
func (r *Request) ClientIP() string { return r.c.from }

// SignIn completes a sign-in by sending the session's cookie to the browser. Pass it both results of the call that
// opened the session. If err is not nil, SignIn does nothing and returns err. A successful sign-in is the outcome in the
// audit event, unless there is one already.
func (r *Request) SignIn(session auth.Session, err error) error {
	if err == nil {
		r.StartSession(session)
	}
	return err
}

// DeviceType returns the document type that was chosen for the calling scanner or copier, or "".
func (r *Request) DeviceType() string {
	if r.c.who.Kind != auth.ByKey || r.c.who.Role != auth.Station {
		return ""
	}
	return r.c.s.auth.StationType(r.c.who.ID)
}

// ValidateScope returns Invalid if scope adds a type or source to stored that does not exist.
func (r *Request) ValidateScope(scope, stored accessscope.Scope) error {
	known := r.c.s.ports.Selectors
	known.Types = r.c.s.ports.Types.List
	return known.CheckScope(r.c.ctx, scope, stored)
}

// SignOut makes the browser discard its session.
func (r *Request) SignOut() { r.c.signOut() }

// language returns the user's chosen UI language, or else the best match for the Accept-Language header.
func (c *call) language() string {
	if c.who.Kind == auth.ByPassword {
		if chosen := c.s.auth.Language(c.who.ID); ui.SupportsLanguage(chosen) {
			return chosen
		}
	}
	return ui.MatchLanguage(c.Get(fiber.HeaderAcceptLanguage))
}

// StartSession makes session the request's session and sends its cookie. The sign-in is the outcome in the audit
// event, unless there is one already. If it follows another action, such as accepting an invitation, it is an event of its own.
func (r *Request) StartSession(session auth.Session) {
	r.c.recordOutcome(nil)
	r.c.enter(session)
	if r.c.route.perm == auth.Public && r.c.route.action != "session.open" {
		r.AuditEffect("session.open", "", "")
	}
}

// Session returns the caller's session, or nil if the request has none.
func (r *Request) Session() *auth.Session { return r.c.session }

// AccessCheck returns a function that reports whether the caller's credentials are still valid and their access scope
// is unchanged. The function may be called after the handler has returned.
func (r *Request) AccessCheck() func() bool {
	credentialsValid, accounts, caller, scope := r.c.still, r.c.s.auth, r.c.who, accessscope.FromContext(r.c.ctx)
	return func() bool { return credentialsValid() && accounts.AccessScope(caller).Equal(scope) }
}
