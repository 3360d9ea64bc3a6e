package users

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// languageNames maps language codes to each language's own name.
var languageNames = map[string]string{"en": "English", "de": "Deutsch", "fr": "Français"}

// accountPage renders the signed-in user's account page.
func (p handlers) accountPage(r *api.Request) error {
	done := r.Query("done")
	if done != "language" && done != "password" && done != "second" && done != "passkey" {
		done = ""
	}
	return p.renderAccount(r, ui.Account{Done: done})
}

// renderAccount adds the user's second factor, passkeys and language options to view and renders the account page.
func (p handlers) renderAccount(r *api.Request, view ui.Account) error {
	view.Frame, view.Second = r.Frame("account"), p.auth.HasTOTP(r.Who().ID)
	for _, k := range p.deps.Passkeys.List(r.Who().ID) {
		view.Passkeys = append(view.Passkeys, ui.Passkey{ID: k.ID, Name: k.Name, AddedAt: k.AddedAt})
	}
	chosen := p.auth.Language(r.Who().ID)
	view.Languages = []ui.Option{{Selected: chosen == ""}}
	for _, l := range ui.Languages {
		view.Languages = append(view.Languages, ui.Option{Value: l, Text: languageNames[l], Selected: l == chosen})
	}
	return r.Render(ui.PageAccount, view)
}

// changePassword changes the user's password, which ends all their sessions, and opens a new session for this
// browser.
func (p handlers) changePassword(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	if v.Get("password") != v.Get("again") {
		return p.renderAccount(r, ui.Account{Mismatch: true})
	}
	who := r.Who().ID
	if err = p.auth.ChangePassword(r.Context(), who, v.Get("old"), v.Get("password"), r.From()); err == nil {
		err = r.SignIn(p.auth.OpenSession(r.Context(), who))
	}
	if err != nil {
		view := ui.Account{}
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return p.renderAccount(r, view)
	}
	return r.Redirect("/account?done=password")
}

// setLanguage stores the user's UI language. An empty value follows the browser's.
func (p handlers) setLanguage(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	language := v.Get("language")
	if language != "" && !ui.Speaks(language) {
		return doc.Errorf(doc.Invalid, "the language %q is not supported", language)
	}
	if err := p.auth.SetLanguage(r.Context(), r.Who().ID, language); err != nil {
		return err
	}
	return r.Redirect("/account?done=language")
}

// signOutEverywhere ends all of the user's sessions and redirects to the sign-in page.
func (p handlers) signOutEverywhere(r *api.Request) error {
	if err := p.auth.SignOutEverywhere(r.Context(), r.Who().ID); err != nil {
		return err
	}
	r.SignOut()
	return r.Redirect("/login")
}

// welcomePage renders the page that a one-time link opens, on which the user chooses a password.
func (p handlers) welcomePage(r *api.Request) error {
	view := ui.Welcome{Name: r.Query("user"), Token: r.Query("token")}
	view.Closed = p.auth.CheckLink(view.Name, view.Token) != nil
	return r.Render(ui.PageWelcome, view)
}

// setPasswordByLink redeems a one-time link, sets the chosen password and signs the user in. A user with a second
// factor is sent to the sign-in page instead.
func (p handlers) setPasswordByLink(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	view := ui.Welcome{Name: v.Get("name"), Token: v.Get("token")}
	if v.Get("password") != v.Get("again") {
		view.Mismatch = true
		return r.Render(ui.PageWelcome, view)
	}
	err = r.SignIn(p.auth.UseLink(r.Context(), view.Name, view.Token, v.Get("password")))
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

// setUpTOTP shows a new TOTP secret or, if the form has the secret and a valid code, enables it as the user's
// second factor.
func (p handlers) setUpTOTP(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	view, who := ui.Account{}, r.Who().ID
	var made auth.Second
	if key := v.Get("key"); key == "" {
		made, err = p.auth.NewTOTP(who)
	} else {
		wrong := p.auth.SetTOTP(r.Context(), who, key, v.Get("code"))
		if wrong == nil {
			return r.Redirect("/account?done=second")
		}
		if view.Error, err = r.FormError(wrong); err != nil {
			return err
		}
		made, err = p.auth.ShowTOTP(who, key)
	}
	if err != nil {
		return err
	}
	view.Key, view.Picture = made.Key, ui.PNG(made.Picture)
	return p.renderAccount(r, view)
}

// disableTOTP removes the user's TOTP second factor, unless that would violate the second-factor policy.
func (p handlers) disableTOTP(r *api.Request) error {
	err := p.auth.CheckFactorRemoval(r.Who().ID, len(p.deps.Passkeys.List(r.Who().ID)))
	if err == nil {
		err = p.auth.RemoveTOTP(r.Context(), r.Who().ID)
	}
	if err != nil {
		view := ui.Account{}
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return p.renderAccount(r, view)
	}
	return r.Redirect("/account?done=second")
}
