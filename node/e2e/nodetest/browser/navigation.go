package browser

import (
	"context"
	"fmt"
	"sync"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// navigation tracks whether the tab has been asked to load another page and still shows the old one.
type navigation struct {
	mu    sync.Mutex
	ended chan struct{} // nil if no navigation is pending
}

// watchNavigation tracks the navigations that the tab's pages request until ctx ends.
func watchNavigation(ctx context.Context) (*navigation, error) {
	n := &navigation{}
	return n, chromedp.Listen(ctx, n.handle)
}

func (n *navigation) handle(event any) {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch e := event.(type) {
	case *page.EventFrameRequestedNavigation:
		if n.ended == nil && e.Disposition == page.ClientNavigationDispositionCurrentTab {
			n.ended = make(chan struct{})
		}
	// A download ends without a new page.
	case *page.EventFrameNavigated, *page.EventNavigatedWithinDocument, *page.EventFrameStoppedLoading:
		if n.ended != nil {
			close(n.ended)
			n.ended = nil
		}
	}
}

// wait returns when no navigation is pending.
func (n *navigation) wait(ctx context.Context) error {
	// The page answers this call after it has reported the navigations that earlier input requested. An error means
	// that the page has been replaced or that ctx has ended.
	_, _ = chromedp.Call(ctx, page.Enable, page.EnableParams{})
	n.mu.Lock()
	ended := n.ended
	n.mu.Unlock()
	if ended == nil {
		return nil
	}
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("wait for the next page: %w", ctx.Err())
	}
}
