//go:build !unix

package filing

import "io/fs"

// groupOf returns -1.
func groupOf(fs.FileInfo) int { return -1 }
