package node

import (
	"context"
	"errors"
	"log/slog"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/datadir"
)

// Rebuild recreates the document log and the index of a stopped node from its blob store, whether or not they
// appear damaged. A document with an archived revision is restored to that revision. A document of which only the
// upload was recorded is queued for processing. progress is called with the name of the current stage and its
// numbers of finished and total items.
func Rebuild(ctx context.Context, cfg config.Config, progress func(stage string, done, of int)) (rep record.Report, err error) {
	n, err := New(cfg, Build{}, slog.New(slog.DiscardHandler))
	if err != nil {
		return rep, err
	}
	defer func() { err = errors.Join(err, n.Stop(context.WithoutCancel(ctx))) }()
	for _, step := range []func(context.Context) error{
		n.openStoppedData, n.startControl, n.requireSingleNode, n.openSettings,
		n.startBlobs, n.startRecord, n.startReading, n.prepareLearning, n.startBroker,
	} {
		if err := step(ctx); err != nil {
			return rep, err
		}
	}
	q, err := n.openLog(ctx)
	if err != nil {
		return rep, err
	}
	n.onStop(partLog, func(context.Context) error { return n.record.Stop() })
	return n.record.Rebuild(ctx, q, progress)
}

// openStoppedData opens the data folder for a maintenance command. When the node stops, files that root has created
// are given to the folder's owner.
func (n *Node) openStoppedData(ctx context.Context) error {
	err := n.openData(ctx)
	if doc.CodeOf(err) == doc.Conflict {
		return doc.Errorf(doc.Conflict, "the node in %s is running: stop it first", n.cfg.Data)
	}
	if err == nil {
		n.onStop("file owners", func(context.Context) error { return datadir.RestoreOwner(n.cfg.Data) })
	}
	return err
}

// requireSingleNode returns a Conflict error if the node belongs to a cluster.
func (n *Node) requireSingleNode(context.Context) error {
	if !n.members.IsSingleNode() {
		return doc.Errorf(doc.Conflict, "this node belongs to a cluster, which repairs its log automatically: start the node; if a majority of the nodes is permanently lost, see recto nodes recover")
	}
	return nil
}
