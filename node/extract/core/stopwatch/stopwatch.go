// Package stopwatch measures the time that each stage of extraction takes.
package stopwatch

import (
	"maps"
	"sync"
	"time"
)

// Stopwatch adds up the time of each stage, over pages read at the same time.
type Stopwatch struct {
	mu    sync.Mutex
	start time.Time
	spent map[string]time.Duration
}

// New returns a running Stopwatch.
func New() *Stopwatch {
	return &Stopwatch{start: time.Now(), spent: map[string]time.Duration{}}
}

// Stage starts a stage; calling what it gives ends it.
func (s *Stopwatch) Stage(name string) func() {
	from := time.Now()
	return func() {
		d := time.Since(from)
		s.mu.Lock()
		s.spent[name] += d
		s.mu.Unlock()
	}
}

// Times gives the time by stage, and "total": wall time since the start.
func (s *Stopwatch) Times() map[string]time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := maps.Clone(s.spent)
	out["total"] = time.Since(s.start)
	return out
}

// Milliseconds adds what was spent before to the times.
func (s *Stopwatch) Milliseconds(before map[string]time.Duration) map[string]int {
	all := s.Times()
	for name, d := range before {
		all[name] += d
	}
	out := make(map[string]int, len(all))
	for name, d := range all {
		out[name] = int(d.Milliseconds())
	}
	return out
}
