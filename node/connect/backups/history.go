package backups

import (
	"context"
	"maps"
	"slices"
	"time"
)

const (
	listInterval   = time.Hour // between listings of the destination, which reveal files that were deleted by hand
	listTimeout    = time.Minute
	maxListed      = 100
	maxFailures    = 5
	failureMaxAge  = 30 * 24 * time.Hour
	maxFailureText = 500 // characters
)

// history holds the latest backups and failures of a schedule. It is kept in the shared state, so that every node
// shows the same list and no page waits for the destination.
type history struct {
	Sizes    map[string]int64 `json:"sizes,omitempty"`    // in bytes, by file name
	Failures []failure        `json:"failures,omitempty"` // oldest first
}

// failure is a backup attempt that failed.
type failure struct {
	At    time.Time `json:"at"`
	Error string    `json:"error"`
}

// clone returns a shallow copy of h, which may be nil.
func (h *history) clone() *history {
	if h == nil {
		return &history{}
	}
	return new(*h)
}

// withListing returns h with the newest backups that the destination holds now. If the destination cannot be
// listed, the previous listing stays; the next backup reports the error.
func (h *history) withListing(ctx context.Context, s Schedule) *history {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	dest, err := s.openDestination()
	if err != nil {
		return h
	}
	sizes, err := s.files.listOwned(ctx, dest)
	if err != nil {
		return h
	}
	for _, name := range slices.Sorted(maps.Keys(sizes))[:max(0, len(sizes)-maxListed)] {
		delete(sizes, name)
	}
	next := h.clone()
	next.Sizes = sizes
	next.Failures = slices.DeleteFunc(slices.Clone(next.Failures), func(f failure) bool { return time.Since(f.At) > failureMaxAge })
	return next
}

// withFailure returns h with one more failed attempt.
func (h *history) withFailure(at time.Time, err error) *history {
	text := []rune(err.Error())
	next := h.clone()
	recent := next.Failures[max(0, len(next.Failures)-maxFailures+1):]
	next.Failures = append(slices.Clone(recent), failure{at, string(text[:min(len(text), maxFailureText)])})
	return next
}
