package e2e_test

import (
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/chromedp/cdproto/webauthn"
	"github.com/chromedp/chromedp"
	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// TestPasskeys adds a passkey as a person does, signs in with it and without a password, and finds that a password alone is
// not enough once the site requires a second factor.
func TestPasskeys(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	_, port, err := net.SplitHostPort(p.addr)
	if err != nil {
		t.Fatal(err)
	}
	at := "http://localhost:" + port // browsers have passkeys for names alone
	b.signUp(p, at)
	if _, err := chromedp.Call(b.ctx, webauthn.Enable, webauthn.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	device := &webauthn.VirtualAuthenticatorOptions{Protocol: "ctap2", Transport: "internal", HasResidentKey: true, HasUserVerification: true, IsUserVerified: true, AutomaticPresenceSimulation: true}
	if _, err := chromedp.Call(b.ctx, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{Options: device}); err != nil {
		t.Fatal(err)
	}
	const signOut, signedIn = `form[action="/logout"] button`, `body[data-events]`
	b.do("add a passkey", browser.Navigate(at+"/account"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)), chromedp.Click(chromedp.CSS(`[data-passkey=add]`)), chromedp.WaitReady(chromedp.CSS(`#passkeys tbody tr`)))
	b.shot("passkeys")
	b.do("sign in with it", chromedp.Click(chromedp.CSS(signOut)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-passkey=enter]`)), chromedp.Click(chromedp.CSS(`[data-passkey=enter]`)), chromedp.WaitReady(chromedp.CSS(signedIn)))
	b.do("look whose account it is", browser.Navigate(at+"/account"), chromedp.WaitReady(chromedp.CSS(`#passkeys tbody tr`)))
	if who := eval[string](b, `document.querySelector('.who').textContent`); who != "anna" {
		t.Errorf("signed in as %q", who)
	}

	p.ask(http.MethodPut, "/api/v1/second-factor", `{"required":"all"}`, http.StatusNoContent, nil)
	b.do("the password alone", browser.Navigate(at+"/account"), chromedp.Click(chromedp.CSS(signOut)), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "correct horse battery\r"),
		chromedp.WaitReady(chromedp.CSS(`html[data-started] .door:not(:has([name=password])) [data-passkey=enter]`)))
	b.do("and the passkey", chromedp.Click(chromedp.CSS(`[data-passkey=enter]`)), chromedp.WaitReady(chromedp.CSS(signedIn)))

	p.ask(http.MethodDelete, "/api/v1/users/anna/second-factor", "", http.StatusNoContent, nil) // the device is lost
	b.do("sign in without any", browser.Navigate(at+"/account"), chromedp.Click(chromedp.CSS(signOut)), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "correct horse battery\r"),
		chromedp.WaitReady(chromedp.CSS(`[name=enrol]`)))
	b.shot("enrol")
	code, err := totp.GenerateCode(eval[string](b, `document.querySelector('[name=key]').value`), time.Now())
	if err != nil {
		t.Fatal(err)
	}
	b.do("set it up", chromedp.SendKeys(chromedp.CSS(`[name=code]`), code+"\r"), chromedp.WaitReady(chromedp.CSS(signedIn)))
}
