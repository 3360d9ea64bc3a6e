package ui_test

import (
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// A prefetched document is logged as opened only once it is displayed.
func TestReview_PrefetchIsNotLoggedAsOpened(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	logged := func(action string, atLeast int) (ids []doc.ID) {
		t.Helper()
		for end := time.Now().Add(deadline.Page); len(ids) < atLeast; <-time.After(10 * time.Millisecond) {
			events, _, err := journal{s}.Read(t.Context(), doc.AuditQuery{Action: action})
			if err != nil || time.Now().After(end) {
				t.Fatalf("%s is logged for %v, want %d documents (%v)", action, ids, atLeast, err)
			}
			ids = nil
			for _, d := range slices.Backward(events) {
				ids = append(ids, d.Document)
			}
		}
		return ids
	}
	first := c.current()
	logged("document.prefetch", 2)
	if opened := logged("document.view", 1); !slices.Equal(opened, []doc.ID{first}) {
		t.Errorf("logged as opened: %v, want only %s", opened, first)
	}
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	if c.current() == first {
		c.key("all the same", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	}
	c.nextAfter(first)
	if opened := logged("document.view", 2); !slices.Equal(opened, []doc.ID{first, c.current()}) {
		t.Errorf("logged as opened: %v, want %s and %s", opened, first, c.current())
	}
}
