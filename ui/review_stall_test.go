package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// pressApprove approves the open document by keyboard, past the questions that the screen asks once.
func (c *clerk) pressApprove() {
	c.t.Helper()
	for range 4 {
		c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		open, err := chromedp.Run(c.ctx, chromedp.Evaluate[bool](`document.querySelector('[data-desk]:not([data-decided-now])') !== null`))
		if err != nil || !open { // an error means that the page is being replaced
			return
		}
	}
	c.t.Fatalf("the document was not approved\n%s", c.state())
}

// After the node has accepted the last document's review, the screen returns to the inbox, whatever else stalls.
func TestReview_ReturnsToInboxDespiteStalls(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]string{
		"browser storage is closed": `IDBDatabase.prototype.transaction = () => { throw new DOMException('closing', 'InvalidStateError'); };`,
		"browser storage stalls":    `IDBDatabase.prototype.transaction = () => ({ objectStore: () => ({ put() {}, delete() {} }), commit() {} });`,
		// The first claim request gets no response. If it has a timeout, that expires at once.
		"a claim gets no response": `const request = window.fetch;
			window.fetch = (url, options) => {
				if (!String(url).endsWith('/claims')) return request(url, options);
				window.fetch = request;
				return new Promise((_, reject) => { if (options.signal) reject(new DOMException('expired', 'TimeoutError')); });
			};`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openSite(t, true)
			id := s.ids[receiptName] // the only receipt in review
			c := &clerk{tab: openTab(t, s)}
			c.size(1440, 900)
			c.enter()
			c.open("/review/" + string(id) + "?type=receipt")
			c.until("the prefetch has ended", `performance.getEntriesByType('resource').some((r) => r.name.endsWith('/claims'))`)
			c.settle()
			c.do("inject the fault", chromedp.Evaluate[chromedp.Void](`{ `+fault+` } undefined`))
			c.pressApprove()
			c.until("the inbox is shown", `location.pathname === '/review'`)
			if rec, err := (records{documents{s}}).Get(t.Context(), id); err != nil || rec.State != doc.StateDone {
				t.Errorf("the document is %s, want done (%v)", rec.State, err)
			}
		})
	}
}
