package members

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/copies"
	"github.com/recto-edge/recto/node/store/queue"
)

// This file keeps former public names working.

// Unlimiting is the former name of [Members.NodesWithoutAccessScopes].
//
// Deprecated: Use [Members.NodesWithoutAccessScopes].
func (m *Members) Unlimiting() []string { return m.NodesWithoutAccessScopes() }

// OnDuty is the former name of [Members.LeaderContext].
//
// Deprecated: Use [Members.LeaderContext].
func (m *Members) OnDuty(ctx context.Context) (context.Context, func(), bool) {
	return m.LeaderContext(ctx)
}

// Meet is the former name of [Members.StartStatusExchange].
//
// Deprecated: Use [Members.StartStatusExchange].
func (m *Members) Meet(a Appliance) func() { return m.StartStatusExchange(a) }

// Alone is the former name of [Members.IsSingleNode].
//
// Deprecated: Use [Members.IsSingleNode].
func (m *Members) Alone() bool { return m.IsSingleNode() }

// Holders is the former name of [Members.ReplicaNodes].
//
// Deprecated: Use [Members.ReplicaNodes].
func (m *Members) Holders() []copies.Member { return m.ReplicaNodes() }

// Idle is the former name of [Members.IdlePeers].
//
// Deprecated: Use [Members.IdlePeers].
func (m *Members) Idle() []string { return m.IdlePeers() }

// Reading is the former name of [Members.ProcessingSnapshot].
//
// Deprecated: Use [Members.ProcessingSnapshot].
func (m *Members) Reading() func(doc.ID) bool { return m.ProcessingSnapshot() }

// OpenAside is the former name of [Members.OpenOldLog].
//
// Deprecated: Use [Members.OpenOldLog].
func (m *Members) OpenAside(ctx context.Context, dir string) (queue.Broker, func() error, error) {
	return m.OpenOldLog(ctx, dir)
}

// Refuse is the former name of [WriteError].
//
// Deprecated: Use [WriteError].
func Refuse(w http.ResponseWriter, err error) { WriteError(w, err) }

// Coded is the former name of [WrapControlError].
//
// Deprecated: Use [WrapControlError].
func Coded(operation string, err error) error { return WrapControlError(operation, err) }
