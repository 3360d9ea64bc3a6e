package node

import (
	"context"
	"maps"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/deadline"
)

// deadlines returns the settings of the review deadlines.
func (n *Node) deadlines() deadline.Settings {
	return deadline.Settings{State: n.members.State(), Types: n.types.List, Selectors: n.selectors()}
}

// deadlinePolicy returns the current deadlines. Documents stay readable, without due times, if those cannot be loaded.
func (n *Node) deadlinePolicy(ctx context.Context) deadline.Policy {
	policy, err := n.deadlines().Policy(ctx)
	if err != nil {
		n.log.Warn("cannot load the review deadlines", "error", err)
	}
	return policy
}

// countOverdue returns the number of overdue reviews in the caller's access scope, by type. Each type in the scope that
// has a deadline is listed. The result is nil if no deadline is set.
func (n *Node) countOverdue(ctx context.Context) (map[string]int, error) {
	policy, err := n.deadlines().Policy(ctx)
	if err != nil || policy.IsEmpty() {
		return nil, err
	}
	scope, now := accessscope.FromContext(ctx), time.Now()
	overdue, err := n.db.Index().WithScope(scope).CountWaiting(policy.Digest(), func(b doc.DeadlineBasis) bool {
		return deadline.IsOverdue(policy.DueAt(b), now)
	})
	counts := map[string]int{}
	for name := range policy.Types {
		if scope.CoversType(name) {
			counts[name] = 0
		}
	}
	maps.Copy(counts, overdue)
	return counts, err
}
