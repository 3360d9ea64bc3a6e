package browser_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

func TestMain(m *testing.M) {
	defer browser.Close()
	m.Run()
}

func TestNavigate_ArrivesWhileThePageLeavesByItself(t *testing.T) {
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `<!doctype html><script>addEventListener('beforeunload', () => {})</script>`)
	}))
	defer site.Close()
	ctx := browser.NewTab(t, deadline.Journey)
	if err := browser.Do(ctx, browser.Navigate(site.URL)); err != nil {
		t.Fatal(err)
	}
	// The delays cover the stages of the page's own navigation.
	for delay := time.Duration(0); delay < 40*time.Millisecond; delay += 5 * time.Millisecond {
		if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`location.assign('/elsewhere'); true`)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(delay)
		want := site.URL + "/" + delay.String()
		if err := browser.Do(ctx, browser.Navigate(want)); err != nil {
			t.Fatalf("after %v: %v", delay, err)
		}
		if got, err := chromedp.Run(ctx, chromedp.Location()); err != nil || got != want {
			t.Fatalf("the tab shows %s, want %s: %v", got, want, err)
		}
	}
}
