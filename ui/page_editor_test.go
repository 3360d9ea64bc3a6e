package ui_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// putNumbered adds a waiting document whose pages have the given printed numbers. A page with 0 is blank.
func (s *site) putNumbered(name string, printed ...int) doc.ID {
	result := &doc.Result{Type: "generic", Pages: len(printed)}
	for i, n := range printed {
		entry := doc.PageEntry{Page: i + 1, Role: doc.PageContent, Printed: n, Of: 4}
		if n == 0 {
			entry = doc.PageEntry{Page: i + 1, Role: doc.PageBlank}
		}
		result.PageAccount = append(result.PageAccount, entry)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	id := s.put(name, doc.StateReview, nil, result, time.Now())
	s.images[id] = []string{"invoice-1.jpg", "invoice-2.jpg"}
	return id
}

func editorShows(pages string) string {
	return fmt.Sprintf(`[...document.querySelectorAll('[data-page] .source-letter')].map((label) => label.textContent).join(' ') === %q`, pages)
}

func TestPageEditor_FollowsPrintedNumbers(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	fronts, backs := s.putNumbered("fronts.pdf", 1, 3), s.putNumbered("backs.pdf", 4, 2)
	c.open(fmt.Sprintf("/review/%s/pages?join=%s", backs, fronts))
	c.until("the backs are reversed", editorShows("B1 A2 B2 A1")+` && document.querySelector('[name=order][aria-pressed=true] .order-printed') !== null`)
	c.until("the fronts are the anchor", fmt.Sprintf(`document.querySelector('[data-anchor]').dataset.anchor === %q`, fronts))
	c.shot("pages-printed")
	c.do("append instead", chromedp.Click(chromedp.CSS(`[name=order][value="append.`+string(backs)+`"]`)))
	c.until("the files follow each other", editorShows("A1 A2 B1 B2"))
	c.do("sort", chromedp.Click(chromedp.CSS(`[name=do][value=sort]`)))
	c.until("the pages are in printed order", editorShows("B1 A2 B2 A1"))
	c.do("undo", chromedp.KeyEvent("z", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	c.until("the sorting is undone", editorShows("A1 A2 B1 B2"))
}

func TestPageEditor_DropsBlankPages(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	id := s.putNumbered("duplex.pdf", 1, 0)
	c.open(fmt.Sprintf("/review/%s/pages", id))
	c.do("drop blank pages", chromedp.Click(chromedp.CSS(`[data-act=blanks]`)))
	c.until("the blank page is dropped", `[...document.querySelectorAll('[name=drop]:checked')].map((box) => box.value).join() === '2'`)
	c.shot("pages-blank")
	c.do("save", chromedp.Click(chromedp.CSS(`[data-save]`)))
	s.moved(id, doc.StateQueued)
	rec, err := records{documents{s}}.Get(t.Context(), id)
	if err != nil || len(rec.Cut.Omit) != 1 || rec.Cut.Omit[0].Page != 2 {
		t.Errorf("%v: the edit is %+v, want page 2 dropped", err, rec.Cut)
	}
}
