package cluster

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
)

// keyCurrentTerm is the key under which raft stores its term.
var keyCurrentTerm = []byte("CurrentTerm")

// bootstrap makes this node a cluster of one, unless it has raft state already.
func (c *Cluster) bootstrap(rc *raft.Config, snapshots raft.SnapshotStore) error {
	if err := undoInterruptedBootstrap(c.store, snapshots); err != nil {
		return err
	}
	servers := raft.Configuration{Servers: []raft.Server{{ID: rc.LocalID, Address: raft.ServerAddress(c.id)}}}
	err := raft.BootstrapCluster(rc, c.store, c.store, snapshots, c.transport, servers)
	if errors.Is(err, raft.ErrCantBootstrap) {
		return nil
	}
	return err
}

// undoInterruptedBootstrap resets a store that holds the first term but no configuration. Raft writes the two in
// separate transactions, and a node that crashed between them would wait for a leader forever.
func undoInterruptedBootstrap(s *store, snapshots raft.SnapshotStore) error {
	term, err := s.GetUint64(keyCurrentTerm)
	if err != nil && !errors.Is(err, errNotFound) {
		return fmt.Errorf("read term: %w", err)
	}
	lastIndex, err := s.LastIndex()
	if err != nil {
		return fmt.Errorf("read last log index: %w", err)
	}
	saved, err := snapshots.List()
	if err != nil {
		return fmt.Errorf("list snapshots: %w", err)
	}
	if term != 1 || lastIndex > 0 || len(saved) > 0 {
		return nil
	}
	return s.SetUint64(keyCurrentTerm, 0)
}
