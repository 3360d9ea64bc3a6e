package api

import (
	"sync"
	"time"
)

// recentSet is a bounded set of the keys recorded in the last ten minutes. It ensures that a page that requests a
// document repeatedly causes one audit event. The zero value is ready to use, and it is safe for concurrent use.
type recentSet struct {
	mu sync.Mutex
	// at maps each key to the time when it was recorded.
	at map[string]time.Time
}

const (
	dedupWindow = 10 * time.Minute
	maxKeys     = 20_000
)

// Has reports whether key was recorded within the deduplication window.
func (s *recentSet) Has(key string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.at[key]
	return ok && now.Sub(last) < dedupWindow
}

// AddIfAbsent reports whether key is new, meaning that it was not recorded in the last ten minutes. A new key is
// recorded with the time now.
func (s *recentSet) AddIfAbsent(key string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if last, ok := s.at[key]; ok && now.Sub(last) < dedupWindow {
		return false
	}
	if s.at == nil || len(s.at) >= maxKeys {
		s.at = map[string]time.Time{} // causes a few redundant audit events
	}
	s.at[key] = now
	return true
}
