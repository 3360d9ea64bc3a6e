package blob

import (
	"context"
	"slices"
	"sync"
)

// Gaps collects the reasons why a result built from a store may be incomplete.
// It is safe for concurrent use.
type Gaps struct {
	mu      sync.Mutex
	reasons []string
}

// gapsKey is the context key under which AllowGaps stores its *Gaps.
type gapsKey struct{}

// AllowGaps returns a context that permits incomplete object listings. Normally a replicated store fails a listing
// if an unreachable node may hold the only copy of an object. With this context, the store lists what the
// reachable nodes hold instead, and records the reason in the returned Gaps.
func AllowGaps(ctx context.Context) (context.Context, *Gaps) {
	g := &Gaps{}
	return context.WithValue(ctx, gapsKey{}, g), g
}

// GapsOf returns the Gaps of a context made by AllowGaps, or nil if the caller
// requires a complete result.
func GapsOf(ctx context.Context) *Gaps {
	g, _ := ctx.Value(gapsKey{}).(*Gaps)
	return g
}

// Add records a reason, unless it is recorded already.
func (g *Gaps) Add(reason string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !slices.Contains(g.reasons, reason) {
		g.reasons = append(g.reasons, reason)
	}
}

// Reasons returns the recorded reasons. A nil Gaps has none.
func (g *Gaps) Reasons() []string {
	if g == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.reasons)
}
