package ui_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// startFrozen starts the review again with the page's clock stopped, so that all input arrives straight after a
// document has appeared, however slow the machine is.
func (c *clerk) startFrozen() {
	c.t.Helper()
	script := page.AddScriptToEvaluateOnNewDocumentParams{Source: `performance.now = () => 1e9;`}
	if _, err := chromedp.Call(c.ctx, page.AddScriptToEvaluateOnNewDocument, script); err != nil {
		c.t.Fatalf("stop the clock: %v", err)
	}
	c.start()
	c.until("a document is shown", `document.querySelector('[data-desk]') && 'started' in document.documentElement.dataset`)
}

// nthClick clicks an element. count is 1 for a single click, and 2 for the second half of a double click.
func (c *clerk) nthClick(selector string, count int) step {
	c.t.Helper()
	at := eval[[]float64](c.tab, fmt.Sprintf(`(() => {
		const element = document.querySelector(%q);
		element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
		const r = element.getBoundingClientRect();
		return [r.x + r.width / 2, r.y + r.height / 2];
	})()`, selector))
	return chromedp.MouseClickXY(at[0], at[1], chromedp.ClickCount(count))
}

// ignores fails the test if the input decides or postpones the open document, or moves the review on.
func (c *clerk) ignores(what string, press step) {
	c.t.Helper()
	const state = `(({ dataset, className }) => JSON.stringify([dataset.doc, dataset.asked, 'decidedNow' in dataset, className,
		document.querySelectorAll('[data-seen]').length]))(document.querySelector('[data-desk]'))`
	before := eval[string](c.tab, state)
	c.do(what, press)
	if after := eval[string](c.tab, state); after != before {
		c.t.Fatalf("%s changed the review from %s to %s", what, before, after)
	}
}

// heldKey is a key that the keyboard repeats.
func heldKey(key string) step {
	return chromedp.Evaluate[chromedp.Void](fmt.Sprintf(
		`void document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: %q, repeat: true, bubbles: true, cancelable: true }))`, key))
}

// The first press of a button other than Approve works as soon as the document is there.
func TestReview_FirstPressWorksAtOnce(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.startFrozen()
	first := c.current()
	c.do("click Later after a page load", c.nthClick(`[data-skip]`, 1))
	c.nextAfter(first)

	second := c.current()
	c.do("press Enter on Later", chromedp.Focus(chromedp.CSS(`[data-skip]`)), chromedp.KeyEvent("\r"))
	c.nextAfter(second)

	third := c.current()
	c.pressAndRelease(`[data-open-reject]`)
	c.pressAndRelease(`#reject [value=not_ours]`)
	c.pressAndRelease(`#reject [data-reject]`)
	c.nextAfter(third)
}

// Input that arrives with a new document and may repeat the previous input decides nothing.
func TestReview_EarlyRepeatIsIgnored(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.startFrozen()
	c.ignores("a second Enter on the start button", chromedp.KeyEvent("\r"))
	c.ignores("Ctrl+Enter", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	for _, button := range []string{`[data-approve]`, `[data-skip]`} {
		c.ignores("a double click on the start button that ends on "+button, c.nthClick(button, 2))
	}
	c.ignores("a double click that slips onto Approve", c.nthClick(`[data-approve]`, 1))
	c.do("focus Approve", chromedp.Focus(chromedp.CSS(`[data-approve]`)))
	c.ignores("Enter on Approve", chromedp.KeyEvent("\r"))
	c.ignores("Space on Approve", chromedp.KeyEvent(" "))

	first := c.current()
	c.do("click Later", c.nthClick(`[data-skip]`, 1))
	c.nextAfter(first)
	c.ignores("a double click on Later that slips", c.nthClick(`[data-skip]`, 1))
}

// A slow double click or a held key decides one document only.
func TestReview_LateRepeatIsIgnored(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.checked()
	c.do("click Approve", c.nthClick(`[data-approve]`, 1))
	c.nextAfter(first)
	c.settle()
	c.ignores("a held Enter", heldKey("Enter"))
	for _, button := range []string{`[data-approve]`, `[data-skip]`} {
		c.ignores("the second click on "+button, c.nthClick(button, 2))
	}
	c.until("the approval is saved", saved)
	for id, want := range map[doc.ID]doc.State{first: doc.StateDone, c.current(): doc.StateReview} {
		if rec, err := (records{documents{s}}).Get(t.Context(), id); err != nil || rec.State != want {
			t.Errorf("%s is %s, want %s (%v)", id, rec.State, want, err)
		}
	}
}
