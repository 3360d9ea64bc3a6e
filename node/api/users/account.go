package users

import (
	"errors"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// languageNames maps language codes to each language's own name.
var languageNames = map[string]string{"en": "English", "de": "Deutsch", "fr": "Français"}

// errPasswordsDiffer refuses a form in which the new password and its repetition differ.
var errPasswordsDiffer = doc.Errorf(doc.Invalid, "the passwords do not match")

// accountPage renders the signed-in user's account page.
func (h handlers) accountPage(r *api.Request) error {
	done := r.Query("done")
	if done != "language" && done != "password" && done != "second" && done != "passkey" {
		done = ""
	}
	return h.renderAccount(r, ui.Account{Done: done})
}

// renderAccount adds the user's second factor, passkeys and language options to view and renders the account page.
func (h handlers) renderAccount(r *api.Request, view ui.Account) error {
	view.Frame, view.Second = r.Frame("account"), h.auth.HasTOTP(r.Principal().ID)
	for _, k := range h.deps.Passkeys.List(r.Principal().ID) {
		view.Passkeys = append(view.Passkeys, ui.Passkey{ID: k.ID, Name: k.Name, AddedAt: k.AddedAt})
	}
	chosen := h.auth.Language(r.Principal().ID)
	view.Languages = []ui.Option{{Selected: chosen == ""}}
	for _, l := range ui.Languages {
		view.Languages = append(view.Languages, ui.Option{Value: l, Text: languageNames[l], Selected: l == chosen})
	}
	return r.Render(ui.PageAccount, view)
}

// changePassword changes the user's password, which ends all their sessions, and opens a new session for this
// browser.
func (h handlers) changePassword(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	if form.Get("password") != form.Get("again") {
		return h.renderAccount(r, ui.Account{Error: r.ShowError(errPasswordsDiffer)})
	}
	name := r.Principal().ID
	if err = r.Audit(h.auth.ChangePassword(r.Context(), name, form.Get("old"), form.Get("password"), r.ClientIP())); err == nil {
		err = r.SignIn(h.auth.OpenSession(r.Context(), name))
	}
	if err != nil {
		view := ui.Account{}
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return h.renderAccount(r, view)
	}
	return r.Redirect("/account?done=password")
}

// setLanguage stores the user's UI language. An empty value follows the browser's.
func (h handlers) setLanguage(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	language := form.Get("language")
	if language != "" && !ui.SupportsLanguage(language) {
		return doc.Errorf(doc.Invalid, "the language %q is not supported", language)
	}
	r.SetAuditDetail(language)
	return forms.Redirect(r, "/account?done=language", h.auth.SetLanguage(r.Context(), r.Principal().ID, language))
}

// signOutEverywhere ends all of the user's sessions and redirects to the sign-in page.
func (h handlers) signOutEverywhere(r *api.Request) error {
	if err := r.Audit(h.auth.SignOutEverywhere(r.Context(), r.Principal().ID)); err != nil {
		return err
	}
	r.SignOut()
	return r.Redirect("/login")
}

// welcomePage renders the page that a one-time link opens, on which the user chooses a password.
func (h handlers) welcomePage(r *api.Request) error {
	view := ui.Welcome{Name: r.Query("user"), Token: r.Query("token")}
	view.Closed = h.auth.CheckLink(view.Name, view.Token) != nil
	return r.Render(ui.PageWelcome, view)
}

// setPasswordByLink handles the form on which a user chooses a password after opening a one-time link. It uses up
// the link, stores the password and signs the user in. A user who must set up a second factor gets its QR code
// first, and a user who has one is sent to the sign-in page.
func (h handlers) setPasswordByLink(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	view := ui.Welcome{Name: form.Get("name"), Token: form.Get("token")}
	r.AuditSignInName(view.Name)
	if form.Get("password") != form.Get("again") {
		view.Error = r.ShowError(errPasswordsDiffer)
		return r.Render(ui.PageWelcome, view)
	}
	if err = r.Audit(h.auth.SetPasswordByLink(r.Context(), view.Name, view.Token, form.Get("password"))); err == nil {
		r.AuditUser(view.Name)
		err = r.SignIn(h.auth.OpenSessionAfterPassword(r.Context(), view.Name))
	}
	if missing, ok := errors.AsType[*auth.EnrolmentRequiredError](err); ok {
		return r.Render(ui.PageLogin, ui.Login{Next: "/", Name: view.Name, Enrol: missing.Token, Key: missing.Key, Picture: ui.PNG(missing.Picture)})
	}
	if doc.DetailOf(err) == auth.DetailCode {
		return r.Redirect("/login")
	}
	if doc.CodeOf(err) == doc.Forbidden {
		view.Closed = true
		return r.Render(ui.PageWelcome, view)
	}
	if err != nil {
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return r.Render(ui.PageWelcome, view)
	}
	return r.Redirect("/")
}

// setUpTOTP handles both steps of setting up an authenticator app (TOTP) as the user's second factor. The first
// request shows a new secret. The second request submits that secret with a valid code, which enables it.
func (h handlers) setUpTOTP(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	view, name := ui.Account{}, r.Principal().ID
	var totp auth.TOTPSetup
	if key := form.Get("key"); key == "" {
		r.AuditUnchanged()
		totp, err = h.auth.NewTOTP(name)
	} else {
		codeErr := r.Audit(h.auth.SetTOTP(r.Context(), name, key, form.Get("code")))
		if codeErr == nil {
			return r.Redirect("/account?done=second")
		}
		if view.Error, err = r.FormError(codeErr); err != nil {
			return err
		}
		totp, err = h.auth.ShowTOTP(name, key)
	}
	if err != nil {
		return err
	}
	view.Key, view.Picture = totp.Key, ui.PNG(totp.Picture)
	return h.renderAccount(r, view)
}

// disableTOTP removes the user's TOTP second factor, unless that would violate the second-factor policy.
func (h handlers) disableTOTP(r *api.Request) error {
	err := h.auth.CheckFactorRemoval(r.Principal().ID, len(h.deps.Passkeys.List(r.Principal().ID)))
	if err == nil {
		hadTOTP := h.auth.HasTOTP(r.Principal().ID)
		err = r.AuditIfChanged(hadTOTP, h.auth.RemoveTOTP(r.Context(), r.Principal().ID))
	}
	if err != nil {
		view := ui.Account{}
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return h.renderAccount(r, view)
	}
	return r.Redirect("/account?done=second")
}
