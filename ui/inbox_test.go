package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// The search of the inbox is kept in the address, and limits the bulk selection and the documents that follow.
func TestInboxSearchLimitsTheReview(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.size(1440, 900)
	b.open("/review")
	const rows = `[...document.querySelectorAll('.rows tbody tr')]`
	b.until("all rows are equally high", rows+`.length > 2 && new Set(`+rows+`.slice(0, -1).map((row) => row.offsetHeight)).size === 1`)
	b.until("the filters are shown, except that for suppliers, which these documents lack",
		`[...document.querySelectorAll('.inbox-filters select')].filter((s) => s.checkVisibility()).map((s) => s.name).join() === 'reason,assignee,type'`)
	b.do("select all, then search", chromedp.Click(chromedp.CSS(`[data-tick-all]`)), chromedp.SendKeys(chromedp.CSS(`[data-search]`), "scan-04"))
	b.until("two rows are left", rows+`.length === 2 && location.search === '?q=scan-04'`)
	if n := eval[int](b, `new FormData(document.querySelector('#many')).getAll('id').length`); n != 2 {
		t.Errorf("a bulk action would apply to %d documents, want the 2 that match", n)
	}
	b.do("start", chromedp.Click(chromedp.CSS(`.inbox-start button`)))
	shows := func(name string) string {
		return `'started' in document.documentElement.dataset && document.querySelector('[data-desk]').dataset.doc === '` + string(s.ids[name]) + `'`
	}
	b.until("the older match is shown", shows("scan-049.pdf"))
	b.do("postpone it", chromedp.Click(chromedp.CSS(`[data-skip]`)))
	b.until("the other match follows", shows("scan-040.pdf"))
	b.do("go back", chromedp.Click(chromedp.CSS(`.desk-back`)))
	b.until("the search is kept", rows+`.length === 2 && document.querySelector('[data-search]').value === 'scan-04'`)
	b.expect("/pages/") // the scans have no pages
}

// A dialog opens from the keyboard, takes the focus, and returns the focus when it closes.
func TestFormDialogWorksWithTheKeyboard(t *testing.T) {
	t.Parallel()
	_, b := signedIn(t)
	b.open("/keys")
	b.do("open the dialog", chromedp.Focus(chromedp.CSS(`[data-add]`)), chromedp.KeyEvent("\r"))
	b.until("the first field has the focus", `document.querySelector('#add:modal [name=name]') === document.activeElement`)
	b.do("press Escape", chromedp.KeyEvent("\x1b"))
	b.until("the button has the focus again", `!document.querySelector('#add').open && document.activeElement.matches('[data-add]')`)
}
