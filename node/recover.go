package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/store/record"
)

// RecoverPlan is what Recover would do, for a person to judge before it begins.
type RecoverPlan struct {
	Cluster string // id
	Name    string // of this machine
	Node    string // its id
	// Lost are the names of the members that are given up. Started again, they are
	// kept out: each must be emptied and join anew.
	Lost []string
	// LogSeq is the last message of the document log that this machine knows, and
	// LogAt when it was written. What others took after it may be lost.
	LogSeq uint64
	LogAt  time.Time
	// Documents is how many documents this machine knows, and Missing for how many
	// of them it holds no copy of the original.
	Documents, Missing int
	// Warnings are further things that may be lost, in sentences.
	Warnings []string
}

// Recover makes the stopped member in cfg.Data a cluster of its own, when the
// majority of its cluster is lost for good. Nothing is changed before confirm,
// called once with what may be lost, gives true; else the answer is nil and all
// stays as it is. The document log is made anew from the files at the next start.
// Errors: Conflict while a node runs in the folder, or when it is alone anyway.
func Recover(ctx context.Context, cfg config.Config, confirm func(RecoverPlan) bool) (err error) {
	n, err := New(cfg, Build{}, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop(context.WithoutCancel(ctx))) }()
	if err := n.openStoppedData(ctx); err != nil {
		return err
	}
	control, err := membership.ControlConfig(n.membersConfig())
	if err != nil {
		return err
	}
	rescue, err := cluster.PlanRecovery(ctx, control)
	if err != nil {
		return membership.WrapControlError("recover", err)
	}
	plan := RecoverPlan{Cluster: rescue.ClusterID, Name: n.cfg.Address().DisplayName(), Node: n.id.Node}
	for _, m := range rescue.Lost {
		plan.Lost = append(plan.Lost, m.Name)
	}
	if len(plan.Lost) == 0 {
		return doc.Errorf(doc.Conflict, "the cluster has no other nodes, so there is nothing to recover; start this node with recto up")
	}
	here, err := record.TakeInventory(ctx, n.cfg.Data, n.cfg.Blob.Kind != "files")
	if err != nil {
		return err
	}
	plan.LogSeq, plan.LogAt, plan.Documents, plan.Missing = here.LogSeq, here.LogAt, here.Documents, here.Missing
	plan.Warnings = append(plan.Warnings, fmt.Sprintf("Settings (users, types, models) are as of entry %d of their log; later changes that this node did not receive are lost.", rescue.LastIndex))
	if !confirm(plan) {
		return nil
	}
	if err := saveRecoveryEvents(n.cfg.Data, rescue.Lost); err != nil {
		return err
	}
	// The broker's group counts members that are gone. The files know everything it
	// does, so it begins anew, alone, and the log is made from them. It is put aside
	// first: a recovery that breaks off here can be asked for again.
	dir := filepath.Join(n.cfg.Data, "broker")
	aside := dir + ".before-recovery-" + time.Now().UTC().Format("20060102T150405")
	if err := os.Rename(dir, aside); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("move log aside: %w", err)
	}
	if err := cluster.Recover(ctx, control, rescue); err != nil {
		return membership.WrapControlError("recover", err)
	}
	return nil
}
