package budget

import (
	"maps"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// The allocation table is one entry in the replicated state. It records how much of each spending limit each node
// has been allocated, and so may spend without further coordination.
const (
	allocationsKind = "budget"
	allocationsKey  = "drawn"
)

// allocations records how the cluster's LLM budget is shared out among the nodes. For each spending limit it holds
// the amount that each node may spend.
type allocations struct {
	Day   string                      `json:"day"`   // the current budget day in UTC, such as 2026-12-20
	Drawn map[string]map[string]int64 `json:"drawn"` // allocated amounts in millionths of the currency unit, by limit key and then node ID
	// Spent holds how much of Drawn each node has reported as spent.
	Spent map[string]map[string]int64 `json:"spent,omitempty"`
	// Reached holds, by limit key, the amount that a limit had when it refused the latest request.
	Reached map[string]int64 `json:"reached,omitempty"`
	// Pending holds each node's latest report.
	Pending map[string]pendingReport `json:"pending,omitempty"`
}

// month returns the current budget month, such as "2026-12".
func (b allocations) month() string { return b.Day[:min(len(b.Day), len("2026-12"))] }

// period returns the current period of the spending limit c: a day such as "2026-12-20" for a daily limit, or a
// month such as "2026-12" for a monthly one.
func (b allocations) period(c doc.SpendingLimit) string {
	if c.Per == doc.CapMonth {
		return b.month()
	}
	return b.Day
}

// limitKey returns the allocation table's key for the spending limit c in the current day or month. The key
// excludes the amount, so that spending still counts after the limit is changed.
func (b allocations) limitKey(c doc.SpendingLimit) string {
	key := b.period(c) + "|" + c.Type + "|" + c.Source
	if c.Provider != "" {
		key += "|" + c.Provider
	}
	return key
}

// totalAllocated returns the sum of all nodes' allocations under the spending limit with the given key, in
// millionths of the currency unit.
func (b allocations) totalAllocated(key string) (total int64) {
	for _, n := range b.Drawn[key] {
		total += n
	}
	return total
}

// setAllocation sets the amount that a node may spend under the spending limit with the given key, in millionths
// of the currency unit.
func (b allocations) setAllocation(key, nodeID string, micros int64) {
	if b.Drawn[key] == nil {
		b.Drawn[key] = map[string]int64{}
	}
	b.Drawn[key][nodeID] = micros
}

func utcDate(t time.Time) string { return t.UTC().Format(time.DateOnly) }

// advanceDay starts a new budget day and deletes the allocations of days and months that have ended. today is the
// date as YYYY-MM-DD. It returns false, changing nothing, if today is not later than the current budget day.
func (b *allocations) advanceDay(today string) bool {
	if today <= b.Day {
		return false
	}
	b.Day = today
	maps.DeleteFunc(b.Drawn, func(name string, _ map[string]int64) bool { return b.isExpired(name) })
	maps.DeleteFunc(b.Spent, func(name string, _ map[string]int64) bool { return b.isExpired(name) })
	maps.DeleteFunc(b.Reached, func(name string, _ int64) bool { return b.isExpired(name) })
	return true
}

// isReached reports whether the limit c refused the latest request, and has not been raised since.
func (b allocations) isReached(c doc.SpendingLimit) bool {
	amount, ok := b.Reached[b.limitKey(c)]
	return ok && c.Micros <= amount
}

// isExpired reports whether the spending limit with the given key belongs to a day or month before the table's
// current day.
func (b allocations) isExpired(key string) bool {
	period, _, _ := strings.Cut(key, "|")
	return period < b.Day[:min(len(b.Day), len(period))]
}

// resetTime returns when the current period of the limit c ends.
func (b allocations) resetTime(c doc.SpendingLimit) time.Time {
	if c.Per == doc.CapMonth {
		t, _ := time.Parse("2006-01", b.month()) // both values were formatted by utcDate
		return t.AddDate(0, 1, 0)
	}
	t, _ := time.Parse(time.DateOnly, b.Day)
	return t.AddDate(0, 0, 1)
}

// storedAllocations returns the handle for reading and writing the table of budget allocations in the cluster's
// replicated state.
func (p *Budget) storedAllocations() setting.Setting[allocations] {
	return setting.New[allocations](p.cfg.State, allocationsKind, allocationsKey)
}

// loadAllocations returns the allocation table and its version.
func (p *Budget) loadAllocations() (allocations, uint64, error) {
	b, version, err := p.storedAllocations().Get()
	if b.Drawn == nil {
		b.Drawn = map[string]map[string]int64{}
	}
	if b.Spent == nil {
		b.Spent = map[string]map[string]int64{}
	}
	if b.Reached == nil {
		b.Reached = map[string]int64{}
	}
	if b.Pending == nil {
		b.Pending = map[string]pendingReport{}
	}
	return b, version, err
}
