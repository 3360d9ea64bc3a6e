package members

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// epochKey is the context key for the epoch that fences the writes of a leader task.
//
// A leader task is work that one node does for the whole cluster, such as training and scheduled work. It runs on
// the control plane's leader. Leadership alone is not a safe guard, because a node that was paused may still
// consider itself the leader. So each write of a leader task carries the epoch in which the task began, and is
// rejected in a later epoch. A leader task may run twice.
type epochKey struct{}

// fenceEpoch returns the epoch that fences writes made under ctx, or 0 if they are not fenced.
func fenceEpoch(ctx context.Context) uint64 {
	epoch, _ := ctx.Value(epochKey{}).(uint64)
	return epoch
}

// leaderCheckPeriod is how often a leader task checks that this node still leads.
const leaderCheckPeriod = time.Second

// OnDuty reports whether this node is the leader and so should run leader tasks. The returned context is cancelled
// when leadership is lost, and writes to the shared state under it are then rejected. Calling done cancels it
// earlier.
func (m *Members) OnDuty(ctx context.Context) (leaderCtx context.Context, done func(), isLeader bool) {
	if !m.control.Leads() {
		return ctx, func() {}, false
	}
	epoch := m.control.Epoch()
	leaderCtx, cancel := context.WithCancel(context.WithValue(ctx, epochKey{}, epoch))
	watch := background.New()
	watch.Every(leaderCheckPeriod, func(context.Context) {
		if !m.control.Leads() || m.control.Epoch() != epoch {
			cancel()
		}
	})
	return leaderCtx, func() { cancel(); watch.Stop() }, true
}
