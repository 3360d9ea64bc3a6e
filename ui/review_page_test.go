package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// Dragging over words takes them, line by line; Escape lets go.
func TestReview_DragTakesWords(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.do("to the buyer", chromedp.Focus(chromedp.CSS(`[data-item=buyer_name] [data-entry]`)))
	c.until("the page went there", `document.activeElement.closest('[data-item]').dataset.item === 'buyer_name'`)
	c.until("the words are loaded", `performance.getEntriesByType('resource').some((r) => r.name.endsWith('/pages/1/words'))`)
	x0, y0 := c.spot("Nadia")
	x1, y1 := c.spot("Candlewick")
	drag := func(end ...step) {
		t.Helper()
		c.do("drag", append([]step{
			chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x0-8, y0, chromedp.ButtonLeft),
			chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, (x0+x1)/2, (y0+y1)/2, chromedp.ButtonLeft, held),
			chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x1, y1, chromedp.ButtonLeft, held),
		}, end...)...)
	}
	up := chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x1, y1, chromedp.ButtonLeft)
	drag(chromedp.KeyEvent(kb.Escape), up)
	c.until("nothing was taken", typed("Fennimore Bakery Inc."))
	drag(up)
	c.until("the words are taken", `/^Nadia.*, 212 Candlewick$/.test(document.activeElement.value)`)
	c.shot("dragged")
}

func held(p *input.DispatchMouseEventParams) { p.Buttons = 1 }

// Words are chosen with the keyboard alone.
func TestReview_WordsByKeys(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.until("the amount due is first", typed("143.52"))
	c.key("to the page", kb.F2)
	c.until("its word is marked", `document.querySelector('[data-taken] rect') !== null`)
	c.key("the word above", kb.ArrowUp)
	c.until("it is taken", typed("10.00"))
	c.shot("chosen")
	c.key("leave it", kb.Escape)
	c.until("as it was", typed("143.52"))
	c.key("to the page", kb.F2)
	c.until("its word is marked", `document.querySelector('[data-word]').textContent.includes('143.52')`)
	c.key("the word above", kb.ArrowUp)
	c.key("take it", "\r")
	c.key("right", "\r")
	c.until("on to the next value", `document.querySelector('[data-item=due_total] [data-entry]').value === '10.00' && document.activeElement.closest('[data-item]').dataset.item !== 'due_total'`)
}

// A table of twelve rows that was not found: a click for each column, and three keys.
func TestReview_RowsLikeThis(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, pages []doc.Page) {
		var fields []doc.Field
		for _, f := range r.Fields {
			if f.Name != "line_items" {
				fields = append(fields, f)
			}
		}
		r.Fields, pages[0].Words = fields, table(12)
	})
	first := c.current()
	c.do("to the table", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)))
	c.key("open it", kb.F4)
	c.until("its first cell has the focus", `document.activeElement.closest('[data-cell]')?.dataset.cell === 'pos'`)
	c.do("up the page, which on a phone shows a part of it", chromedp.Evaluate[chromedp.Void](`document.querySelector('[data-sheets]').scrollTo(0, 0)`))
	for i, word := range []string{"1", "A-101", "Paper", "2", "pcs", "10.00", "19%", "20.00"} {
		c.word(word)
		c.until(word+" is taken", fmt.Sprintf(`document.querySelectorAll('[data-dock=line_items] tbody tr:first-child [data-entry]')[%d].value !== ''`, i))
	}
	c.key("rows like this", "d", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("all rows are there, with their sum", `document.querySelectorAll('[data-dock=line_items] tbody tr').length === 12 && document.querySelector('[data-dock=line_items] [data-sum]').textContent.replace(',', '.').includes('240.00')`)
	c.shot("rows-like-this")
	c.key("put it back", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("one row again", `document.querySelectorAll('[data-dock=line_items] tbody tr').length === 1`)
	c.key("rows like this", "d", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("all rows are there", `document.querySelectorAll('[data-dock=line_items] tbody tr').length === 12`)
	c.key("close the table", kb.F4)
	c.approve(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateDone {
		t.Fatalf("%v: %s", err, rec.State)
	}
	rows := rec.Result.Field("line_items").Rows
	if len(rows) != 12 || rows[11][2].Value != "Paper A4" || rows[11][1].Value != "A-112" || rows[11][7].Value != "20.00" {
		t.Errorf("%d rows, the last %+v", len(rows), rows[len(rows)-1])
	}
}

// table is a page with so many rows of a table and its total.
func table(rows int) []doc.Word {
	var out []doc.Word
	line := func(n int, cells map[int]string) {
		for _, x := range []int{100, 160, 260, 500, 560, 660, 760, 860} {
			at := x
			for _, text := range strings.Fields(cells[x]) {
				out = append(out, doc.Word{Text: text, Box: doc.Box{at, 100 + 30*n, at + 9*len(text), 116 + 30*n}, Confidence: 1, Line: n})
				at += 9*len(text) + 5
			}
		}
	}
	for n := range rows {
		line(n, map[int]string{100: fmt.Sprint(n + 1), 160: fmt.Sprint("A-", 101+n), 260: "Paper A4", 500: "2", 560: "pcs", 660: "10.00", 760: "19%", 860: "20.00"})
	}
	line(rows, map[int]string{260: "Total", 860: fmt.Sprintf("%d.00", 20*rows)})
	return out
}

// approve saves the document as it stands; what is open is asked about once.
func (c *clerk) approve(id doc.ID) {
	c.t.Helper()
	for range 3 { // the screen may ask about a value, and about rows
		c.key("approve all", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		if !eval[bool](c.tab, fmt.Sprintf(`document.querySelector('[data-desk]:not(.waits)')?.dataset.doc === %q`, id)) {
			break
		}
	}
	c.nextAfter(id)
}

// After a document one quiet line says what was learned. A minute before others can get the document that
// somebody left open, the page says so; any key keeps it.
func TestReview_SaysWhatWasLearnedAndWhenAClaimEnds(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.approve(c.current())
	c.until("it says what was learned", `document.querySelector('[data-learned]').textContent.match(/^Previous document .*: Recto has learned that Tarnwick Supplies writes the day first.$/) !== null`)
	c.shot("learned")
	c.do("four and a half minutes pass", chromedp.Evaluate[chromedp.Void](`void (() => { const now = Date.now; Date.now = () => now() + 270000; })()`))
	c.until("it warns", `!document.querySelector('[data-claim]').hidden`)
	c.shot("claim-ends")
	c.key("any key", kb.Shift)
	c.until("the document is kept", `document.querySelector('[data-claim]').hidden`)
}

// Accepted documents that were chosen at random are looked at value by value.
func TestReview_Samples(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	invoice := load(t, "invoice")
	var id doc.ID
	for n := 0; !id.Sampled(); n++ {
		s.mu.Lock()
		id = s.put(fmt.Sprintf("sample-%d.pdf", n), doc.StateDone, nil, &invoice.Result, time.Now().UTC())
		s.pages[id] = invoice.Pages
		s.mu.Unlock()
	}
	c := &clerk{tab: openTab(t, s)}
	c.size(1440, 900)
	c.signIn()
	c.open("/review")
	c.until("samples wait", `document.querySelector('[name=sample]') !== null`)
	c.do("look", chromedp.Click(chromedp.CSS(`form:has([name=sample]) button`)))
	c.until("one is there", `document.documentElement.dataset.started !== undefined && document.querySelector('[data-sample]')`)
	c.settle()
	c.shot("sample")
	looked := c.current()
	values := eval[int](c.tab, `document.querySelectorAll('[data-check][data-item]').length`)
	c.key("not before all was seen", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	if c.current() != looked {
		t.Fatal("it was approved unseen")
	}
	for range values {
		c.key("right", "\r")
	}
	c.until("all is seen", `document.activeElement.matches('[data-approve]')`)
	c.key("approve", "\r")
	c.until("it is saved", `location.pathname === '/review' || `+saved)
	rec, err := records{documents{s}}.Get(t.Context(), looked)
	if err != nil || rec.Review == nil || len(rec.Review.Labels) < values-1 {
		t.Errorf("%v: %d values, labels %+v", err, values, rec.Review)
	}
}

// The new pages at every look.
func TestReview_MoreLooks(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.look("cut", "/review/"+string(s.ids[invoiceName])+"/pages")
	b.look("audit", "/audit")
}
