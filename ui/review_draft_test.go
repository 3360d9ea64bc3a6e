package ui_test

import (
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// stallStorage makes IndexedDB open only when the page calls releaseStorage.
const stallStorage = `{
	const open = indexedDB.open.bind(indexedDB);
	indexedDB.open = (...args) => {
		const request = {};
		window.releaseStorage = () => {
			const real = open(...args);
			real.onsuccess = () => { request.result = real.result; request.onsuccess(); };
		};
		return request;
	};
}`

func TestReview_SlowDraftLeavesTheFocusAlone(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	first := c.current()
	c.key("type", "9")
	c.kept("9")
	if _, err := chromedp.Call(c.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: stallStorage}); err != nil {
		t.Fatalf("stall the storage: %v", err)
	}
	c.open("/review/" + string(first))

	const number = `document.querySelector('[data-item=invoice_number] [data-entry]')`
	c.do("go to another value", chromedp.Evaluate[chromedp.Void](`{ const entry = `+number+`; entry.closest('details')?.setAttribute('open', ''); entry.focus(); entry.select(); }`))
	c.key("begin to type", "K")
	c.do("let the draft arrive", chromedp.Evaluate[chromedp.Void](`void releaseStorage()`))
	c.until("the draft is restored", `document.querySelector('[data-item=due_total] [data-entry]').value === '9'`)
	c.key("go on typing", "7")

	if got := eval[string](c.tab, number+`.value`); got != "K7" {
		t.Errorf("the invoice number is %q, want K7", got)
	}
}
