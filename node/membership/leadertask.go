package membership

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// epochKey is the context key for the leadership epoch, a number that identifies one period of leadership in the
// cluster.
//
// Some work, such as training and scheduled jobs, is done by the control plane's leader for the whole cluster.
// Such work is called a leader task. A node that was paused may wrongly believe that it is still the leader. So
// each write of a leader task carries the epoch in which the task began, and is rejected in a later epoch. A
// leader task may run twice.
type epochKey struct{}

// fenceEpoch returns the leadership epoch stored in ctx, or 0 if there is none. The epoch identifies one period of
// leadership in the cluster. A write that carries it is rejected once a later epoch has begun.
func fenceEpoch(ctx context.Context) uint64 {
	epoch, _ := ctx.Value(epochKey{}).(uint64)
	return epoch
}

// leaderCheckPeriod is how often a leader task checks that this node still leads.
const leaderCheckPeriod = time.Second

// LeaderContext reports whether this node is the leader and so should run leader tasks. The returned context is cancelled
// when leadership is lost, and writes to the shared state under it are then rejected. Calling done cancels it
// earlier.
func (m *Members) LeaderContext(ctx context.Context) (leaderCtx context.Context, done func(), isLeader bool) {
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
