package budget

import (
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// ErrReserved is the cause of a refusal that ends by itself: the limit is not reached, but its remainder is reserved
// for running requests. The caller should repeat the request shortly.
var ErrReserved = errors.New("the rest of the spending limit is reserved for running requests: try again shortly")

// A node repeats a report of pending money after pendingRefresh. After pendingExpiry, the node is presumed dead and the
// money spent. These times only choose between two refusals, so the limits do not depend on any clock.
const (
	pendingRefresh = 20 * time.Second
	pendingExpiry  = time.Minute
)

// pendingReport is the part of a node's allocations that may yet be released, because it is unused or only reserved.
type pendingReport struct {
	At     time.Time `json:"at"`
	Micros Account   `json:"micros"`
}

// pendingMicros returns the pending part of this node's allocation under a limit. The caller holds p.mu.
func (p *Budget) pendingMicros(table allocations, key string) int64 {
	return table.Drawn[key][p.cfg.Member] - p.spent[key] + p.reserved[key]
}

// recordPending writes this node's report to table. The caller holds p.mu.
func (p *Budget) recordPending(table allocations) {
	report := pendingReport{At: p.cfg.Now().UTC(), Micros: Account{}}
	for key := range table.Drawn {
		if micros := p.pendingMicros(table, key); micros > 0 {
			report.Micros[key] = micros
		}
	}
	if table.Pending[p.cfg.Member] = report; len(report.Micros) == 0 {
		delete(table.Pending, p.cfg.Member)
	}
}

// mayFitLater reports whether the limit c covers a request once all pending money is released. The caller holds p.mu.
func (p *Budget) mayFitLater(table allocations, c doc.SpendingLimit, micros int64) bool {
	key := table.limitKey(c)
	settled := table.totalAllocated(key) - p.pendingMicros(table, key)
	for node, report := range table.Pending {
		if node != p.cfg.Member && p.cfg.Now().Sub(report.At) < pendingExpiry {
			settled -= report.Micros[key]
		}
	}
	return settled+micros <= c.Micros
}

// reservedError returns the refusal whose cause is ErrReserved.
func (p *Budget) reservedError() error {
	return &doc.Error{
		Code: doc.Forbidden, Detail: doc.DetailCloudCap, Until: new(p.cfg.Now().Add(time.Second)),
		Message: ErrReserved.Error(), Err: ErrReserved,
	}
}
