// Package forms handles HTML form submissions in the same way for all pages.
//
// A successful submission redirects, so that reloading the page repeats nothing. An error that the user can
// correct is shown on the original page, into which the server puts the user's input again.
package forms

import (
	"maps"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
)

// Form describes the POST route of an HTML form and its handlers.
type Form struct {
	Path, Action, Summary string
	Perm                  auth.Permission
	// Do processes the submitted values and returns the URL to redirect to, or "" if it rendered a page itself.
	// Its error is the outcome in the audit event. Before it renders a page, it must call Request.Audit.
	Do func(r *api.Request, form url.Values) (next string, err error)
	// Again renders the form's page again, with the error message.
	Again func(r *api.Request, form url.Values, errorMessage string) error
}

// Route returns the POST route that handles the form.
func (f Form) Route() api.Route {
	return api.Route{Method: "POST", Path: f.Path, Perm: f.Perm, Page: true, Action: f.Action, Summary: f.Summary, Handle: f.handle}
}

// handle runs Do and redirects, or calls Again if Do returns an error that the user can correct.
func (f Form) handle(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	next, err := f.Do(r, form)
	if err != nil {
		errorMessage, err := r.FormError(err)
		if err != nil {
			return err
		}
		if name := TypedName(form); name != "" {
			form = maps.Clone(form) // the audit log still records the converted name
			form.Set("name", name)
		}
		return f.Again(r, form, errorMessage)
	}
	if next == "" {
		return nil
	}
	return Redirect(r, next, nil)
}

// Redirect records err, the result of a form's change, as the outcome in the audit event. It redirects to next if the
// change was made, and otherwise returns err.
func Redirect(r *api.Request, next string, err error) error {
	if err := r.Audit(err); err != nil {
		return err
	}
	return r.Redirect(next)
}
