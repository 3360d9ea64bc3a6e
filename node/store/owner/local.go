package owner

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/embedded/durable"
)

// localFile is the file in the data folder that holds the localState.
const localFile = "store-owner.json"

// localState is what a node must remember about the bucket without a quorum, and while the bucket is unreachable.
type localState struct {
	Unrecorded  bool      `json:"unrecorded,omitempty"`   // see Config; cleared once the cluster owns the bucket
	JoinedStore string    `json:"joined_store,omitempty"` // the marker ID that the node was given when it joined
	Inode       uint64    `json:"inode,omitempty"`        // see Cluster
	Successor   Successor `json:"successor,omitzero"`
}

// loadLocalState reads the local state, or creates it if the file is missing or damaged.
func (g *Guard) loadLocalState() error {
	raw, err := os.ReadFile(filepath.Join(g.cfg.Dir, localFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read %s: %w", localFile, err)
	}
	if json.Unmarshal(raw, &g.local) == nil {
		return nil
	}
	g.local = localState{Unrecorded: g.cfg.Unrecorded}
	return g.writeLocalFile(g.local)
}

// saveLocalState replaces the local state. The caller holds g.mu.
func (g *Guard) saveLocalState(next localState) error {
	if next == g.local {
		return nil
	}
	g.local = next // applies to this process even if the disk fails
	return g.writeLocalFile(next)
}

func (g *Guard) writeLocalFile(s localState) error {
	raw, err := json.Marshal(s)
	if err == nil {
		err = durable.WriteFile(filepath.Join(g.cfg.Dir, localFile), bytes.NewReader(append(raw, '\n')))
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", localFile, err)
	}
	return nil
}

// NoteJoin records the marker ID of the cluster that this node is joining, because the node may use the bucket before
// it has received the cluster's state.
func (g *Guard) NoteJoin(markerID string) error {
	if g.cfg.Bucket == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	local := g.local
	local.JoinedStore, local.Unrecorded = markerID, false
	return g.saveLocalState(local)
}

// isCopy reports whether the data folder of a single node was copied or put back from a copy. A copy has the
// cluster's ID, but lacks the legal holds that were placed since. A node of a larger cluster receives them.
func (g *Guard) isCopy() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.cluster.Alone && g.local.Inode != 0 && g.cluster.Inode != 0 && g.local.Inode != g.cluster.Inode
}

// acceptFolder records the present data folder as the node's own.
func (g *Guard) acceptFolder() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	local := g.local
	local.Inode = g.cluster.Inode
	return g.saveLocalState(local)
}
