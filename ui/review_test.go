package ui_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// clerk is a tab in which somebody works through the queue. It counts keys and clicks.
type clerk struct {
	*tab
	words        []doc.Word // of the first page
	keys, clicks int
}

// openDesk opens a site whose documents have their words, and the first that waits. change may give its
// invoices other pages or values before.
func openDesk(t *testing.T, change ...func(r *doc.Result, pages []doc.Page)) (*site, *clerk) {
	t.Helper()
	browser.Find(t) // skips before the work below
	s := openSite(t, true)
	pages := load(t, "invoice").Pages
	s.mu.Lock()
	for id, all := range s.records {
		last := &all[len(all)-1]
		if last.Result == nil || last.Result.Type != "invoice" {
			continue
		}
		s.pages[id] = pages
		for _, f := range change {
			f(last.Result, pages)
		}
	}
	s.mu.Unlock()
	c := &clerk{tab: openTab(t, s), words: pages[0].Words}
	c.takes(wayOf(t))
	c.enter()
	c.start()
	c.until("the first document is there", `document.querySelector('[data-desk]')?.dataset.doc && document.documentElement.dataset.started !== undefined`)
	c.do("have the browser count all it fetches", chromedp.Evaluate[chromedp.Void](`performance.setResourceTimingBufferSize(10000)`))
	c.settle()
	return s, c
}

// start begins with what waits, by the key for it.
func (c *clerk) start() {
	c.t.Helper()
	c.open("/review")
	c.focused()
	c.do("start", chromedp.KeyEvent("\r"))
}

// focused waits until the button has the focus that a page is opened for.
func (c *clerk) focused() {
	c.t.Helper()
	c.until("the button has the focus", `document.activeElement.matches('button[autofocus]')`)
}

// settle waits until the page takes keys: a key that comes at once belongs to the document before.
func (c *clerk) settle() {
	c.t.Helper()
	c.do("note the time", chromedp.Evaluate[chromedp.Void](`void (window.from = performance.now())`))
	c.until("the page takes keys", `performance.now() > window.from + 320`)
	c.keys, c.clicks = 0, 0
}

func (c *clerk) key(what, key string, with ...chromedp.KeyOption) {
	c.t.Helper()
	c.keys++
	c.do(what, chromedp.KeyEvent(key, with...))
}

// word clicks a word of the first page, by where it stands on its picture.
func (c *clerk) word(text string) {
	c.t.Helper()
	c.clicks++
	x, y := c.spot(text)
	c.do("click "+text, chromedp.MouseClickXY(x, y))
}

// spot gives where a word of the first page stands on the screen, once it is in view.
func (c *clerk) spot(text string) (x, y float64) {
	c.t.Helper()
	for _, w := range c.words {
		if w.Text != text {
			continue
		}
		c.do("look anew", chromedp.Evaluate[chromedp.Void](`void (window.restedAt = undefined)`))
		c.until(text+" is in view, and the page rests", fmt.Sprintf(`(() => {
			const i = document.querySelector('#page-1 img').getBoundingClientRect(), f = document.querySelector('[data-sheets]').getBoundingClientRect();
			const y = i.y + %d * i.width / 1191, same = window.restedAt === y;
			window.restedAt = y;
			return same && y > f.top && y < f.bottom;
		})()`, w.Box[1]))
		at := eval[[]float64](c.tab, fmt.Sprintf(`(() => { const i = document.querySelector('#page-1 img'), r = i.getBoundingClientRect(), k = r.width / 1191; return [r.x + %d * k, r.y + %d * k]; })()`, (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2))
		return at[0], at[1]
	}
	c.t.Fatalf("the page has no word %q", text)
	return 0, 0
}

func (c *clerk) current() doc.ID {
	return doc.ID(eval[string](c.tab, `document.querySelector('[data-desk]').dataset.doc`))
}

func (c *clerk) nextAfter(id doc.ID) {
	c.t.Helper()
	c.until("the next document is there", fmt.Sprintf(`document.querySelector('[data-desk]').dataset.doc !== %q`, id))
}

// untilPrefetched waits until the page has prefetched n documents. Its draft store is open by then.
func (c *clerk) untilPrefetched(n int) {
	c.t.Helper()
	c.until("the next documents are prefetched", fmt.Sprintf(`performance.getEntriesByType('resource').filter((r) => /\/review\/\w{26}/.test(r.name)).length >= %d`, n))
}

// Two values corrected by clicking them on the page, and on to the next document.
func TestReview_TwoClicksThreeKeys(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.until("the amount due is to be checked first", typed("143.52"))
	c.word("€153.51")
	c.until("the word is taken", typed("153.51"))
	c.key("right", "\r")
	c.until("the bank account is next", typed("GB29 NWBK 6016 1331 9268 19"))
	c.word("NWBKGB2L")
	c.until("no IBAN stands there: the value stays", `document.querySelector('[data-ask]').textContent.includes('NWBKGB2L')`)
	c.word("GB29NWBK60161331926819")
	c.clicks-- // the one before was a mistake that people make
	c.until("taken", typed("GB29 NWBK 6016 1331 9268 19")+` && document.querySelector('[data-ask]').hidden`)
	c.key("right", "\r")
	c.until("nothing is left to check", `document.activeElement.matches('[data-approve]')`)
	c.shot("checked")
	c.key("approve", "\r")
	c.nextAfter(first)
	if c.clicks != 2 || c.keys != 3 {
		t.Errorf("it took %d clicks and %d keys, want 2 and 3", c.clicks, c.keys)
	}
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateDone || rec.Result.Field("due_total").Value != "153.51" || rec.Result.Field("due_total").Page != 1 {
		t.Errorf("%v: %s %+v", err, rec.State, rec.Result.Field("due_total"))
	}
	if l := rec.Review.Labels; len(l) != 2 || l["due_total"] != "153.51" || l["iban"] == "" {
		t.Errorf("what nobody looked at became a label: %v", l)
	}
}

// What was typed is there after a reload, and after the node was away when it was approved.
func TestReview_NothingTypedIsLost(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.key("type", "9")
	c.kept("9")
	c.open("/review/" + string(first))
	c.until("it is there again", `document.querySelector('[data-item=due_total] [data-entry]').value === '9'`)
	c.settle()

	c.untilPrefetched(1)
	c.do("the line is cut", chromedp.Evaluate[chromedp.Void](`void (() => { const ask = window.fetch; window.cut = true; window.fetch = (to, how) => (window.cut && how?.method === 'POST' ? Promise.reject(new TypeError('cut')) : ask(to, how)); })()`))
	c.approve(first)
	c.until("it says so", `document.querySelector('[data-saved].unsent')?.textContent.startsWith('1 ')`)
	c.do("the line is back", chromedp.Evaluate[chromedp.Void](`void (window.cut = false)`))
	c.until("it was sent", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateDone || rec.Result.Field("due_total").Value != "9.00" || rec.Revision != 4 {
		t.Errorf("%v: %s, revision %d: %+v", err, rec.State, rec.Revision, rec.Result.Field("due_total"))
	}
	c.settle()
	c.key("undo", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("the document is there again", fmt.Sprintf(`document.querySelector('[data-desk]').dataset.doc === %q && document.querySelector('[data-item=due_total] [data-entry]').value.replace(',', '.') === '143.52'`, first))
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.forgot) != 1 || s.last(first).State != doc.StateReview || s.last(first).Review != nil {
		t.Errorf("taken back: %v, %+v", s.forgot, s.last(first).Review)
	}
}

// Who reloads right after a key finds all that was typed, not only what the browser had time to keep.
func TestReview_ReloadInMidTyping(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.untilPrefetched(1)
	c.do("type and reload", chromedp.Evaluate[chromedp.Void](`void (() => {
		const entry = document.querySelector('[data-item=invoice_number] [data-entry]');
		for (const typed of ['K', 'K-', 'K-2', 'K-20']) { entry.value = typed; entry.dispatchEvent(new Event('input', { bubbles: true })); }
		window.old = true;
		location.reload();
	})()`))
	c.until("the page is there again", `!window.old && document.documentElement.dataset.started !== undefined`)
	c.until("with all that was typed", `document.querySelector('[data-item=invoice_number] [data-entry]').value === 'K-20'`)
}

// kept waits until a typed value is in the browser's own store.
func (c *clerk) kept(value string) {
	c.t.Helper()
	c.until("it is kept", fmt.Sprintf(`(() => {
		const ask = indexedDB.open('recto-review', 1);
		ask.onsuccess = () => {
			const all = ask.result.transaction('typed').objectStore('typed').getAll();
			all.onsuccess = () => { ask.result.close(); window.keptNow = all.result.some((d) => d.rows.some((r) => r.typed === %q)); };
		};
		return window.keptNow === true;
	})()`, value))
}
