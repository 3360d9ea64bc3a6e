package ui_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// putAsking adds a waiting document of two pages, in which another document may begin on the second page.
func (s *site) putAsking(name string, keep bool) doc.ID {
	id := s.putNumbered(name, 1, 1)
	s.mu.Lock()
	defer s.mu.Unlock()
	rec := &s.records[id][len(s.records[id])-1]
	rec.Result.Split = &doc.Split{Proposed: []doc.Boundary{{Page: 2, Confidence: 0.9, Type: "invoice", Keep: keep}}}
	rec.Result.AddWarnings(doc.NewWarning(doc.WarnPossibleSplit, 2, 90.0))
	rec.ReviewReasons = []doc.ReviewReason{{Code: doc.ReasonLayoutChanged, Value: "Dear"}, {Code: doc.ReasonPossibleSplit}}
	return id
}

func asksAbout(id doc.ID) string {
	return fmt.Sprintf(`'started' in document.documentElement.dataset && document.querySelector('[data-question]')?.dataset.anchor === %q`, id)
}

// checked presses Enter for each value until Approve has the focus.
func (c *clerk) checked() {
	c.t.Helper()
	for range eval[int](c.tab, `document.querySelectorAll('[data-check][data-item]').length`) {
		c.key("right", "\r")
	}
	c.until("nothing is left to check", `document.activeElement.matches('[data-approve]')`)
}

// The review queue leads to the question, where neither Enter nor input for the previous screen answers it.
func TestBoundaryQuestion_IgnoresStrayInput(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	id := s.putAsking("post.pdf", false)
	c.open("/review")
	if got := eval[string](c.tab, fmt.Sprintf(`document.getElementById('row-%s').title.trim()`, id)); got != "May contain several documents" {
		t.Errorf("the inbox gives the reasons %q, want only the question", got)
	}
	c.startFrozen()
	for range 20 {
		if eval[bool](c.tab, `document.querySelector('[data-desk]') === null`) {
			break
		}
		shown := c.current()
		c.do("Later", chromedp.Evaluate[chromedp.Void](`document.querySelector('[data-desk]').requestSubmit(document.querySelector('[data-skip]'))`))
		c.until("the next document", fmt.Sprintf(`'started' in document.documentElement.dataset && document.querySelector('[data-desk]')?.dataset.doc !== %q`, shown))
	}
	c.until("the question is there", asksAbout(id))
	for what, press := range map[string]step{
		"an early key": chromedp.KeyEvent("1"), "the other key": chromedp.KeyEvent("2"), "a held key": heldKey("1"),
		"Ctrl+Enter":     chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)),
		"a double click": c.nthClick(`[data-answer="1"]`, 2), "a double click on Later": c.nthClick(`[data-skip]`, 2),
	} {
		toScissors := chromedp.Focus(chromedp.CSS(`[data-page="2"] [name=begin]`))
		c.do(what, toScissors, press, toScissors, chromedp.KeyEvent("\r"))
		if eval[bool](c.tab, `document.querySelector('[data-question]:not([aria-busy])') === null`) || s.latest(id).Cut != nil {
			t.Fatalf("%s or Enter has answered the question", what)
		}
	}
}

// A boundary that a model would keep is marked, but not cut.
func TestBoundaryQuestion_PresetsAndTypes(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	id := s.putAsking("post.pdf", true)
	c.open("/documents/" + string(id))
	c.until("the boundary is marked only", asksAbout(id)+` && document.querySelector('[data-page="2"] .page-proposed').checkVisibility() &&
		!document.querySelector('[name=begin]:checked') && document.querySelector('[data-split-label]').textContent === 'Accept as shown'`)
	c.shot("question-kept")
	c.do("cut", chromedp.Click(chromedp.CSS(`[data-page="2"] [name=begin]`)))
	c.until("the part shows its type", `document.querySelector('[name="type.2"]').selectedOptions[0].text === 'Invoice (proposed)'`)
	eval[string](c.tab, `document.querySelector('[name="type.1"]').value = 'invoice'`)
	c.settle()
	c.key("split", "1")
	s.moved(id, doc.StateQueued)
	if got := s.latest(id).Cut.Documents; len(got) != 2 || got[0].Type != "invoice" || got[1].Type != "" {
		t.Errorf("the edit is %+v, want two documents, of which only the first has a chosen type", got)
	}
}

// One key splits as proposed, and undo puts the file together again.
func TestBoundaryQuestion_SplitAndUndo(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	id := s.putAsking("post.pdf", false)
	whole := *s.latest(id).Result
	c.open("/review/" + string(id))
	c.until("the question is there", asksAbout(id))
	c.settle()
	c.key("split", "1")
	c.until("the review goes on", `'started' in document.documentElement.dataset && document.querySelector('[data-desk]') !== null`)
	rec := s.latest(id)
	if rec.State != doc.StateQueued || rec.Cut == nil || len(rec.Cut.Documents) != 2 || rec.By != "user:anna" {
		t.Fatalf("%s %+v", rec.State, rec.Cut)
	}
	s.move(id, doc.StateReading, rec.Result)
	s.move(id, doc.StateDone, &doc.Result{Type: "generic", Pages: 2, Split: &doc.Split{Documents: rec.Cut.Documents}})
	c.settle()
	c.key("undo", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	s.moved(id, doc.StateQueued)
	s.move(id, doc.StateReading, &whole)
	s.move(id, doc.StateReview, &whole)
	c.until("the question is there again", asksAbout(id))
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
