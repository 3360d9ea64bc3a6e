package api

import (
	"errors"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/ui"
)

// Origin returns the scheme and host at which the caller reached the server.
func (r *Request) Origin() string { return r.c.BaseURL() }

// From returns the IP address that the request came from.
func (r *Request) From() string { return r.c.IP() }

// SignIn gives the browser the new session sess, unless err is non-nil, and returns err. It accepts both results
// of the call that opened the session.
func (r *Request) SignIn(sess auth.Session, err error) error {
	if err == nil {
		r.c.enter(sess)
	}
	return err
}

// Known returns an error if the access scope names a document type that does not exist.
func (r *Request) Known(s sight.Sight) error { return r.c.known(s) }

// About sets the subject of the request's audit event, for when neither the path nor the form names it.
func (r *Request) About(text string) { r.c.about = text }

// Detail records in the request's audit event what was changed. text must contain no secrets and no document
// content.
func (r *Request) Detail(text string) { r.c.detail = text }

// SetAuditAction overrides the route's action in the audit event, for example when a form that can save only ran a
// test.
func (r *Request) SetAuditAction(action string) { r.c.did = action }

// AuditViews adds a view event for each document whose values the response shows although the URL does not name
// it.
func (r *Request) AuditViews(ids ...doc.ID) {
	for _, id := range ids {
		if _, err := r.c.s.ports.Documents.Get(r.c.ctx, id); err == nil {
			r.c.saw = append(r.c.saw, id)
		}
	}
}

// Refused records for the audit log that a request about several documents failed for document id.
func (r *Request) Refused(id doc.ID, why error) {
	if r.c.refused == nil {
		r.c.refused = map[doc.ID]int{}
	}
	r.c.refused[id] = fail(why, r.c.id).status
}

// SignOut makes the browser discard its session.
func (r *Request) SignOut() { r.c.signOut() }

// FormError returns the translated message of an error that the user can correct in a form, and sets the response
// status. It returns any other error unchanged.
func (r *Request) FormError(err error) (string, error) {
	var throttled *auth.Throttled
	switch doc.CodeOf(err) {
	case doc.Unauthorized, doc.Invalid, doc.Conflict, doc.NotFound, doc.Unavailable:
	default:
		if !errors.As(err, &throttled) {
			return "", err
		}
	}
	f := fail(err, r.c.id)
	if f.status == fiber.StatusUnauthorized { // the user is signed in; only the input is wrong
		f.status = fiber.StatusForbidden
	}
	r.c.Status(f.status)
	f.headers(r.c.Ctx)
	return r.c.sentence(f.body.Message), nil
}

// Reason returns the translated message of err, without changing the response status.
func (r *Request) Reason(err error) string { return r.c.sentence(fail(err, r.c.id).body.Message) }

// language returns the user's chosen UI language, or else the best match for the Accept-Language header.
func (c *call) language() string {
	if c.who.Kind == auth.ByPassword {
		if chosen := c.s.auth.Language(c.who.ID); ui.Speaks(chosen) {
			return chosen
		}
	}
	return ui.Choose(c.Get(fiber.HeaderAcceptLanguage))
}
