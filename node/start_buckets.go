package node

import (
	"context"
	"net/http"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth/secrets"
	"github.com/recto-edge/recto/node/connect/bucket"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/members"
)

// openSecretSettings returns the store for cluster-wide settings that contain encrypted secrets, and registers the
// endpoint from which peers fetch the encryption keys.
func (n *Node) openSecretSettings() (secrets.Settings, error) {
	box, err := secrets.Open(n.cfg.Data, n.members.State(), peerAdapter{n}, n.log.With("component", "secrets"))
	if err != nil {
		return secrets.Settings{}, err
	}
	n.onStop("secrets", func(context.Context) error { box.Close(); return nil })
	n.members.Handle("GET "+secrets.Path+"{key}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key, err := box.Key(r.PathValue("key"))
		if err != nil {
			members.Refuse(w, err)
			return
		}
		members.Answer(w, key)
	}))
	return box.Settings(), nil
}

const pathBuckets = "/buckets"

// newBuckets creates the service that imports documents from buckets and registers its peer endpoint.
func (n *Node) newBuckets(settings secrets.Settings) *bucket.Buckets {
	b := bucket.New(bucket.Config{
		Self: n.id.Node, Documents: documents{n}, State: settings, Notes: n.db.Notes("buckets"), Members: peerAdapter{n},
		KnownType: n.types.Has, MaxBytes: n.cfg.Limits.MaxBytes, Ready: func() bool { return n.parts.ok(partIndex) && n.parts.ok(partLog) },
		URL:    func() string { return n.server.URL() },
		Report: func(doc.Bucket, bool) {}, Logger: n.log.With("component", "buckets"),
	})
	n.members.Handle("POST "+pathBuckets, members.Answering(b.HandlePeerMessage))
	return b
}

// startBuckets starts importing documents from buckets. An unreachable bucket never keeps the node from becoming
// ready.
func (n *Node) startBuckets(context.Context) error {
	n.buckets.Start()
	n.onStop("buckets", func(context.Context) error { n.buckets.Stop(); return nil })
	return nil
}

// peerAdapter gives the secrets and bucket packages access to the other nodes of the cluster.
type peerAdapter struct{ n *Node }

// Others returns the IDs of the other nodes that hold data.
func (o peerAdapter) Others() []string {
	var out []string
	for _, m := range o.n.members.Holders() {
		if m.ID != o.n.id.Node {
			out = append(out, m.ID)
		}
	}
	return out
}

// Get requests path from the node with the given ID and decodes at most limit bytes of JSON into into.
func (o peerAdapter) Get(ctx context.Context, id, path string, limit int64, into any) error {
	return o.n.members.Get(ctx, id, path, limit, into)
}

// AcceptingNodes returns the IDs of the reachable, active nodes, which may include this one. It implements
// bucket.Members.
func (o peerAdapter) AcceptingNodes() []string {
	up := append(o.n.members.Up(), o.n.id.Node)
	return slices.DeleteFunc(up, func(id string) bool {
		m, ok := o.n.members.Control().Member(id)
		return ok && m.State != cluster.Active
	})
}

// Broadcast sends msg to all reachable nodes and only logs failures. It implements bucket.Members.
func (o peerAdapter) Broadcast(ctx context.Context, msg bucket.PeerMessage) {
	for _, id := range o.n.members.Up() {
		if err := o.n.members.Post(ctx, id, pathBuckets, msg, 1<<10, nil); err != nil {
			o.n.log.Debug("bucket notification failed; the node will detect the change itself", "member", id, "error", err)
		}
	}
}
