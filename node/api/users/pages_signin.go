package users

import (
	"cmp"
	"errors"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// signInPages returns the routes of the HTML pages for first-time setup, signing in and signing out.
func (s *server) signInPages() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/setup", Perm: auth.Public, Handle: s.setupPage, Page: true, Summary: "Show the form for the first administrator"},
		{Method: "POST", Path: "/setup", Perm: auth.Public, Action: "user.setup", Handle: s.setupForm, Page: true, Summary: "Create the first administrator"},
		{Method: "GET", Path: "/login", Perm: auth.Public, Handle: s.loginPage, Page: true, Summary: "Sign in"},
		{Method: "POST", Path: "/login", Perm: auth.Public, Action: "session.open", Handle: s.loginForm, Page: true, Summary: "Sign in"},
		{Method: "POST", Path: "/logout", Perm: auth.Known, Action: "session.close", Handle: s.logoutForm, Page: true, Summary: "Sign out"},
	}
}

// setupPage renders the form that creates the first administrator.
func (s *server) setupPage(c *api.Request) error {
	paysNothing := s.payments != nil && !s.payments.Pays()
	return c.Render(ui.PageSetup, ui.Setup{Token: c.Query("token"), Done: !s.auth.NeedsSetup(), PaysNothing: paysNothing})
}

// savePaymentAnswer stores the answer to the setup form's question about payments, and adds it to the audit event.
func (s *server) savePaymentAnswer(c *api.Request, answer string) error {
	if s.payments == nil || answer != "true" && answer != "false" {
		return nil
	}
	c.SetAuditDetail("pays=" + answer)
	return s.payments.SetPaymentSettings(c.Context(), doc.PaymentSettings{Pays: answer == "true"})
}

// setupForm creates the first administrator from the submitted form, signs that user in and redirects to the home
// page. After invalid input, it shows the form again.
func (s *server) setupForm(c *api.Request) error {
	v, err := c.Form()
	if err != nil {
		return err
	}
	view := ui.Setup{Token: v.Get("token"), Name: v.Get("name"), NewDisplayName: v.Get("display_name"), PaysNothing: v.Get("pays") == "false"}
	if v.Get("password") != v.Get("again") {
		view.Error = c.ShowError(errPasswordsDiffer)
		return c.Render(ui.PageSetup, view)
	}
	var sess auth.Session
	if s.auth.NeedsSetup() { // later, the check would reveal users' names to anyone
		err = s.auth.CheckDisplayName(view.Name, view.NewDisplayName)
	}
	if err == nil {
		sess, err = s.auth.Setup(c.Context(), view.Token, view.Name, v.Get("password"))
	}
	if c.Audit(err) == nil {
		c.AuditUser(view.Name)
		c.SetAuditSubject(sess.Principal.Name)
		err = cmp.Or(s.auth.SetDisplayName(c.Context(), view.Name, view.NewDisplayName), s.savePaymentAnswer(c, v.Get("pays")))
	}
	if err != nil {
		if view.Error, err = s.formError(c, err); err != nil {
			return err
		}
		return c.Render(ui.PageSetup, view)
	}
	c.StartSession(sess)
	return c.Redirect("/")
}

// loginPage renders the sign-in form.
func (s *server) loginPage(c *api.Request) error {
	return c.Render(ui.PageLogin, ui.Login{Next: api.Local(c.Query("next")), NeedsSetup: s.auth.NeedsSetup(), With: s.auth.Providers(), Passkeys: s.auth.AnyPasskey()})
}

// loginForm handles the submitted sign-in form. If the user must enter or set up a second factor, it renders that
// step. On success, it starts a session and redirects.
func (s *server) loginForm(c *api.Request) error {
	v, err := c.Form()
	if err != nil {
		return err
	}
	view := ui.Login{Next: api.Local(v.Get("next")), Name: v.Get("name"), NeedsSetup: s.auth.NeedsSetup(), With: s.auth.Providers(), Passkeys: s.auth.AnyPasskey()}
	c.AuditSignInName(view.Name)
	var sess auth.Session
	if view.Half = v.Get("half"); view.Half != "" {
		sess, err = s.auth.ConfirmTOTP(c.Context(), view.Half, v.Get("code"), c.ClientIP())
	} else {
		sess, err = s.auth.Login(c.Context(), view.Name, v.Get("password"), c.ClientIP())
	}
	var half *auth.MFARequiredError
	if errors.As(err, &half) { // the password was right: the page asks for the code alone
		auditPasswordAccepted(c)
		view.Half, view.OnlyKey = half.Token, half.Passkey
		return c.Render(ui.PageLogin, view)
	}
	var missing *auth.EnrolmentRequiredError
	if errors.As(err, &missing) {
		auditPasswordAccepted(c)
		view.Enrol, view.Key, view.Picture = missing.Token, missing.Key, ui.PNG(missing.Picture)
		return c.Render(ui.PageLogin, view)
	}
	if doc.CodeOf(err) == doc.Unauthorized {
		view.Half = "" // it took too long: from the beginning
	}
	if err != nil {
		if view.Error, err = s.formError(c, err); err != nil {
			return err
		}
		return c.Render(ui.PageLogin, view)
	}
	c.StartSession(sess)
	if view.Next == "/" && sess.Principal.Kind == auth.ByKey { // the tablet beside a copier
		view.Next = "/station"
	}
	return c.Redirect(view.Next)
}

// formError turns err into a message to show on the sign-in or setup form. For wrong credentials, invalid input or
// too many attempts, it sets the response status and returns the translated message. For any other error, it
// returns "" and err.
func (s *server) formError(c *api.Request, err error) (string, error) {
	var throttled *auth.Throttled
	switch doc.CodeOf(err) {
	case doc.Unauthorized, doc.Forbidden, doc.Invalid:
	default:
		if !errors.As(err, &throttled) {
			return "", err
		}
	}
	return c.ShowError(err), nil
}

// logoutForm ends the caller's session and redirects to the sign-in page.
func (s *server) logoutForm(c *api.Request) error {
	next := "/login"
	switch {
	case c.Session() == nil:
		return doc.Errorf(doc.Invalid, "an API key has no session to end")
	case c.Principal().Kind == auth.ByKey: // the tablet beside a copier
		next += "?next=/station"
	}
	return forms.Redirect(c, next, s.logout(c))
}

// auditPasswordAccepted records a correct password for which the second factor is still required.
func auditPasswordAccepted(c *api.Request) {
	c.SetAuditAction("session.begin")
	c.AuditDone()
}
