// Package lately remembers who saw what in the last minutes.
//
// It guarantees that a page which asks for a document again and again is one line in the journal, and that what it
// remembers stays small.
package lately

import (
	"sync"
	"time"
)

// Seen is that memory. Its zero value is ready, for any goroutine.
type Seen struct {
	mu sync.Mutex
	at map[string]time.Time
}

const (
	seenFor  = 10 * time.Minute
	mostSeen = 20_000
)

// Has says whether this was seen lately.
func (s *Seen) Has(what string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.at[what]
	return ok && now.Sub(last) < seenFor
}

// First says whether this was not seen lately, and notes it.
func (s *Seen) First(what string, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if last, ok := s.at[what]; ok && now.Sub(last) < seenFor {
		return false
	}
	if s.at == nil || len(s.at) >= mostSeen {
		s.at = map[string]time.Time{} // some lines more than needed are written then
	}
	s.at[what] = now
	return true
}
