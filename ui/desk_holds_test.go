package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// Each hold is one question, which highlights its place. A stamp that the reviewer has skipped delays the approval once.
func TestReview_AsksAboutEachHold(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, pages []doc.Page) {
		first, second := pages[0].Words[3], pages[0].Words[40]
		r.AddHolds(
			doc.ReviewHold{Code: doc.HoldChangedText, Page: 1, Box: &first.Box, Quote: first.Text, Former: "<b>Net weight</b>"},
			doc.ReviewHold{Code: doc.HoldNewMark, Page: 1, Box: &second.Box, Quote: second.Text},
		)
	})
	const litBox = `document.querySelector('.box.to-check.lit')?.dataset.field === document.activeElement.dataset.field`
	c.until("the first hold has the focus", `document.activeElement.dataset.hold === 'changed_text' && `+litBox+
		` && document.activeElement.textContent.includes('<b>Net weight</b>')`)
	c.shot("holds")
	c.key("confirm the change", "\r")
	c.until("the second hold has the focus", `document.activeElement.dataset.hold === 'new_mark' && `+litBox)
	c.do("approve", chromedp.Click(chromedp.CSS(`[data-approve]`)))
	c.until("the stamp is pointed out", `document.querySelector('[data-ask]').textContent.includes('new stamp')`)
}
