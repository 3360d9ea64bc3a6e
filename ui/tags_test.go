package ui_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// Enter in a dialog of the "More" menu does what the field is for, and never approves. A document that gets a tag stays on the desk.
func TestReview_EnterUnderMore(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	say := func(action, typed string) {
		t.Helper()
		c.key("open the menu", kb.F8)
		for i := 0; i < 8 && !eval[bool](c.tab, `document.activeElement.matches('[href="#`+action+`"]')`); i++ {
			c.key("next action", kb.ArrowDown)
		}
		c.key("choose "+action, "\r")
		c.until("the dialog has the focus", `document.activeElement.matches('#`+action+`[open] :is(input, select)')`)
		c.key("type", typed)
		c.key("that is it", "\r")
	}
	say("tag", "ask Anna")
	c.until("the document has the tag", `document.querySelector('[data-tags]').textContent === 'ask Anna' && !document.querySelector('[data-more][open], dialog[open]')`)
	if c.current() != first {
		t.Fatal("the document left the desk")
	}
	c.shot("tagged")
	say("assign", "O") // selects Operator; a pause between several letters would restart the search
	c.nextAfter(first)
	c.until("it is saved", `document.querySelector('[data-saved]').textContent === 'All saved'`)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateReview || rec.Assigned == nil || rec.Assigned.To != "operator" || !slices.Equal(rec.Tags, []string{"ask Anna"}) {
		t.Errorf("%v: %s, assigned %+v, tags %q", err, rec.State, rec.Assigned, rec.Tags)
	}
}
