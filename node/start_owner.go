package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/owner"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/datadir"
)

// openStoreOwner prepares the checks of the bucket's ownership. A node that is about to create a cluster is refused
// here if the bucket belongs to another, so that its data folder can still join that cluster.
func (n *Node) openStoreOwner(ctx context.Context) (err error) {
	cfg := owner.Config{
		Store: n.storeGuard.Own, Dir: n.cfg.Data, TakeOver: n.cfg.Blob.TakeOver, Replaces: n.cfg.Blob.Replaces,
		Logger: n.log.With("component", "bucket"),
		Audit: func(ctx context.Context, action, detail string) {
			n.auditAutomatic(ctx, doc.AuditEvent{By: "recto", Action: action, Detail: detail})
		},
	}
	isNew := false
	if n.bucket != nil {
		name, err := membership.StoredName(n.cfg.Data, n.id.Node) // opening the control plane reports any error
		isNew = err == nil && name == ""
		cfg.Bucket, cfg.Unrecorded = n.bucket, name != "" && migrate.MayClaimBucket(filepath.Join(n.cfg.Data, location.LastFile))
	}
	if n.storeOwner, err = owner.Open(cfg); err != nil {
		return err
	}
	n.storeGuard.OnJoin = n.storeOwner.NoteJoin
	if isNew && n.cfg.Cluster.Join == "" {
		return n.storeOwner.CheckNewCluster(ctx, n.id.Cluster)
	}
	return nil
}

// claimStore prepares the bucket, if there is one, and verifies that this node's cluster owns it.
func (n *Node) claimStore(ctx context.Context) error {
	self, _ := n.members.Control().Member(n.id.Node)
	err := n.storeOwner.Start(owner.Cluster{
		ID: n.id.Cluster, Node: fmt.Sprintf("%s at %s", n.cfg.Address().DisplayName(), cmp.Or(self.Peer, n.cfg.Listen)),
		State: n.members.State(), Alone: n.members.IsSingleNode(), Inode: datadir.IdentityInode(n.cfg.Data),
	})
	if err != nil || n.bucket == nil {
		return err
	}
	if err := n.bucket.Prepare(ctx); err != nil {
		return err
	}
	return n.storeOwner.Verify(ctx)
}

// startOwnerChecks verifies the bucket's ownership periodically, so that an idle node also notices a takeover. It
// needs the audit log.
func (n *Node) startOwnerChecks(context.Context) error {
	if n.bucket == nil {
		return nil
	}
	checks := background.New()
	checks.Every(storeSyncPeriod, n.checkStoreOwner)
	n.onStop("store owner", func(context.Context) error { checks.Stop(); return nil })
	return nil
}

// checkStoreOwner verifies the bucket's ownership once. If the bucket was unreachable at start and turns out to be
// another cluster's, the node exits as it would have then.
func (n *Node) checkStoreOwner(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 2*storeSyncPeriod)
	defer cancel()
	err := n.storeOwner.Verify(ctx)
	if err == nil {
		err = n.storeOwner.RecordSuspension(ctx)
	}
	if errors.Is(err, owner.ErrForeign) {
		n.requestExit(err)
	} else if err != nil { // the health checks report a takeover, a missing quorum and an unreachable bucket
		n.log.Debug("cannot confirm that this cluster owns its store; retrying", "error", err)
	}
}

// OtherOwner describes the cluster that has claimed bucket, or returns "" if there is none or it is the cluster of the
// node with the configuration cfg.
func OtherOwner(ctx context.Context, cfg config.Config, bucket blob.Store) (string, error) {
	clusterID, description, err := owner.Describe(ctx, bucket)
	if clusterID != "" && clusterID == datadir.ClusterID(cfg.Data) {
		return "", nil
	}
	return description, err
}
