package browser

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// errOvertaken means that a navigation that the page began has replaced the one that the test began.
var errOvertaken = errors.New("the page went to another address")

// Navigate opens url and waits until it has loaded. Use it instead of chromedp.Navigate.
//
// A page's script can leave the page at the same moment, for example when the session has ended. Chromium then aborts
// the test's navigation, or stalls it for ever. Navigate opens url again in both cases.
func Navigate(url string) chromedp.Action[chromedp.Void] {
	const attempts = 5
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		err := navigateOnce(ctx, url)
		for try := 1; try < attempts && errors.Is(err, errOvertaken); try++ {
			// Chromium would ignore the new navigation as a duplicate of the stalled one. The call fails if a page is just arriving.
			_, _ = chromedp.Call(ctx, page.StopLoading, cdp.Empty{})
			err = navigateOnce(ctx, url)
		}
		if err != nil {
			return fmt.Errorf("open %s: %w", url, err)
		}
		return nil
	})
}

func navigateOnce(ctx context.Context, url string) error {
	// Chromium responds when it shows the requested page. If it shows a page and does not respond, that is another page.
	const responseTime = 2 * time.Second
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	call, abandon := context.WithCancelCause(ctx)
	defer abandon(nil)
	events := make(chan any, 256) // a page causes three, and the listener must not block
	err := chromedp.Listen(ctx, func(event any) {
		switch e := event.(type) {
		case *page.EventFrameNavigated:
			if e.Frame.ParentID == "" {
				time.AfterFunc(responseTime, func() { abandon(errOvertaken) })
				events <- e
			}
		case *page.EventLoadEventFired, *page.EventFrameStoppedLoading:
			events <- e
		}
	})
	if err != nil {
		return err
	}
	result, err := chromedp.Call(call, page.Navigate, page.NavigateParams{URL: url})
	switch {
	case err != nil && call.Err() != nil:
		return context.Cause(call)
	case err != nil:
		return err
	case result.ErrorText == "net::ERR_ABORTED":
		return fmt.Errorf("%w: %s", errOvertaken, result.ErrorText)
	case result.ErrorText != "":
		return errors.New(result.ErrorText)
	case result.LoaderID == "": // only the fragment has changed
		return nil
	}
	return awaitLoad(ctx, events, result.FrameID, result.LoaderID)
}

// awaitLoad returns when the frame has shown the loader's page and has ended loading.
func awaitLoad(ctx context.Context, events <-chan any, frame cdp.FrameID, loader cdp.LoaderID) error {
	for isShown := false; ; {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case event := <-events:
			switch e := event.(type) {
			case *page.EventFrameNavigated:
				isShown = isShown || e.Frame.LoaderID == loader
			case *page.EventLoadEventFired:
				if isShown {
					return nil
				}
			case *page.EventFrameStoppedLoading:
				if isShown && e.FrameID == frame {
					return nil
				}
			}
		}
	}
}
