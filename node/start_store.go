package node

import (
	"context"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	// storeSyncPeriod is the interval between comparisons of this node's store with the cluster's.
	storeSyncPeriod = 5 * time.Second
	// samplePeriod is the interval between checks of a few originals.
	samplePeriod = 10 * time.Second
)

// StoreLocation returns where a node with the configuration cfg stores originals.
func StoreLocation(cfg config.Config) location.Location {
	switch s3 := cfg.Blob.S3; cfg.Blob.Kind {
	case "azure":
		return location.Azure(cfg.Blob.Azure.URL)
	case "s3":
		return location.Location{
			Kind: "s3", Endpoint: s3.Endpoint, Bucket: s3.Bucket, Prefix: strings.TrimSuffix(s3.Prefix, "/"),
			Region: s3.Region, PlainHTTP: s3.PlainHTTP,
		}
	}
	return location.Location{Kind: location.KindFiles}
}

// openStoreGuard prepares the comparison of this node's store with the cluster's, which a join needs. It neither
// contacts nor creates a bucket.
func (n *Node) openStoreGuard() error {
	n.storeGuard = &location.Guard{Own: StoreLocation(n.cfg), Dir: n.cfg.Data, Replaces: n.cfg.Blob.Replaces}
	if !n.storeGuard.Own.IsBucket() {
		return nil
	}
	bucket, err := newBucket(n.cfg)
	if err == nil {
		n.bucket, n.storeGuard.Bucket = bucket, bucket
	}
	return err
}

// startStoreSync keeps the cluster's record of its store, and the comparison with that record, up to date. A single
// node records its store before it accepts documents; a node of a cluster does not wait for a quorum.
func (n *Node) startStoreSync(ctx context.Context) error {
	if n.members.IsSingleNode() && n.parts.ok(partBlobs) {
		n.syncStore(ctx)
	}
	syncs := background.New()
	syncs.Every(storeSyncPeriod, n.syncStore)
	n.onStop("store location", func(context.Context) error { syncs.Stop(); return nil })
	return nil
}

// syncStore compares this node's store with the cluster's once.
func (n *Node) syncStore(ctx context.Context) {
	if !n.storeOwner.IsOwner() {
		return // a marker must not be written into another cluster's bucket
	}
	if err := n.storeGuard.Sync(ctx, n.members.State(), n.members.IsSingleNode()); err != nil {
		// The health checks report a missing quorum and an unreachable bucket.
		n.log.Debug("cannot compare this node's store with the cluster's; retrying", "error", err)
	}
}

// sampleOriginals checks that this node finds the originals of the next few documents.
func (n *Node) sampleOriginals(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, samplePeriod)
	defer cancel()
	if err := n.originals.Advance(ctx, n.record); err != nil {
		n.log.Debug("cannot check a sample of the originals; retrying", "error", err)
	}
}
