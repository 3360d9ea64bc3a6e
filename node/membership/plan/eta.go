package plan

import (
	"sync"
	"time"
)

// ETA estimates the remaining time of a task from its rate of progress so far.
type ETA struct {
	mu sync.Mutex
	// when measuring began
	since time.Time
	// amount of work against which progress is measured
	total int
}

// Remaining records how much work is left at now and returns the estimated time to finish. It returns 0 if nothing
// is left or no estimate is possible yet.
func (p *ETA) Remaining(now time.Time, left int) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if left == 0 || left > p.total || p.since.IsZero() {
		p.since, p.total = now, left
		return 0
	}
	done := p.total - left
	if done < max(1, p.total/50) { // too little progress: the first seconds would extrapolate to hours
		return 0
	}
	return time.Duration(float64(now.Sub(p.since)) * float64(left) / float64(done))
}
