package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/line"
)

// The line breaks at each document, at another moment each time: none is lost and none approved twice.
func TestReview_TheLineBreaksAgainAndAgain(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	l := line.Open(t, strings.TrimPrefix(s.url, "http://"))
	s.url = "http://" + l.Addr()
	c := &clerk{tab: openTab(t, s)}
	c.signIn()
	c.start()
	c.until("the first document is there", `document.querySelector('[data-desk]')?.dataset.doc && document.documentElement.dataset.started !== undefined`)
	worked := map[doc.ID]bool{}
	for i := range 8 {
		c.settle()
		id := c.current()
		worked[id] = true
		c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		cut := make(chan struct{})
		time.AfterFunc(time.Duration(i*i)*2*time.Millisecond, func() { l.Cut(); close(cut) })
		if eval[bool](c.tab, fmt.Sprintf(`document.querySelector('[data-desk]')?.dataset.doc === %q && !document.querySelector('.waits')`, id)) {
			c.key("all the same", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		}
		time.AfterFunc(500*time.Millisecond, func() { <-cut; l.Restore() })
		c.nextAfter(id)
	}
	c.until("all is saved", saved)
	c.expect("ERR_", "Failed to load")
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(worked) != 8 {
		t.Errorf("%d documents were shown, want 8", len(worked))
	}
	for id := range worked {
		approved := 0
		for _, r := range s.records[id] {
			if r.By == "user:anna" {
				approved++
			}
		}
		if approved != 1 {
			t.Errorf("document %s was approved %d times", id, approved)
		}
	}
}

// A document that was decided is not offered again after a reload, although the node does not know yet.
func TestReview_DecidedIsNotOfferedAgain(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	block := func(urls ...*network.BlockPattern) {
		t.Helper()
		if _, err := chromedp.Call(c.ctx, network.SetBlockedURLs, network.SetBlockedURLsParams{URLPatterns: urls}); err != nil {
			t.Fatal(err)
		}
	}
	block(&network.BlockPattern{URLPattern: "*://*:*/api/v1/documents/*/review", Block: true})
	first := c.current()
	c.approve(first)
	second := c.current()
	c.open("/review/" + string(second))
	c.settle()
	c.approve(second)
	if third := c.current(); third == first || third == second {
		t.Errorf("document %s comes again", third)
	}
	block()
	c.until("all is sent", saved)
	c.expect("ERR_BLOCKED", "Failed to load")
}
