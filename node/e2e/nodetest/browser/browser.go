// Package browser opens tabs for tests, in one Chromium for each test binary.
package browser

import (
	"context"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// Find returns the path of the browser. Package testenv decides what happens if none is installed.
//
// It prefers the headless shell, which renders pages with the same engine as Chromium but creates no window, toolbar
// or address bar for each test. RECTO_BROWSER names another program, such as chromium.
func Find(t testing.TB) string {
	t.Helper()
	names := []string{"chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"}
	if name := os.Getenv("RECTO_BROWSER"); name != "" {
		names = []string{name}
	}
	testenv.Require(t, "a browser", nil)
	return testenv.Program(t, names...)
}

// shared is the browser of this process.
var shared struct {
	sync.Mutex
	ctx  context.Context // nil until a test needs the browser
	stop func()
}

// NewTab opens a tab that shares no cookies, storage or cache with other tabs. The tab closes when the test ends, or
// after limit. It accepts the prompt of a page that asks before it is left. The package's TestMain must call Close.
func NewTab(t testing.TB, limit time.Duration) context.Context {
	t.Helper()
	ctx, err := startShared(Find(t))
	if err != nil {
		t.Fatalf("start Chromium: %v", err)
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	ctx, closeTab := chromedp.NewContext(ctx, chromedp.WithNewBrowserContext())
	t.Cleanup(func() { closeTab(); cancel() })
	if err := chromedp.Do(ctx); err != nil {
		t.Fatalf("open a tab: %v", err)
	}
	return acceptPrompts(ctx)
}

// Close ends the browser, if a test has started it, and removes its files.
func Close() {
	shared.Lock()
	defer shared.Unlock()
	stopShared()
}

func stopShared() {
	if shared.ctx != nil {
		shared.stop()
		shared.ctx = nil
	}
}

// startShared returns the running browser. It replaces a browser that has crashed, so that later tests are unaffected.
func startShared(path string) (context.Context, error) {
	shared.Lock()
	defer shared.Unlock()
	if shared.ctx != nil && shared.ctx.Err() == nil {
		return shared.ctx, nil
	}
	stopShared()
	shared.ctx, shared.stop = allocate(path)
	err := chromedp.Do(shared.ctx)
	if err != nil {
		stopShared()
	}
	return shared.ctx, err
}

// allocate returns the context of the first tab of the browser at path. The browser starts with the first action.
func allocate(path string) (ctx context.Context, stop func()) {
	opts := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox,
		chromedp.Flag("headless", "new"), chromedp.Flag("force-prefers-reduced-motion", true),
		chromedp.Env("LC_ALL=C.UTF-8")) // without a locale, Chromium cannot open files with non-ASCII names
	allocator, stopAllocator := chromedp.NewExecAllocator(context.Background(), opts...)
	ctx, closeBrowser := chromedp.NewContext(allocator)
	return ctx, func() { closeBrowser(); stopAllocator() }
}

// Do runs steps in order and stops at the first error. If a step follows a link or submits a form, Do waits until
// the old page is gone, so that the next step cannot find its element there.
func Do(ctx context.Context, steps ...chromedp.Action[chromedp.Void]) error {
	if err := chromedp.Do(ctx); err != nil { // opens a new tab, which must outlive the context below
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	navigation, err := watchNavigation(ctx)
	if err != nil {
		return err
	}
	for _, step := range steps {
		if err := doStep(ctx, step); err != nil {
			return err
		}
		if err := navigation.wait(ctx); err != nil {
			return err
		}
	}
	return nil
}

// doStep runs step with the deadline of one step.
func doStep(ctx context.Context, step chromedp.Action[chromedp.Void]) error {
	ctx, cancel := context.WithTimeout(ctx, deadline.Event)
	defer cancel()
	return chromedp.Do(ctx, step)
}
