package browser

import (
	"context"
	"sync/atomic"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

type promptsKey struct{}

// acceptPrompts accepts every prompt of the tab ctx, because a page responds to nothing else while one is open. It
// returns a context for Prompts.
func acceptPrompts(ctx context.Context) context.Context {
	count, prompts := new(atomic.Int64), chromedp.Events(ctx, page.JavascriptDialogOpening)
	go func() {
		for _, err := range prompts {
			if err != nil { // the tab is closed
				return
			}
			count.Add(1)
			// The call fails if another navigation has already closed the prompt.
			_, _ = chromedp.Call(ctx, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
		}
	}()
	return context.WithValue(ctx, promptsKey{}, count)
}

// Prompts returns how often the pages in a tab of NewTab have asked before they were left, since the last call.
func Prompts(tab context.Context) int {
	return int(tab.Value(promptsKey{}).(*atomic.Int64).Swap(0))
}
