package datadir

import (
	"encoding/json"
	"os"
	"path/filepath"
	"syscall"
)

// ClusterID returns the ID of the cluster whose node uses dir, or "" if it cannot be read. It changes nothing.
func ClusterID(dir string) string {
	var id Identity
	raw, err := os.ReadFile(filepath.Join(dir, identityFile))
	if err != nil || json.Unmarshal(raw, &id) != nil {
		return ""
	}
	return id.Cluster
}

// IdentityInode returns the inode number of the identity file in dir, or 0 if it cannot be read. The number stays the
// same if the folder is renamed or its disk is moved, and normally changes if the folder's files are copied.
func IdentityInode(dir string) uint64 {
	var stat syscall.Stat_t
	if syscall.Stat(filepath.Join(dir, identityFile), &stat) != nil {
		return 0
	}
	return stat.Ino
}
