package suppliers

import (
	"context"
	"sync"
	"time"

	"github.com/recto-edge/recto/ui"
)

// How long a company proposal is cached.
const (
	proposalTTL      = time.Minute
	emptyProposalTTL = 5 * time.Second // no proposal yet: the first documents are being processed
)

// CompanyPrompt returns a function that supplies the home page's prompt to confirm or enter the organisation's own
// company. The function caches its result, and returns nil if no prompt is needed.
func CompanyPrompt(o CompanyStore) func(ctx context.Context) *ui.Ours {
	var mu sync.Mutex
	var last *ui.Ours
	var at time.Time
	return func(ctx context.Context) *ui.Ours {
		mu.Lock()
		defer mu.Unlock()
		unknown, fresh := len(o.Companies()) == 0, proposalTTL
		if last != nil && last.Name == "" {
			fresh = emptyProposalTTL
		}
		if time.Since(at) < fresh && (last == nil || unknown) {
			return last
		}
		c, senders, err := o.Proposed(ctx)
		if err != nil {
			return nil // the index is being rebuilt; render the page without the prompt
		}
		last, at = nil, time.Now()
		switch {
		case c != nil:
			last = &ui.Ours{Name: c.Name, Place: c.Town, Senders: senders}
		case unknown:
			last = &ui.Ours{}
		}
		return last
	}
}
