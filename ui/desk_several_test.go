package ui_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// several is a result in which another document may begin on the second page.
func several(r *doc.Result, _ []doc.Page) {
	r.Split = &doc.Split{Documents: []doc.SplitDocument{}, Sheets: []int{}, Proposed: []doc.Boundary{{Page: 2, Confidence: 0.9}}}
}

const onQuestion = `document.activeElement.matches('[data-several]')`

// checked presses Enter for each value until Approve has the focus.
func (c *clerk) checked() {
	c.t.Helper()
	for range eval[int](c.tab, `document.querySelectorAll('[data-check][data-item]').length`) {
		c.key("right", "\r")
	}
	c.until("nothing is left to check", `document.activeElement.matches('[data-approve]')`)
}

// Whether a file is one document is asked before its values. However often somebody presses Enter, nothing is cut.
func TestReview_EnterCutsNothing(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, several)
	first := c.current()
	c.until("the question is first", onQuestion)
	c.shot("several")
	c.key("go on", "\r")
	c.checked()
	c.key("approve", "\r")
	c.nextAfter(first)
	c.until("it is saved", saved)
	if rec, err := (records{documents{s}}).Get(t.Context(), first); err != nil || rec.State != doc.StateDone || rec.Cut != nil {
		t.Errorf("%v: %s %+v", err, rec.State, rec.Cut)
	}
}

// "One document" is kept with the file, and nobody is asked again.
func TestReview_OneDocumentIsKept(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, several)
	first := c.current()
	c.until("the question is first", onQuestion)
	c.untilPrefetched(1)
	c.key("one document", "2")
	c.until("the values follow", typed("143.52")+` && document.querySelector('[data-answer=one]').getAttribute('aria-pressed') === 'true'`)
	c.open("/review/" + string(first))
	c.until("the answer is there after a reload", `document.querySelector('[data-several]').dataset.answered === 'one'`)
	c.settle()
	c.approve(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateDone || rec.Cut == nil || len(rec.Cut.Documents) != 1 {
		t.Fatalf("%v: %s %+v", err, rec.State, rec.Cut)
	}
	c.open("/review/" + string(first))
	if eval[bool](c.tab, `document.querySelector('[data-several]') !== null`) {
		t.Error("it is asked again")
	}
}

// A file is cut as proposed with one key, and undo puts it together again. "Look" shows the pages, where Enter
// cuts nothing either.
func TestReview_CutAsProposed(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, several)
	first := c.current()
	c.until("the question is first", onQuestion)
	c.key("look", "3")
	c.until("the pages are there, cut as proposed", `document.documentElement.dataset.started !== undefined && document.querySelector('[name=begin][value="2"]')?.checked`)
	c.shot("cut-pages")
	c.do("Enter on the page and on its scissors", chromedp.KeyEvent("\r"), chromedp.KeyEvent("\x1b"), chromedp.Focus(chromedp.CSS(`[name=begin][value="2"]`)), chromedp.KeyEvent("\r"))
	if rec, err := (records{documents{s}}).Get(t.Context(), first); err != nil || rec.State != doc.StateReview {
		t.Fatalf("%v: cut by Enter, it is %s", err, rec.State)
	}
	c.open("/review/" + string(first))
	c.settle()
	c.do("to the question", chromedp.Focus(chromedp.CSS(`[data-several]`)))
	c.key("cut", "1")
	c.nextAfter(first)
	c.until("nothing of the key is in the next document", onQuestion+` && `+entry("due_total")+`.value === '143.52'`)
	if c.keys != 1 {
		t.Errorf("it took %d keys, want 1", c.keys)
	}
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateQueued || rec.Cut == nil || len(rec.Cut.Documents) != 2 || rec.By != "user:anna" {
		t.Fatalf("%v: %s %+v", err, rec.State, rec.Cut)
	}
	whole := *rec.Result
	s.move(first, doc.StateReading, rec.Result)
	s.move(first, doc.StateDone, &doc.Result{Type: "generic", Pages: 2, Split: &doc.Split{Documents: rec.Cut.Documents}})
	c.settle()
	c.key("undo", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("it is put together", `document.querySelector('[data-saved]')?.textContent === JSON.parse(document.querySelector('#texts').textContent)['js.taking_back']`)
	s.moved(first, doc.StateQueued)
	s.move(first, doc.StateReading, &whole)
	s.move(first, doc.StateReview, &whole)
	c.until("and there again", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && document.querySelector('[data-desk]')?.dataset.doc === %q`, first))
}

// moved waits until a document is in a state.
func (s *site) moved(id doc.ID, to doc.State) {
	s.t.Helper()
	for end := time.Now().Add(patience / 2); ; <-time.After(20 * time.Millisecond) {
		s.mu.Lock()
		now := s.last(id).State
		s.mu.Unlock()
		if now == to {
			return
		}
		if time.Now().After(end) {
			s.t.Fatalf("the document is %s and not %s", now, to)
		}
	}
}
