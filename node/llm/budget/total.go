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

// spentUnderLimit returns what the cluster has spent under the limit with the given key, in millionths of the currency
// unit. A node that has reported nothing is assumed to have spent its whole allocation.
func (p *Budget) spentUnderLimit(table allocations, key string) (total int64) {
	for nodeID, amount := range table.Drawn[key] {
		if spent, ok := p.spent[key]; ok && nodeID == p.cfg.Member {
			amount = spent
		} else if reported, ok := table.Spent[key][nodeID]; ok {
			amount = reported
		}
		total += amount
	}
	return total
}
