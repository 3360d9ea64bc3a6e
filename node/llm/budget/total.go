package budget

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// unlimited is the amount of a limit that only tracks spending. It is small enough that sums do not overflow.
const unlimited = math.MaxInt64 / 4

// withTrackingLimits adds unlimited overall daily and monthly limits where caps has none, so that the table tracks
// both totals.
func withTrackingLimits(caps doc.CloudCaps) doc.CloudCaps {
	for _, per := range []string{doc.CapDay, doc.CapMonth} {
		if !slices.ContainsFunc(caps, func(c doc.CloudCap) bool { return c.Per == per && c.Type == "" && c.Source == "" }) {
			caps = append(caps, doc.CloudCap{Per: per, Micros: unlimited})
		}
	}
	return caps
}

// Spent returns the cost of all LLM requests today and this month: exact for this node, and an upper bound for
// other nodes.
func (p *Budget) Spent() (doc.CloudSpent, error) {
	b, _, err := p.loadAllocations()
	if err != nil {
		return doc.CloudSpent{}, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	of := func(per string) int64 { return p.spentUnderLimit(b, b.limitKey(doc.CloudCap{Per: per})) }
	return doc.CloudSpent{Today: of(doc.CapDay), Month: of(doc.CapMonth)}, nil
}

// spentUnderLimit returns an upper bound on the spending under the limit with the given key: this node's exact
// spending plus the other nodes' full allocations in table.
func (p *Budget) spentUnderLimit(table allocations, key string) (total int64) {
	for nodeID, allocated := range table.Drawn[key] {
		if spent, ok := p.spent[key]; ok && nodeID == p.cfg.Member {
			allocated = spent
		}
		total += allocated
	}
	return total
}
