//go:build unix

package filing

import (
	"io/fs"
	"syscall"
)

// groupOf returns the ID of a file's group, or -1.
func groupOf(info fs.FileInfo) int {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return int(stat.Gid)
	}
	return -1
}
