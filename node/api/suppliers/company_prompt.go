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
func CompanyPrompt(store CompanyStore) func(ctx context.Context) *ui.Ours {
	var mu sync.Mutex
	var cached *ui.Ours
	var cachedAt time.Time
	return func(ctx context.Context) *ui.Ours {
		mu.Lock()
		defer mu.Unlock()
		unknown, ttl := len(store.Companies()) == 0, proposalTTL
		if cached != nil && cached.Name == "" {
			ttl = emptyProposalTTL
		}
		if time.Since(cachedAt) < ttl && (cached == nil || unknown) {
			return cached
		}
		c, senders, err := store.Proposed(ctx)
		if err != nil {
			return nil // the index is being rebuilt; render the page without the prompt
		}
		cached, cachedAt = nil, time.Now()
		switch {
		case c != nil:
			cached = &ui.Ours{Name: c.Name, Place: c.Town, Senders: senders}
		case unknown:
			cached = &ui.Ours{}
		}
		return cached
	}
}
