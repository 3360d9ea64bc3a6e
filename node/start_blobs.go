package node

import (
	"context"
	"path/filepath"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/azure"
	"github.com/recto-edge/recto/node/store/blob/copies"
)

// OpenBucket opens the bucket that cfg names.
func OpenBucket(ctx context.Context, cfg config.Config) (blob.Bucket, error) {
	spool := filepath.Join(cfg.Data, "spool")
	if c := cfg.Blob.Azure; cfg.Blob.Kind == "azure" {
		s, err := azure.New(azure.Config{URL: c.URL, Key: c.Secret(), CAFile: c.CAFile, Create: c.Create, Spool: spool})
		if err != nil {
			return nil, err
		}
		return s, s.Prepare(ctx)
	}
	c := cfg.Blob.S3
	s, err := blob.NewS3(blob.S3Config{
		Endpoint: c.Endpoint, Bucket: c.Bucket, Prefix: c.Prefix, Region: c.Region,
		AccessKey: c.AccessKey, SecretKey: c.Secret(), PlainHTTP: c.PlainHTTP, CAFile: c.CAFile,
		Create: c.Create, Spool: spool,
	})
	if err != nil {
		return nil, err
	}
	return s, s.Prepare(ctx)
}

// startBlobs opens what keeps bytes: this machine's disk, the disks of all
// members over it, and a bucket over these when there is one. A bucket that cannot
// be reached does not end the start: the node says so, and several members' disks
// stand in for it.
func (n *Node) startBlobs(ctx context.Context) error {
	local, err := blob.OpenFiles(filepath.Join(n.cfg.Data, "blobs"))
	if err != nil {
		return err
	}
	if n.local, err = blob.OpenFiles(filepath.Join(n.cfg.Data, "local")); err != nil {
		return err
	}
	n.copies, err = copies.Open(copies.Config{
		Local: local, Self: n.id.Node, Members: n.members.ReplicaNodes(), Client: n.members.Control().HTTP(), Stored: func(key string) { n.record.OnReplicated(key) },
		MinFree: n.cfg.Limits.MinFree, Logger: n.log.With("component", "copies"),
	})
	if err != nil {
		return err
	}
	n.onStop("copies", func(context.Context) error { return n.copies.Close() })
	n.store = n.copies
	if n.cfg.Blob.Kind != "files" {
		bucket, err := OpenBucket(ctx, n.cfg)
		if bucket == nil {
			return err
		}
		standby := copies.OpenStandby(copies.StandbyConfig{Primary: bucket, Backup: n.copies, Logger: n.log.With("component", "bucket")})
		n.onStop("bucket", func(context.Context) error { return standby.Close() })
		n.store = standby
		n.parts.check(partBlobs, err)
		return nil
	}
	n.parts.check(partBlobs, nil)
	return nil
}
