package api

import (
	"errors"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/ui"
)

// What pages about people need of a request besides.

// Origin is scheme and host under which the caller reaches this site.
func (r *Request) Origin() string { return r.c.BaseURL() }

// From is the address that the request comes from.
func (r *Request) From() string { return r.c.IP() }

// SignIn hands out a session that was just opened, unless opening it failed: it
// takes both results of who opened it.
func (r *Request) SignIn(sess auth.Session, err error) error {
	if err == nil {
		r.c.enter(sess)
	}
	return err
}

// Known refuses document types that there are not.
func (r *Request) Known(s sight.Sight) error { return r.c.known(s) }

// About says what the request's line in the audit log is about, where neither path nor form does.
func (r *Request) About(text string) { r.c.about = text }

// Detail says in that line what was set. It holds no secret and nothing of a document.
func (r *Request) Detail(text string) { r.c.detail = text }

// Did names another action in that line than the route's: a form that can save may only have tried.
func (r *Request) Did(action string) { r.c.did = action }

// Saw adds a line for each document whose values an answer shows, though its address names none.
func (r *Request) Saw(ids ...doc.ID) {
	for _, id := range ids {
		if _, err := r.c.s.ports.Documents.Get(r.c.ctx, id); err == nil {
			r.c.saw = append(r.c.saw, id)
		}
	}
}

// Refused says that what a request did to several documents was not done to one of them.
func (r *Request) Refused(id doc.ID, why error) {
	if r.c.refused == nil {
		r.c.refused = map[doc.ID]int{}
	}
	r.c.refused[id] = fail(why, r.c.id).status
}

// SignOut has the browser forget its session.
func (r *Request) SignOut() { r.c.signOut() }

// Explain gives the text of an error that a person can answer with another entry,
// and sets the status; other errors it gives back.
func (r *Request) Explain(err error) (string, error) {
	var throttled *auth.Throttled
	switch doc.CodeOf(err) {
	case doc.Unauthorized, doc.Invalid, doc.Conflict, doc.NotFound, doc.Unavailable:
	default:
		if !errors.As(err, &throttled) {
			return "", err
		}
	}
	f := fail(err, r.c.id)
	if f.status == fiber.StatusUnauthorized { // the person is signed in: what they typed is wrong
		f.status = fiber.StatusForbidden
	}
	r.c.Status(f.status)
	f.headers(r.c.Ctx)
	return r.c.sentence(f.body.Message), nil
}

// Reason gives the text of an error for a page that shows it among others.
func (r *Request) Reason(err error) string { return r.c.sentence(fail(err, r.c.id).body.Message) }

// language is the one that a person chose or, before that, that the browser wants.
func (c *call) language() string {
	if c.who.Kind == auth.ByPassword {
		if chosen := c.s.auth.Language(c.who.ID); ui.Speaks(chosen) {
			return chosen
		}
	}
	return ui.Choose(c.Get(fiber.HeaderAcceptLanguage))
}
