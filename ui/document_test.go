package ui_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

const (
	invoiceName = "tarnwick-00342.pdf"
	receiptName = "trittwerk-20250908.jpg"
)

// hover puts the pointer on the middle of an element.
func (b *tab) hover(selector string) {
	b.t.Helper()
	at := eval[[]float64](b, fmt.Sprintf(`(() => { const r = document.querySelector(%q).getBoundingClientRect(); return [r.x + r.width / 2, r.y + r.height / 2]; })()`, selector))
	b.do("hover "+selector, chromedp.MouseEvent("mouseMoved", at[0], at[1]))
}

func lit(selector string) string {
	return fmt.Sprintf(`document.querySelector(%q).classList.contains('lit')`, selector)
}

// inView says that an element lies inside the frame of the pages.
func inView(selector string) string {
	return fmt.Sprintf(`(() => { const f = document.querySelector('[data-sheets]').getBoundingClientRect(), r = document.querySelector(%q).getBoundingClientRect(); return r.top >= f.top && r.bottom <= f.bottom; })()`, selector)
}

func openDocument(t *testing.T, name string) (*site, *tab) {
	t.Helper()
	s := openSite(t, true)
	b := openTab(t, s)
	b.size(1440, 900)
	b.signIn()
	b.open("/documents/" + string(s.ids[name]))
	return s, b
}

func TestValueAndBoxLightEachOther(t *testing.T) {
	t.Parallel()
	_, b := openDocument(t, invoiceName)
	b.do("scroll past the calculation", chromedp.Evaluate[chromedp.Void](
		`void document.querySelector('#field-f1').scrollIntoView({ block: 'center', behavior: 'instant' })`))
	b.hover(`#field-f1`)
	b.until("the box of the hovered value lights up", lit(`.box[data-field=f1]`))
	b.hover(`.box[data-field=f3]`)
	b.until("the value of the hovered box lights up", lit(`#field-f3`)+` && !`+lit(`#field-f1`))
	b.do("focus a value", chromedp.Focus(chromedp.CSS(`#field-f15 .copy`)))
	b.until("the box of the focused value lights up", lit(`.box[data-field=f15]`)+` && `+inView(`.box[data-field=f15]`))
	b.shot("lit-value")

	// A cell of a table lies on the second page: the pages move there.
	if eval[bool](b, inView(`.box[data-field=f18r1c2]`)) {
		t.Error("the second page is in view from the start: this proves nothing")
	}
	b.do("focus a cell", chromedp.Focus(chromedp.CSS(`#field-f18r1c2`)))
	b.until("the page of the cell comes into view", lit(`.box[data-field=f18r1c2]`)+` && `+inView(`.box[data-field=f18r1c2]`))
	b.until("the page is named", `document.querySelector('[data-page-count]').textContent.includes('2 of 2') && document.querySelector('[data-thumb="2"]').hasAttribute('aria-current')`)
	b.shot("lit-cell")

	// The box really lies over its print: where the label says the page has it.
	got := eval[[]float64](b, `(() => { const i = document.querySelector('#page-1 img').getBoundingClientRect(), r = document.querySelector('.box[data-field=f0]').getBoundingClientRect(); return [(r.x - i.x) / i.width * 1191, (r.y - i.y) / i.height * 1684]; })()`)
	want := load(t, "invoice").Result.Fields[0].Box
	if dx, dy := got[0]-float64(want[0]), got[1]-float64(want[1]); dx < -6 || dx > 3 || dy < -6 || dy > 3 {
		t.Errorf("the box of the invoice number is at %v of the picture, want near %v", got, want)
	}
}

func TestZoomAndWords(t *testing.T) {
	t.Parallel()
	_, b := openDocument(t, invoiceName)
	width := `document.querySelector('#page-1 img').getBoundingClientRect().width`
	fit := eval[float64](b, width)
	b.do("actual pixels", chromedp.KeyEvent("1"))
	b.until("one pixel for one of the picture", width+` === 1191`)
	b.do("larger", chromedp.KeyEvent("+"))
	b.until("larger", width+` > 1300`)
	b.do("fit", chromedp.KeyEvent("0"))
	b.until("fit again", fmt.Sprintf(`Math.abs(%s - %v) < 2`, width, fit))
	b.do("whole page", chromedp.KeyEvent("2"))
	b.until("the whole page is in view", inView(`#page-1 img`))
	b.do("words", chromedp.KeyEvent("w"))
	b.until("all words are shown", fmt.Sprintf(`document.querySelectorAll('[data-words-of="1"] rect').length === %d`, len(load(t, "invoice").Pages[0].Words)))
	b.shot("words")
	b.do("words off", chromedp.Click(chromedp.CSS(`[data-words]`)))
	b.until("no words are shown", `getComputedStyle(document.querySelector('[data-words-of="1"]')).display === 'none'`)
	b.do("JSON", chromedp.Click(chromedp.CSS(`[data-json] summary`)))
	b.until("JSON is shown", `document.querySelector('[data-json] code').textContent.includes('"TW-2025-00342"')`)
}

func TestReadingIsLive(t *testing.T) {
	t.Parallel()
	s, b := openDocument(t, "lieferschein.pdf")
	b.until("the feed is open", `!document.querySelector('[data-link]').hidden`)
	id := s.ids["lieferschein.pdf"]
	s.progress(id, "ocr", 1, 5)
	b.until("progress is shown", `document.querySelector('[data-progress-text]').textContent.includes('page 2 of 5') && document.querySelector('[data-progress-bar]').value === 20`)
	b.shot("progress")
	b.do("mark this page", chromedp.Evaluate[chromedp.Void](`void (window.same = true)`))
	res := load(t, "receipt").Result
	s.mu.Lock()
	s.pages[id], s.images[id] = load(t, "receipt").Pages, []string{"receipt-1.jpg"}
	s.mu.Unlock()
	s.move(id, doc.StateDone, &res)
	b.until("the answer appears by itself", `window.same && document.querySelectorAll('.value-row').length > 8 && document.querySelector('[data-status]').dataset.state === 'done'`)
	b.until("the page appears by itself", `document.querySelector('.sheet img')?.complete && `+`document.querySelectorAll('.box').length > 6`)
	b.hover(`#field-f3`)
	b.until("what appeared lights up, too", lit(`.box[data-field=f3]`))
	s.move(id, doc.StateReview, &res)
	b.until("a document that now awaits review becomes editable", `document.querySelector('[data-desk]') && 'started' in document.documentElement.dataset`)
	if !eval[bool](b, `window.same === true`) {
		t.Fatal("the page was reloaded, which cancels any navigation that the user has just begun")
	}
	b.until("the review screen's dialogs and keys are there", `document.querySelector('[data-both]') && document.querySelector('.keys').textContent.includes('F2')`)
	c := &clerk{tab: b}
	c.settle()
	c.pressApprove()
	b.until("the approved document is shown", `!document.querySelector('[data-desk]') && document.querySelector('[data-status]').dataset.state === 'done'`)
}

func TestPasswordAndReadAgain(t *testing.T) {
	t.Parallel()
	s, b := openDocument(t, "contract-locked.pdf")
	b.do("unlock", chromedp.SendKeys(chromedp.CSS(`.inline-form input`), "hunter2\r"))
	b.until("in line again", `document.querySelector('[data-status]')?.dataset.state === 'queued'`)
	b.open("/documents/" + string(s.ids[receiptName]))
	b.do("read again", chromedp.Click(chromedp.CSS(`[data-more] summary`)), chromedp.Click(chromedp.CSS(`[href="#reprocess"]`)), chromedp.SetValue(chromedp.CSS(`[data-reprocess] select`), "invoice"),
		chromedp.Click(chromedp.CSS(`[data-reprocess] .primary`)))
	b.until("in line again", `document.querySelector('[data-status]')?.dataset.state === 'queued'`)
	want := []api.RetryOptions{{Password: "hunter2", By: "user:anna"}, {Type: "invoice", By: "user:anna"}}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.retries, want) {
		t.Errorf("asked to read again with %+v, want %+v", s.retries, want)
	}
}

// What happens between the making of a page and the moment it begins to listen
// is sent to nobody: the page must find it by itself.
func TestReadFasterThanThePageListens(t *testing.T) {
	t.Parallel()
	s, b := openDocument(t, invoiceName)
	id, res := s.ids[invoiceName], load(t, "invoice").Result
	b.until("the feed is open", `!document.querySelector('[data-link]').hidden`)
	s.mu.Lock()
	s.before = func() {
		s.move(id, doc.StateReading, nil)
		s.move(id, doc.StateDone, &res)
	}
	s.mu.Unlock()
	b.do("mark this page", chromedp.Evaluate[chromedp.Void](`void (window.old = true)`))
	b.do("read again", chromedp.Click(chromedp.CSS(`[data-more] summary`)), chromedp.Click(chromedp.CSS(`[href="#reprocess"]`)), chromedp.Click(chromedp.CSS(`[data-reprocess] .primary`)))
	b.until("the page shows that it was read", `!window.old && document.querySelector('[data-status]')?.dataset.state === 'done' && !document.querySelector('[data-doc-progress]')`)
}

// Outside the review queue, opening a document claims nothing, the first edit claims only that document, and the
// page shows the outcome of a decision.
func TestDocument_ReviewOutsideTheQueue(t *testing.T) {
	t.Parallel()
	s, b := openDocument(t, invoiceName)
	c, id := &clerk{tab: b}, s.ids["scan-004.pdf"]
	s.mu.Lock()
	s.pages[id] = load(t, "invoice").Pages
	s.mu.Unlock()
	b.open("/documents/" + string(id))
	c.until("the first value to check has the focus", typed("143.52"))
	c.settle()
	if n := eval[int](b, `performance.getEntriesByType('resource').filter((r) => /\/claims?$/.test(r.name)).length`); n > 0 || s.desk().Holder(id).By != "" {
		t.Errorf("opening the document sent %d claim requests", n)
	}
	c.key("correct the amount due", "153.51")
	c.until("the document is claimed", `performance.getEntriesByType('resource').some((r) => r.name.endsWith('/claim'))`)
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("the same document is shown as done", `document.querySelector('[data-status]')?.dataset.state === 'done' && !document.querySelector('[data-desk]') && 'started' in document.documentElement.dataset`)
	history := eval[string](b, `document.querySelector('.history')?.textContent ?? ''`)
	if path := eval[string](b, `location.pathname`); path != "/documents/"+string(id) || !strings.Contains(history, "anna approved the document.") || !strings.Contains(history, "143.52 153.51") {
		t.Errorf("%s has the history %q", path, history)
	}
	c.until("the save is confirmed", `document.querySelector('[data-outcome]').textContent === 'Saved'`)
	if got := eval[string](b, `document.querySelector('[data-export-menu] [action="/many/excel"] [name=id]').value`); got != string(id) {
		t.Errorf("the export menu names document %q, want %s", got, id)
	}
}

// One key takes a language model's suggestion, also after the value was restored.
func TestDocument_ModelSuggestion(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Field("due_total").Alternatives = []doc.Alternative{{Value: "153.51", Confidence: 0.6}, {Value: "10.00", Confidence: 0.1}}
		r.Asked = []doc.LLMValue{{Field: "due_total", Value: "153.51"}}
	})
	c.until("the suggestion is beside the value", `document.querySelector('[data-item=due_total] .suggestion').innerText.replace(/\s+/g, ' ').startsWith('Model suggests 153.51')`)
	c.shot("suggestion")
	for range 2 {
		c.key("take the suggestion", kb.ArrowDown)
		c.until("it is the value", typed("153.51"))
		c.key("restore the value", kb.Escape)
		c.until("the value is restored", typed("143.52"))
	}
}

func TestDocument_ModelOffersToClear(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Field("due_total").Alternatives = []doc.Alternative{{Confidence: 0.6, Source: doc.FromLLMCloud}, {Value: "10.00", Confidence: 0.1}}
	})
	c.until("the offer is beside the value", `document.querySelector('[data-item=due_total] .suggestion').innerText.startsWith('Clear the value')`)
	c.key("take the offer", kb.ArrowDown)
	c.until("the value is empty", typed(""))
}

// A page that says that something is not there does not ask for it again and again.
func TestAnErrorIsNotAskedAgain(t *testing.T) {
	t.Parallel()
	s, b := openDocument(t, receiptName)
	b.open("/documents/0123456789abcdefghjkmnpqrs")
	b.until("the feed is open", `!document.querySelector('[data-link]').hidden`)
	b.do("count", chromedp.Evaluate[chromedp.Void](`void (() => {
		const ask = window.fetch;
		window.asked = 0;
		window.since = performance.now();
		window.fetch = (...what) => { window.asked++; return ask(...what); };
	})()`))
	s.move(s.ids["lieferschein.pdf"], doc.StateReview, nil)
	b.until("some time has passed", `performance.now() > window.since + 1500`)
	if n := eval[int](b, `window.asked`); n > 0 {
		t.Errorf("the page was asked for %d times more", n)
	}
	b.expect("404")
}
