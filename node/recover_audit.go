package node

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// recoveryFile holds the audit events of a recovery, by the ID of the removed node.
// Recover runs on a stopped node, so the next start moves them to the audit log.
const recoveryFile = "recovery.json"

// saveRecoveryEvents records that "recto nodes recover" has removed lost nodes from the cluster. It writes one audit
// event for each node in lost to a file in dataDir. The next start of the node moves the events to the audit log.
func saveRecoveryEvents(dataDir string, lost []cluster.Member) error {
	events := map[string]doc.AuditEvent{}
	for _, m := range lost {
		events[m.ID] = doc.AuditEvent{At: time.Now().UTC(), By: "recto nodes recover", Name: "recto nodes recover", Action: "member.remove", About: m.Name, Status: http.StatusOK}
	}
	raw, err := json.Marshal(events)
	if err == nil {
		err = durable.WriteFile(filepath.Join(dataDir, recoveryFile), bytes.NewReader(raw))
	}
	if err != nil {
		return fmt.Errorf("save the audit events of the recovery: %w", err)
	}
	return nil
}

// startRecoveryAudit writes to the audit log the events that "recto nodes recover" saved when it removed lost nodes from
// the cluster. While the audit log is unavailable, it retries in the background.
func (n *Node) startRecoveryAudit(ctx context.Context) error {
	err := n.flushRecoveryEvents(ctx)
	if err == nil {
		return nil
	}
	n.log.Warn("the recovery is not in the audit log yet; retrying", "error", err)
	retries := background.New()
	retries.Go(func(ctx context.Context) {
		for ctx.Err() == nil && n.flushRecoveryEvents(ctx) != nil {
			background.Sleep(ctx, checkPeriod)
		}
	})
	n.onStop("recovery audit", func(context.Context) error { retries.Stop(); return nil })
	return nil
}

// flushRecoveryEvents writes the audit events that "recto nodes recover" left in the data folder, if any, to the audit
// log and deletes their file.
func (n *Node) flushRecoveryEvents(ctx context.Context) error {
	path := filepath.Join(n.cfg.Data, recoveryFile)
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var events map[string]doc.AuditEvent
	if err == nil {
		err = json.Unmarshal(raw, &events)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	for id, event := range events {
		if m, _ := n.members.Control().Member(id); m.State != cluster.Removed {
			continue // the recovery was interrupted before it removed the node
		}
		if err := n.journal.Write(ctx, event); err != nil {
			return err
		}
	}
	return os.Remove(path)
}
