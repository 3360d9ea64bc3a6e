package cluster

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

// StoredName returns the name under which the stopped node with the given ID is recorded in its control plane
// folder dir. It returns "" if the folder has no record of the node.
func StoredName(dir, nodeID string) (name string, err error) {
	if _, err := os.Stat(filepath.Join(dir, "raft.db")); errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	st, err := openDir(dir)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, st.close()) }()
	snapshots, err := raft.NewFileSnapshotStore(dir, 2, io.Discard)
	if err != nil {
		return "", fmt.Errorf("open snapshots: %w", err)
	}
	state, _, err := recall(st, snapshots, math.MaxUint64)
	if err != nil {
		return "", err
	}
	entry, ok := state.Get(kindMember, nodeID)
	if !ok {
		return "", nil
	}
	m, err := readMember(entry)
	return m.Name, err
}
