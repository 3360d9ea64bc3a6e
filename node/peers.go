package node

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/membership"
)

// peerAdapter gives the secrets package and the connections access to the other nodes of the cluster.
type peerAdapter struct{ n *Node }

// Others implements seal.Others.
func (o peerAdapter) Others() []string {
	var up, down []string
	for _, m := range o.n.members.ReplicaNodes() {
		switch {
		case m.ID == o.n.id.Node:
		case m.Up:
			up = append(up, m.ID)
		default:
			down = append(down, m.ID)
		}
	}
	return append(up, down...)
}

// Get implements seal.Others.
func (o peerAdapter) Get(ctx context.Context, id, path string, limit int64, into any) error {
	return o.n.members.Get(ctx, id, path, limit, into)
}

// ID implements connect.Cluster.
func (o peerAdapter) ID() string { return o.n.id.Cluster }

// Self implements connect.Cluster.
func (o peerAdapter) Self() string { return o.n.id.Node }

// AcceptingNodes implements connect.Cluster.
func (o peerAdapter) AcceptingNodes() []string {
	up := append(o.n.members.Up(), o.n.id.Node)
	return slices.DeleteFunc(up, func(id string) bool {
		m, ok := o.n.members.Control().Member(id)
		return ok && m.State != cluster.Active
	})
}

// Broadcast implements connect.Cluster.
func (o peerAdapter) Broadcast(ctx context.Context, path string, message any) {
	for _, id := range o.n.members.Up() {
		if err := o.n.members.Post(ctx, id, path, message, 1<<10, nil); err != nil {
			o.n.log.Debug("broadcast to a node failed", "member", id, "path", path, "error", err)
		}
	}
}

// Handle implements connect.Cluster.
func (o peerAdapter) Handle(path string, handle func(context.Context, json.RawMessage) error) {
	o.n.members.Handle("POST "+path, membership.Answering(func(ctx context.Context, message json.RawMessage) (struct{}, error) {
		return struct{}{}, handle(ctx, message)
	}))
}
