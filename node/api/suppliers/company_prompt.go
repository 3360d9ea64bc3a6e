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

// CompanyPrompt returns a function that builds a prompt for the home page. The prompt asks users to confirm or
// enter their own company's name. The function caches its result, and returns nil if no prompt is needed.
func CompanyPrompt(store CompanyStore) func(ctx context.Context) *ui.CompanyPrompt {
	var mu sync.Mutex
	var cached *ui.CompanyPrompt
	var cachedAt time.Time
	return func(ctx context.Context) *ui.CompanyPrompt {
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
			cached = &ui.CompanyPrompt{Name: c.Name, Place: c.Town, Senders: senders}
		case unknown:
			cached = &ui.CompanyPrompt{}
		}
		return cached
	}
}
