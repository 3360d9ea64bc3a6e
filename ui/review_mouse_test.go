package ui_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// pressAndRelease clicks an element as a hand does: the page is laid out again between pressing and releasing the button.
func (b *tab) pressAndRelease(selector string) {
	b.t.Helper()
	at := eval[[]float64](b, fmt.Sprintf(`(() => {
		const element = document.querySelector(%q);
		element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
		const r = element.getBoundingClientRect();
		return [r.x + r.width / 2, r.y + r.height / 2];
	})()`, selector))
	left := []chromedp.MouseOption{chromedp.ButtonLeft, chromedp.ClickCount(1)}
	b.do("press on "+selector, chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, at[0], at[1], left...))
	under := fmt.Sprintf(`document.elementFromPoint(%f, %f).closest(%q) !== null`, at[0], at[1], selector)
	if !eval[bool](b, under) {
		b.t.Fatalf("%s moved away while the mouse button was down", selector)
	}
	b.do("release on "+selector, chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, at[0], at[1], left...))
}

// A click below a value's open alternatives reaches its target.
func TestReview_ClickBelowAlternatives(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Field("invoice_number").Alternatives = []doc.Alternative{{Value: "A-2", Confidence: 0.1}}
	})
	c.size(1440, 2400) // a panel that is scrolled to its end would hide a shift
	const row = `.sure-row[data-item=invoice_number]`
	c.pressAndRelease(row + ` input`)
	c.until("the alternative is shown", `document.querySelector('`+row+` [data-reading]').checkVisibility()`)
	c.pressAndRelease(`[data-table=line_items] [data-open-table]`)
	c.until("the table is open", `!document.querySelector('[data-dock=line_items]').hidden`)
}

// The highlight of a value moves to the word that was clicked, and back with Escape.
func TestReview_HighlightFollowsCorrection(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.until("the amount due has the focus", typed("143.52"))
	const lit = `[...document.querySelectorAll('.box.lit')].filter((b) => b.checkVisibility({ visibilityProperty: true }))
		.map((b) => b.getAttribute('x') + ' ' + b.getAttribute('y')).join()`
	before := eval[string](c.tab, lit)
	c.word("€153.51")
	c.until("the word is taken", typed("153.51"))
	c.until("only the word is highlighted", lit+` === ['x', 'y'].map((side) => document.querySelector('.taken rect').getAttribute(side)).join(' ')`)
	c.shot("corrected")
	c.key("restore", "\x1b")
	c.until("the extracted value is highlighted", fmt.Sprintf(`%s === %q`, lit, before))
}

// The crop above a value shows the word that was clicked, and the extracted value again after Escape.
func TestReview_CropFollowsCorrection(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.until("the amount due has the focus", typed("143.52"))
	const crops = `[...document.activeElement.closest('.check-row').querySelectorAll('.crop:not(.crop-label)')].filter((crop) => crop.checkVisibility())`
	const regions = crops + `.map((crop) => crop.getAttribute('viewBox')).join()`
	before := eval[string](c.tab, regions)
	c.word("€153.51")
	c.until("the word is taken", typed("153.51"))
	c.until("one crop shows the word", crops+`.map((crop) => {
		const [view, box, taken] = [crop.viewBox.baseVal, crop.querySelector('.crop-box').getBBox(), document.querySelector('.taken rect').getBBox()];
		return box.x === taken.x + 3 && box.y === taken.y + 3 && box.x >= view.x && box.y >= view.y && box.y + box.height <= view.y + view.height;
	}).join() === 'true'`)
	c.key("restore", "\x1b")
	c.until("the crop shows the extracted value", fmt.Sprintf(`%s === %q`, regions, before))
}

// A reason that quotes one long word stays inside its card.
func TestReview_LongReasonWraps(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.until("the amount due has the focus", typed("143.52"))
	if !eval[bool](c.tab, `{
		const why = document.querySelector('.check-row .why');
		why.textContent = 'W'.repeat(80);
		why.scrollWidth <= why.clientWidth;
	}`) {
		t.Error("the reason overflows its card")
	}
}

// Reject is one click away, and its dialog sends the reason and the note.
func TestReview_RejectWithTheMouse(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.pressAndRelease(`[data-more] summary`)
	c.shot("more")
	c.pressAndRelease(`[data-open-reject]`)
	c.pressAndRelease(`#reject [value=not_ours]`)
	c.do("add a note", chromedp.SendKeys(chromedp.CSS(`#reject [name=note]`), "for Birch"))
	c.shot("reject")
	c.pressAndRelease(`#reject [data-reject]`)
	c.nextAfter(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.Reason == nil {
		t.Fatalf("the document is %s (%v), want it rejected", rec.State, err)
	}
	if got := rec.Reason.AsRejection(); got.Code != "not_ours" || got.Note != "for Birch" {
		t.Errorf("got the rejection %+v, want the chosen reason and the note", got)
	}
}
