package e2e_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// tab is a page of a real browser.
type tab struct {
	t   *testing.T
	ctx context.Context
}

// openTab opens an isolated tab that closes with the test, or after limit.
func openTab(t *testing.T, limit time.Duration) *tab {
	t.Helper()
	browser.Find(t)
	testenv.Slow(t) // together they would exceed the default timeout of go test
	return &tab{t, browser.NewTab(t, limit)}
}

func (b *tab) do(what string, steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if err := browser.Do(b.ctx, steps...); err != nil {
		b.shot("failed")
		b.t.Fatalf("%s: %v", what, err)
	}
}

// signUp makes the first account with the link that the node's console shows, at origin.
func (b *tab) signUp(p *process, origin string) {
	b.t.Helper()
	var link string
	p.until("the console shows the link", func() bool { // what a ready node has printed may still be on its way
		link = strings.TrimSpace(regexp.MustCompile(`/setup\?token=\S+\s`).FindString(p.log.String()))
		return link != ""
	})
	b.do("make an account", chromedp.EmulateViewport(1440, 900), browser.Navigate(origin+link),
		chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "correct horse battery"),
		chromedp.SendKeys(chromedp.CSS(`[name=again]`), "correct horse battery\r"), chromedp.WaitReady(chromedp.CSS(`html[data-started] body[data-events]`)))
}

// reads chooses the language of the pages.
func (b *tab) reads(language, origin string) {
	b.t.Helper()
	b.do("choose a language", browser.Navigate(origin+"/account"), chromedp.SetValue(chromedp.CSS(`[name=language]`), language),
		chromedp.Click(chromedp.CSS(`[action="/account/language"] button`)), chromedp.WaitReady(chromedp.CSS(fmt.Sprintf(`html[lang=%q] body[data-events]`, language))))
}

// shot keeps a picture in RECTO_SCREENSHOTS, if somebody wants to look at it.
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
	if err := os.WriteFile(filepath.Join(dir, name+".png"), png, 0o600); err != nil {
		b.t.Fatal(err)
	}
}

// eval gives the value of an expression.
func eval[T any](b *tab, expression string) T {
	b.t.Helper()
	v, err := chromedp.Run(b.ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		b.t.Fatalf("evaluate %s: %v", expression, err)
	}
	return v
}
