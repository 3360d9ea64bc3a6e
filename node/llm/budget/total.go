package budget

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// unlimited is the amount of a limit that only tracks spending. It is small enough that sums do not overflow.
const unlimited = math.MaxInt64 / 4

// withTrackingLimits returns the spending limits in caps, extended so that total spending per day and per month is
// always recorded. Spending is recorded only under a limit. So if caps lacks an overall daily or monthly limit,
// one with an unlimited amount is added.
func withTrackingLimits(caps doc.SpendingLimits) doc.SpendingLimits {
	for _, per := range []string{doc.CapDay, doc.CapMonth} {
		if !slices.ContainsFunc(caps, func(c doc.SpendingLimit) bool { return c.Per == per && c.Type == "" && c.Source == "" }) {
			caps = append(caps, doc.SpendingLimit{Per: per, Micros: unlimited})
		}
	}
	return caps
}

// Spent returns the cost of all LLM requests today and this month: exact for this node, and an upper bound for
// other nodes.
func (p *Budget) Spent() (doc.LLMSpending, error) {
	b, _, err := p.loadAllocations()
	if err != nil {
		return doc.LLMSpending{}, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	of := func(per string) int64 { return p.spentUnderLimit(b, b.limitKey(doc.SpendingLimit{Per: per})) }
	return doc.LLMSpending{Today: of(doc.CapDay), Month: of(doc.CapMonth)}, nil
}

// spentUnderLimit returns the most that the cluster may have spent under one spending limit, in millionths of the
// currency unit. key identifies the limit, and table holds each node's share of it. This node's exact spending is
// used. The other nodes are assumed to have spent their whole shares.
func (p *Budget) spentUnderLimit(table allocations, key string) (total int64) {
	for nodeID, allocated := range table.Drawn[key] {
		if spent, ok := p.spent[key]; ok && nodeID == p.cfg.Member {
			allocated = spent
		}
		total += allocated
	}
	return total
}
