package ui_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// Wording that is longer than the screen is shown before a key confirms it, and stays text.
func TestReview_LongWordingScrollsBeforeItIsConfirmed(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, pages []doc.Page) {
		word := pages[0].Words[40]
		r.Wording = &doc.Wording{Status: doc.WordingUnread, Cause: doc.WordingNewWords, MoreLines: 3, Lines: []doc.WordingLine{
			{Text: "Déjà <b>réglé</b>", Source: doc.WordingOnPage, Page: 1, Box: &word.Box, Words: []string{"regle"}},
			{Text: "Settled by your partner", Source: doc.WordingInNote, Words: []string{"settled"}},
		}}
		for i := range 60 {
			r.Wording.Lines = append(r.Wording.Lines, doc.WordingLine{Text: fmt.Sprint("Line ", i), Source: doc.WordingInEmail})
		}
	})
	const question = `document.querySelector('[data-wording]')`
	c.until("the question has the focus, and its line is lit", `document.activeElement === `+question+
		` && document.querySelector('.box.to-check.lit')?.dataset.field === 'wording'`)
	const want = "réglé,Settled|Page 1,Notes of the e-invoice,Covering email|Déjà <b>réglé</b>"
	if got := eval[string](c.tab, `['mark', 'figcaption', '[data-source=page] p'].map((part) =>
		[...`+question+`.querySelectorAll(part)].map((e) => e.textContent).join()).join('|')`); got != want {
		t.Errorf("the question shows %q, want %q", got, want)
	}
	c.shot("wording-long")
	c.do("approve", chromedp.Click(chromedp.CSS(`[data-approve]`)))
	c.until("the wording is pointed out", `document.querySelector('[data-ask]').textContent.includes('Read this wording first')`)
	presses := 0
	for ; presses < 10 && !eval[bool](c.tab, `'seen' in `+question+`.dataset`); presses++ {
		c.key("read on", "\r")
	}
	if presses < 3 || presses == 10 {
		t.Errorf("62 lines took %d presses of Enter, want one for each screen and one to confirm", presses)
	}
}

func TestReview_NewMarkIsFramedOnItsPage(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, pages []doc.Page) {
		r.Wording = &doc.Wording{Status: doc.WordingUnread, Cause: doc.WordingNewMarks, Marks: []doc.WordingMark{
			{Kind: doc.MarkGraphic, Page: 1, Box: &pages[0].Words[40].Box}, {Kind: doc.MarkScript, Page: 1},
		}}
	})
	c.until("the question has the focus, and its mark is lit", `document.activeElement.dataset.wording === 'new_marks' &&
		document.querySelector('.box.to-check.lit')?.dataset.field === 'wording'`)
	const want = "Page 1 has a new stamp, image or drawing. It is framed on the page.|Page 1 has words in a script that Recto has not read."
	if got := eval[string](c.tab, `[...document.querySelectorAll('[data-mark]')].map((e) => e.textContent).join('|')`); got != want {
		t.Errorf("the question shows %q, want %q", got, want)
	}
}
