package budget

import (
	"context"
	"maps"

	"github.com/recto-edge/recto/node/doc"
)

// StartNextDay starts a new budget day once the date has changed. One node calls it for the whole cluster, so that a
// single clock decides. Other nodes stop spending yesterday's allocations once they see the change.
func (p *Budget) StartNextDay(ctx context.Context) error {
	b, version, err := p.loadAllocations()
	if err != nil || b.Day == "" || !b.advanceDay(utcDate(p.cfg.Now())) {
		return err
	}
	return p.storedAllocations().Put(ctx, b, version)
}

// ReleaseUnspent releases this node's unspent allocations at shutdown. Later reservations fail, because the released money
// may already belong to another node.
func (p *Budget) ReleaseUnspent(ctx context.Context) error {
	done, err := p.lockAllocation(ctx)
	if err != nil {
		return err
	}
	defer done()
	p.mu.Lock()
	p.ended = true
	p.mu.Unlock()
	return p.publishSpending(ctx)
}

// ReportSpending publishes this node's spending if it has changed, and releases the unused part of its allocations.
// Call it every few seconds, so that no money stays with a node that does not need it.
func (p *Budget) ReportSpending(ctx context.Context) error {
	done, err := p.lockAllocation(ctx)
	if err != nil {
		return err
	}
	defer done()
	return p.publishSpending(ctx)
}

// publishSpending implements ReportSpending. The caller holds the allocation lock.
func (p *Budget) publishSpending(ctx context.Context) error {
	for {
		table, version, err := p.loadAllocations()
		if err != nil || !p.recordSpending(table) {
			return err
		}
		err = p.storedAllocations().Put(ctx, table, version)
		p.mu.Lock()
		// A failed release may still take effect, so the next reservation must write the table first.
		p.synced, p.resumed = err == nil, true
		p.mu.Unlock()
		if doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return err
		}
	}
}

// recordSpending sets this node's entries in table to what it has spent or reserved. It reports whether table has to
// be stored.
func (p *Budget) recordSpending(table allocations) (changed bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.synced && !p.resumed {
		return false // the spending is unknown
	}
	node := p.cfg.Member
	for key, byNode := range table.Drawn {
		spent := p.spent[key]
		if byNode[node] == spent && table.Spent[key][node] == spent {
			continue
		}
		if table.Spent[key] == nil {
			table.Spent[key] = map[string]int64{}
		}
		byNode[node], table.Spent[key][node], changed = spent, spent, true
	}
	earlier := table.Pending[node]
	p.recordPending(table)
	current := table.Pending[node]
	return changed || !maps.Equal(earlier.Micros, current.Micros) || current.At.Sub(earlier.At) > pendingRefresh
}

// LimitUsage reports the usage of each spending limit in caps. For each limit it returns how much is allocated to all
// nodes together, how much is spent, and whether the limit is reached.
func (p *Budget) LimitUsage(caps doc.SpendingLimits) ([]doc.SpendingLimitUsage, error) {
	b, _, err := p.loadAllocations()
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []doc.SpendingLimitUsage
	for _, c := range caps {
		key := b.limitKey(c)
		out = append(out, doc.SpendingLimitUsage{SpendingLimit: c, Drawn: b.totalAllocated(key), Spent: p.spentUnderLimit(b, key), Reached: b.isReached(c)})
	}
	return out, nil
}
