package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// expireSession ends the tab's session, and waits until the page has noticed without any input.
func (b *tab) expireSession() {
	b.t.Helper()
	if err := b.site.auth.SignOutEverywhere(b.t.Context(), "anna"); err != nil {
		b.t.Fatal(err)
	}
	b.until("the page asks to sign in", `document.querySelector('[data-sign-in]').open`)
}

// reconnect makes the page open its event stream again, as it does when its tab comes to the front.
const reconnect = `void (() => {
	for (const value of [true, false]) {
		Object.defineProperty(document, 'hidden', { value, configurable: true });
		document.dispatchEvent(new Event('visibilitychange'));
	}
})()`

// An idle review screen reports the expired session, makes no further requests, and keeps what was typed.
func TestReview_SessionExpiresWhileIdle(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.untilPrefetched(2)
	c.key("type", "9")
	c.expireSession()
	c.shot("expired")
	c.key("dismiss the dialog", "\x1b")
	c.until("the page does not claim that all is saved", `document.querySelector('[data-saved].unsent') && !document.querySelector('[data-signed-out]').hidden`)
	c.do("count event streams", chromedp.Evaluate[chromedp.Void](`void (window.EventSource = class extends EventSource {
		constructor(url) { super(url); window.streams = (window.streams ?? 0) + 1; }
	})`), chromedp.Evaluate[chromedp.Void](reconnect))
	if eval[bool](c.tab, `window.streams > 0`) {
		t.Error("the page opened an event stream without a session")
	}
	c.pressAndRelease(`[data-sign-in-again]`)
	c.do("sign in", chromedp.SendKeys(chromedp.CSS(`[data-sign-in] [name=password]`), password+"\r"))
	c.until("the page is live again", `window.streams > 0 && !document.querySelector('[data-sign-in]').open &&
		document.querySelector('[data-saved]:not(.unsent)')?.textContent === 'Draft, not saved'`)
	c.approve(first)
	c.until("it is saved", saved)
	c.expect("401")
	if rec, err := (records{documents{s}}).Get(t.Context(), first); err != nil || rec.State != doc.StateDone || rec.Result.Field("due_total").Value != "9.00" {
		t.Errorf("the document is %s (%v), want it done with the typed amount", rec.State, err)
	}
}

// A settings form keeps its input when the session expires, also if the user signs in in another tab.
func TestForm_SessionExpires(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, s)
	b.enter()
	b.open("/settings/approval")
	b.do("enter a limit", chromedp.SendKeys(chromedp.CSS(`#threshold-invoice`), "700"))
	b.expireSession()
	b.do("dismiss the dialog", chromedp.KeyEvent("\x1b"))
	b.pressAndRelease(`[data-limits] .primary`)
	b.until("saving asks to sign in", `document.querySelector('[data-sign-in]').open`)
	b.enter()
	b.do("come back", chromedp.Evaluate[chromedp.Void](reconnect))
	b.until("the dialog is gone", `!document.querySelector('[data-sign-in]').open`)
	b.do("save", chromedp.Click(chromedp.CSS(`[data-limits] .primary`)), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	b.expect("401")
	if got, err := s.types.Get(t.Context(), "invoice"); err != nil || got.TwoFrom != "700" {
		t.Errorf("invoices have the limit %q (%v), want 700", got.TwoFrom, err)
	}
}
