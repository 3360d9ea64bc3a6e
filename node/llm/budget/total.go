package budget

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// unlimited is the amount of a limit that only tracks spending. It is small enough that sums do not overflow.
const unlimited = math.MaxInt64 / 4

// withTrackingLimits returns caps, extended so that the spending per day and per month is always recorded, in total and
// for the named provider. Spending is recorded only under a limit, so each missing limit is added with an unlimited amount.
// A limit that is set later then counts what has been spent in its period.
func withTrackingLimits(caps doc.SpendingLimits, provider string) doc.SpendingLimits {
	for _, per := range []string{doc.CapDay, doc.CapMonth} {
		for _, name := range []string{"", provider} {
			tracking := doc.SpendingLimit{Per: per, Provider: name, Micros: unlimited}
			if !slices.ContainsFunc(caps, func(c doc.SpendingLimit) bool { c.Micros = unlimited; return c == tracking }) {
				caps = append(caps, tracking)
			}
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
