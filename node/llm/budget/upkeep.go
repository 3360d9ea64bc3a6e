package budget

import (
	"context"
	"errors"
	"slices"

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
	return p.releaseAllocations(ctx, func(allocations, string) bool { return true })
}

// ReleaseExcess gives back this node's unspent share of the budget after a spending limit was lowered. It affects
// only the limits in caps that are now below the sum of all nodes' shares. Until every node has done the same, the
// remaining budget is unknown and nothing is spent under those limits.
func (p *Budget) ReleaseExcess(ctx context.Context, caps doc.SpendingLimits) error {
	b, _, err := p.loadAllocations()
	if err != nil || !slices.ContainsFunc(caps, func(c doc.SpendingLimit) bool { return b.totalAllocated(b.limitKey(c)) > c.Micros }) {
		return err
	}
	done, err := p.lockAllocation(ctx)
	if err != nil {
		return err
	}
	defer done()
	return p.releaseAllocations(ctx, func(b allocations, name string) bool {
		return slices.ContainsFunc(caps, func(c doc.SpendingLimit) bool { return b.limitKey(c) == name && b.totalAllocated(name) > c.Micros })
	})
}

// releaseAllocations returns this node's unspent share of the budget to the cluster. match selects the spending
// limits to release. It is called with the table of all shares and the key of one limit.
func (p *Budget) releaseAllocations(ctx context.Context, match func(b allocations, key string) bool) error {
	p.mu.Lock()
	current := p.synced
	p.mu.Unlock()
	if !current {
		return nil // nothing was allocated since start-up
	}
	errUnchanged := errors.New("nothing to release")
	err := p.storedAllocations().Update(ctx, func(b allocations, _ uint64, decodeErr error) (allocations, error) {
		if decodeErr != nil {
			return b, decodeErr
		}
		changed := false
		p.mu.Lock()
		for key, byNode := range b.Drawn {
			if n, spent := byNode[p.cfg.Member], p.spent[key]; n > spent && match(b, key) {
				b.setAllocation(key, p.cfg.Member, spent)
				changed = true
			}
		}
		p.mu.Unlock()
		if !changed {
			return b, errUnchanged
		}
		return b, nil
	})
	if errors.Is(err, errUnchanged) {
		return nil
	}
	return err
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
		out = append(out, doc.SpendingLimitUsage{CloudCap: c, Drawn: b.totalAllocated(key), Spent: p.spentUnderLimit(b, key), Reached: b.isReached(c)})
	}
	return out, nil
}
