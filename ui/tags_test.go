package ui_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// Enter under "More" does what the field is for, and never approves. A document that gets a tag stays on the desk.
func TestReview_EnterUnderMore(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	say := func(field, typed string) {
		t.Helper()
		c.key("open the menu", kb.F8)
		c.do("go to "+field, chromedp.Focus(chromedp.CSS(`.desk [name=`+field+`]`)))
		c.key("type", typed)
		c.key("that is it", "\r")
	}
	say("tag", "ask Anna")
	c.until("the document has the tag", `document.querySelector('[data-tags]').textContent === 'ask Anna' && !document.querySelector('[data-more]').open`)
	if c.current() != first {
		t.Fatal("the document left the desk")
	}
	c.shot("tagged")
	say("to", "O") // selects Operator; a pause between several letters would restart the search
	c.nextAfter(first)
	c.until("it is saved", `document.querySelector('[data-saved]').textContent === 'All saved'`)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateReview || rec.Assigned == nil || rec.Assigned.To != "operator" || !slices.Equal(rec.Tags, []string{"ask Anna"}) {
		t.Errorf("%v: %s, assigned %+v, tags %q", err, rec.State, rec.Assigned, rec.Tags)
	}
}
