// Package dedup deduplicates audit events for reads by remembering which ones occurred in the last few minutes.
//
// A page that requests a document repeatedly thus causes one audit event. Memory use is bounded.
package dedup

import (
	"sync"
	"time"
)

// RecentSet is a bounded set of the keys recorded in the last ten minutes. The zero value is ready to use, and it
// is safe for concurrent use.
type RecentSet struct {
	mu sync.Mutex
	at map[string]time.Time
}

const (
	dedupWindow = 10 * time.Minute
	maxKeys     = 20_000
)

// Has reports whether the key what was recorded within the deduplication window.
func (s *RecentSet) Has(what string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.at[what]
	return ok && now.Sub(last) < dedupWindow
}

// First records the key what and returns true, unless it was already recorded within the deduplication window.
func (s *RecentSet) First(what string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if last, ok := s.at[what]; ok && now.Sub(last) < dedupWindow {
		return false
	}
	if s.at == nil || len(s.at) >= maxKeys {
		s.at = map[string]time.Time{} // causes a few redundant audit events
	}
	s.at[what] = now
	return true
}
