package e2e_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// reviewScreen is the review screen of a node, in the browser of the reviewer anna.
type reviewScreen struct {
	*tab
	site *controlledSite
}

// openReviewScreen starts a node and signs anna in with the given role.
func openReviewScreen(t *testing.T, role string) reviewScreen {
	t.Helper()
	b := openTab(t, 3*patience)
	s := newControlledSite(t)
	s.person(s.key("admin", ""), "anna", role, "")
	b.do("sign in", chromedp.EmulateViewport(1440, 900), browser.Navigate(s.url+"/login"), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"),
		chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	return reviewScreen{b, s}
}

// expect waits until a script is true. A page that is being replaced counts as false.
func (c reviewScreen) expect(what, script string) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	if !nodetest.Poll(ctx, func() bool {
		ok, err := chromedp.Run(c.ctx, chromedp.Evaluate[bool](`Boolean(`+script+`)`))
		return err == nil && ok
	}) {
		c.shot("failed-" + c.t.Name())
		c.t.Fatalf("timed out waiting until %s; the page shows:\n%s", what, eval[string](c.tab, `document.body.innerText`))
	}
}

// shows waits until the first element that matches selector contains text, regardless of spaces.
func (c reviewScreen) shows(selector, text string) {
	c.t.Helper()
	c.expect(selector+" shows "+text,
		fmt.Sprintf(`document.querySelector(%q)?.innerText.replace(/\s/g, '').includes(%q)`, selector, strings.ReplaceAll(text, " ", "")))
}

// settle waits until the screen no longer takes input for a repetition of the input before it.
func (c reviewScreen) settle() {
	c.t.Helper()
	c.expect("the screen takes input", `'started' in document.documentElement.dataset &&
		performance.now() > (document.querySelector('[data-desk]').shownAt ??= performance.now()) + 320`)
}

// open shows a document below a path, which is /review/ or /documents/.
func (c reviewScreen) open(path string, id doc.ID) {
	c.t.Helper()
	c.do("open the document", browser.Navigate(c.site.url+path+string(id)))
	c.settle()
}

// enter types over the value of a field.
func (c reviewScreen) enter(field, value string) {
	c.t.Helper()
	input := `[data-item=` + field + `] [data-entry]`
	c.do("enter "+field, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`void ((e) => { e.focus(); e.select?.(); })(document.querySelector(%q))`, input)),
		chromedp.KeyEvent(value))
}

func (c reviewScreen) click(selector string) {
	c.t.Helper()
	c.do("click "+selector, chromedp.Click(chromedp.CSS(selector)))
}

// stored waits until a document satisfies ok, and returns its record.
func (c reviewScreen) stored(id doc.ID, what string, ok func(doc.Record) bool) (r doc.Record) {
	c.t.Helper()
	defer func() {
		if c.t.Failed() {
			c.shot("failed-" + c.t.Name())
			c.t.Logf("the document is %s at revision %d, for %v", r.State, r.Revision, r.ReviewReasons)
		}
	}()
	c.site.await(what, func() bool {
		r = c.site.processed(id)
		return ok(r)
	})
	return r
}

func isDone(r doc.Record) bool     { return r.State == doc.StateDone }
func isRejected(r doc.Record) bool { return r.State == doc.StateFailed }

// uploadWaiting uploads an invoice that must wait for the given reason.
func (s *controlledSite) uploadWaiting(v testInvoice, reason doc.ReasonCode) doc.Record {
	s.t.Helper()
	r := s.upload(v.number+".pdf", v.pdf())
	if !r.HasReason(reason) {
		s.t.Fatalf("invoice %s is %s for %v, want %s", v.number, r.State, r.ReviewReasons, reason)
	}
	return r
}
