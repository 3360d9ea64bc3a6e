package ui_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	cdplog "github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// patience is how long a page may take for anything; the machine may be busy.
const patience = deadline.Page

func TestMain(m *testing.M) {
	defer browser.Close()
	m.Run()
}

// tab is one isolated tab: cookies of its own, and every complaint it makes.
type tab struct {
	t    *testing.T
	ctx  context.Context
	site *site

	mu      sync.Mutex
	wrong   []string // errors of scripts and of the console
	outside []string // requests to anybody but the site
}

func openTab(t *testing.T, s *site) *tab {
	t.Helper()
	ctx := browser.NewTab(t, deadline.Journey)
	b := &tab{t: t, ctx: ctx, site: s}
	if err := chromedp.Listen(ctx, b.hear); err != nil {
		t.Fatalf("open a tab: %v", err)
	}
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatalf("watch the requests of a tab: %v", err)
	}
	t.Cleanup(func() {
		b.mu.Lock()
		for _, w := range b.wrong {
			t.Errorf("the page complains: %s", w)
		}
		for _, o := range b.outside {
			t.Errorf("the page asks somebody else: %s", o)
		}
		b.mu.Unlock()
	})
	return b
}

func (b *tab) hear(ev any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch e := ev.(type) {
	case *runtime.EventExceptionThrown:
		text := e.ExceptionDetails.Text
		if x := e.ExceptionDetails.Exception; x != nil {
			text += " " + x.Description
		}
		b.wrong = append(b.wrong, text)
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError || e.Type == runtime.ConsoleAPICalledTypeWarning {
			b.wrong = append(b.wrong, fmt.Sprint("console: ", e.Type))
		}
	case *cdplog.EventEntryAdded:
		// Chromium drops requests when the host's network configuration changes. The event stream reconnects.
		if strings.Contains(e.Entry.Text, "net::ERR_NETWORK_CHANGED") && strings.Contains(e.Entry.URL, "/api/v1/events") {
			return
		}
		if e.Entry.Level == cdplog.EntryLevelError || e.Entry.Level == cdplog.EntryLevelWarning {
			b.wrong = append(b.wrong, e.Entry.Text+" "+e.Entry.URL)
		}
	case *network.EventRequestWillBeSent:
		u := e.Request.URL
		if !strings.HasPrefix(u, b.site.url) && !strings.HasPrefix(u, "data:") && !strings.HasPrefix(u, "blob:") && !strings.HasPrefix(u, "about:") {
			b.outside = append(b.outside, u)
		}
	}
}

// expect forgets complaints that hold one of the texts: a test provoked them.
func (b *tab) expect(texts ...string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	kept := b.wrong[:0]
	for _, w := range b.wrong {
		provoked := false
		for _, s := range texts {
			provoked = provoked || strings.Contains(w, s)
		}
		if !provoked {
			kept = append(kept, w)
		}
	}
	b.wrong = kept
}

// step is something done to a page.
type step = chromedp.Action[chromedp.Void]

func (b *tab) do(what string, steps ...step) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := browser.Do(ctx, steps...); err != nil {
		b.shot("failed")
		b.t.Fatalf("%s: %v", what, err)
	}
}

// open goes to a path and waits until the page's scripts have started.
func (b *tab) open(path string) {
	b.t.Helper()
	b.do("open "+path, browser.Navigate(b.site.url+path), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
}

// signIn makes the tab anna's.
func (b *tab) signIn() {
	b.t.Helper()
	b.open("/login")
	b.do("sign in", chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), password+"\r"))
	b.until("signed in", `document.documentElement.dataset.started !== undefined && document.querySelector('body[data-events]') !== null`)
}

// enter makes the tab anna's who signed in before: it loads no page for that.
func (b *tab) enter() {
	b.t.Helper()
	session, err := b.site.auth.Login(b.t.Context(), "anna", password, "127.0.0.1")
	if err != nil {
		b.t.Fatal(err)
	}
	if _, err := chromedp.Call(b.ctx, network.SetCookie, network.SetCookieParams{Name: "recto", Value: session.Token, URL: b.site.url, SameSite: network.CookieSameSiteStrict}); err != nil {
		b.t.Fatalf("set the cookie: %v", err)
	}
}

// eval gives the value of an expression.
func eval[T any](b *tab, expression string) T {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		b.t.Fatalf("evaluate %s: %v", expression, err)
	}
	return v
}

// until waits for an expression to become true. An expression that uses a missing element is not true yet.
func (b *tab) until(what, expression string) {
	b.t.Helper()
	expression = `(() => { try { return (` + expression + `); } catch (e) { if (e instanceof TypeError) return false; throw e; } })()`
	ctx, cancel := context.WithTimeout(b.ctx, patience/2)
	defer cancel()
	for {
		_, err := chromedp.Run(ctx, chromedp.Poll[chromedp.Void](expression, chromedp.WithPollingInterval(30*time.Millisecond), chromedp.WithPollingTimeout(patience/2)))
		if err != nil && gone(err) && ctx.Err() == nil { // to the page we wait for, perhaps
			err = chromedp.Do(ctx, chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
			if err == nil {
				continue
			}
		}
		if err != nil {
			b.shot("failed")
			b.t.Fatalf("%s: %v\n%s", what, err, b.state())
		}
		return
	}
}

// state tells where the browser is, what has the focus, and what the page says about saving.
func (b *tab) state() string {
	ctx, cancel := context.WithTimeout(b.ctx, 5*time.Second)
	defer cancel()
	said, err := chromedp.Run(ctx, chromedp.Evaluate[string](`[location.href, document.activeElement?.outerHTML.slice(0, 200),
		...[...document.querySelectorAll('[data-saved], [data-objection], dialog[open]')].map((e) => e.textContent.trim().slice(0, 200))].join('\n')`))
	if err != nil {
		return "the page does not answer: " + err.Error()
	}
	return said
}

// gone says that the page something was asked of is not there any more.
func gone(err error) bool {
	return strings.Contains(err.Error(), "navigated") || strings.Contains(err.Error(), "Cannot find context")
}

func (b *tab) size(width, height int64) {
	b.t.Helper()
	b.do("resize", chromedp.EmulateViewport(width, height))
}

// scheme has the system ask for light or dark.
func (b *tab) scheme(name string) {
	b.t.Helper()
	media := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: name}}}
	if _, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia, media); err != nil {
		b.t.Fatalf("ask for %s: %v", name, err)
	}
}

// shot keeps a picture of what is in view, if somebody wants to look at it.
func (b *tab) shot(name string) {
	b.t.Helper()
	dir := os.Getenv("RECTO_SCREENSHOTS")
	if dir == "" {
		return
	}
	png, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	if err != nil {
		b.t.Logf("screenshot %s: %v", name, err)
		return
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, name+".png"), png, 0o644); err != nil {
		b.t.Fatal(err)
	}
}
