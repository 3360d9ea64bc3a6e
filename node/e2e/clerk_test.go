package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/line"
)

// clerk checks documents in a browser, whatever happens to the node and to the line.
type clerk struct {
	*tab
	p    *process
	site string
}

// waiting puts n documents on a node, each of which waits for a look.
func waiting(p *process, n int) {
	p.t.Helper()
	for id := range p.fill(n) {
		if code, body, err := p.call(http.MethodPost, "/api/v1/documents/"+string(id)+"/reopen", strings.NewReader("{}")); err != nil || code != http.StatusOK {
			p.t.Fatalf("open %s again: %d %s %v", id, code, body, err)
		}
	}
}

// until polls an expression. While the browser shows its own page, because the node was away when
// one was asked for, it does what a person does: reload.
func (c *clerk) until(what, expression string) {
	c.t.Helper()
	reached := false
	defer func() {
		if !reached {
			c.t.Logf("the browser shows: %s", c.pageState())
		}
	}()
	c.p.until(what, func() bool {
		now, err := chromedp.Run(c.ctx, chromedp.Evaluate[string](`location.protocol.startsWith('http') ? String(Boolean(`+expression+`)) : 'lost'`))
		if err == nil && now == "lost" {
			c.reload()
		}
		return err == nil && now == "true"
	})
	reached = true
}

// pageState returns the tab's address and the review screen's messages, or the reason why the browser does not respond.
func (c *clerk) pageState() string {
	ctx, cancel := context.WithTimeout(c.ctx, 10*time.Second)
	defer cancel()
	state, err := chromedp.Run(ctx, chromedp.Evaluate[string](`JSON.stringify([location.href,
		...[...document.querySelectorAll('[data-saved], [data-ask], dialog[open]')].map((e) => e.textContent.trim())])`))
	if err != nil {
		return "nothing: " + err.Error()
	}
	return state
}

// reload loads the page anew. With the line cut it may never be complete: until reloads again.
func (c *clerk) reload() {
	ctx, cancel := context.WithTimeout(c.ctx, 5*time.Second)
	defer cancel()
	_ = chromedp.Do(ctx, chromedp.Reload())
}

// start opens the queue and its first document.
func (c *clerk) start() {
	c.t.Helper()
	c.do("open the queue", browser.Navigate(c.site+"/review"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	c.until("the start button has the focus", `document.activeElement.matches('button[autofocus]')`)
	c.do("start", chromedp.KeyEvent("\r"))
	c.until("the first document is there", `document.documentElement.dataset.started !== undefined && document.querySelector('[data-desk]')?.dataset.doc`)
}

// current waits until the page takes keys, and gives the document that it shows.
func (c *clerk) current() doc.ID {
	c.t.Helper()
	c.until("a document is there", `document.documentElement.dataset.started !== undefined && document.querySelector('[data-desk]:not(.waits)')`)
	id := eval[string](c.tab, `(() => { window.from = performance.now(); return document.querySelector('[data-desk]').dataset.doc; })()`)
	c.until("the page takes keys", `performance.now() > window.from + 320`)
	return doc.ID(id)
}

// type writes into a field, key by key.
func (c *clerk) write(field, text string) {
	c.t.Helper()
	c.do("write "+text, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`void document.querySelector('[data-item=%s] [data-entry]').select()`, field)), chromedp.KeyEvent(text))
}

// approve saves the document as it stands; what is still open is asked about once.
func (c *clerk) approve(id doc.ID) {
	c.t.Helper()
	for range 2 {
		c.do("approve", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		if !eval[bool](c.tab, fmt.Sprintf(`document.querySelector('[data-desk]:not(.waits)')?.dataset.doc === %q`, id)) {
			return
		}
	}
}

// trouble is what happens to the node and to the line while a clerk works.
type trouble struct {
	p       *process
	line    *line.Proxy
	random  *rand.Rand
	working sync.WaitGroup
	killing sync.Mutex
}

func (x *trouble) after(most time.Duration, do func()) {
	wait := time.Duration(x.random.Int64N(int64(most)))
	x.working.Go(func() { <-time.After(wait); do() })
}

func (x *trouble) kill() {
	x.after(400*time.Millisecond, func() {
		x.killing.Lock()
		defer x.killing.Unlock()
		x.p.kill()
		x.p.start()
	})
}

func (x *trouble) cut() {
	away := time.Duration(100+x.random.IntN(1400)) * time.Millisecond
	x.after(400*time.Millisecond, func() { x.line.Cut(); <-time.After(away); x.line.Restore() })
}

// TestClerk_LosesNothing has somebody type into documents and approve them while the node is killed
// and the line is cut. What was typed stands on each document, and each was decided once.
// RECTO_CLERK says how many documents; to five of them come one kill and two cuts (make soak NAME=clerk: 50, 10, 20).
func TestClerk_LosesNothing(t *testing.T) {
	documents, _ := strconv.Atoi(os.Getenv("RECTO_CLERK"))
	if documents == 0 {
		t.Skip("soak test: make soak NAME=clerk")
	}
	kills, cuts := documents/5, documents*2/5
	b := openTab(t, deadline.Journey)
	p := newProcess(t)
	p.start()
	p.ready()
	waiting(p, documents)
	x := &trouble{p: p, line: line.Open(t, p.addr), random: testenv.Rand(t, 3, uint64(documents))}
	c := &clerk{b, p, "http://" + x.line.Addr()}
	c.signUp(p, c.site)
	c.start()
	typed := map[doc.ID]string{}
	for i := range documents {
		id := c.current()
		if typed[id] != "" {
			t.Fatalf("document %s was shown again after it was approved", id)
		}
		for n := i * kills / documents; n < (i+1)*kills/documents; n++ {
			x.kill()
		}
		for n := i * cuts / documents; n < (i+1)*cuts/documents; n++ {
			x.cut()
		}
		typed[id] = fmt.Sprintf("K-%03d", i)
		c.write("invoice_number", typed[id])
		if i%5 == 3 { // the page is loaded anew in mid-typing
			c.reload()
			c.until("what was typed is there again", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && document.querySelector('[data-item=invoice_number] [data-entry]')?.value === %q`, typed[id]))
			c.current()
		}
		c.approve(id)
		if i < documents-1 {
			c.until("the next document is there", fmt.Sprintf(`(document.querySelector('[data-desk]:not(.waits)')?.dataset.doc ?? %q) !== %q`, id, id))
		}
	}
	x.working.Wait()
	c.until("nothing waits any more", `location.pathname === '/review' && document.querySelector('[data-queue]')`)
	p.ready()
	for id, want := range typed {
		decided(t, p, id, want)
	}
	t.Logf("%d documents checked through %d kills and %d cuts: none lost, none twice", len(typed), kills, cuts)
}

// decided checks that a person decided once on a document, with the value that was typed.
func decided(t *testing.T, p *process, id doc.ID, want string) {
	t.Helper()
	code, body, err := p.call(http.MethodGet, "/api/v1/documents/"+string(id)+"/revisions", nil)
	var revisions []doc.Record
	if err != nil || code != http.StatusOK || json.Unmarshal(body, &revisions) != nil {
		t.Errorf("revisions of %s: %d %s %v", id, code, body, err)
		return
	}
	times := 0
	for _, r := range revisions {
		if r.By == "user:anna" {
			times++
		}
	}
	last := revisions[len(revisions)-1]
	if times != 1 || last.State != doc.StateDone || last.Result.Field("invoice_number").Value != want {
		t.Errorf("document %s was decided %d times, is %s, and its number %+v is not %s", id, times, last.State, last.Result.Field("invoice_number"), want)
	}
}
