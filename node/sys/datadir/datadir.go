// Package datadir manages a node's data directory: the lock that keeps out a second node, the node's identity
// and the format version.
package datadir

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
)

// Identity identifies a node and its cluster. It is generated at the first start and then persisted.
type Identity struct {
	Node    string `json:"node"`    // raft server and NATS server name
	Cluster string `json:"cluster"` // cluster id
	Format  int    `json:"format"`  // format version of the data directory
}

const identityFile = "node.json"

// dataFormat is the current format version. Increment it when the directory must be migrated at start-up.
const dataFormat = 1

// Lock creates the data directory if necessary and takes an exclusive lock, which is released by unlock or when
// the process exits. Two nodes in one directory would corrupt it.
func Lock(dir string) (unlock func() error, err error) {
	if err := durable.MkdirAll(dir); err != nil {
		return nil, fmt.Errorf("data folder: %w", err)
	}
	f, err := os.OpenFile(filepath.Join(dir, "lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("data folder: %w", err)
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(doc.Errorf(doc.Conflict, "another node is running in %s: stop it, or give this node another folder with --data", dir), f.Close())
	}
	return f.Close, nil
}

// LoadIdentity reads the node's identity from dir, or generates and saves one at the first start. It fails if the
// directory has a newer format.
func LoadIdentity(dir string) (Identity, error) {
	path := filepath.Join(dir, identityFile)
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		id := Identity{Node: "n" + strings.ToLower(rand.Text()[:12]), Cluster: "c" + strings.ToLower(rand.Text()[:12]), Format: dataFormat}
		return id, id.Save(dir)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("node identity: %w", err)
	}
	var id Identity
	if err := json.Unmarshal(raw, &id); err != nil || id.Node == "" {
		return Identity{}, fmt.Errorf("node identity %s is damaged: restore it from a backup, or start with an empty data folder and restore the backup into it", path)
	}
	if id.Format > dataFormat {
		return Identity{}, fmt.Errorf("data folder has format %d, but this program supports only up to %d: use a newer recto", id.Format, dataFormat)
	}
	return id, nil
}

// Save writes the identity durably to node.json in dir.
func (id Identity) Save(dir string) error {
	b, err := json.MarshalIndent(id, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", identityFile, err)
	}
	return durable.WriteFile(filepath.Join(dir, identityFile), bytes.NewReader(append(b, '\n')))
}
