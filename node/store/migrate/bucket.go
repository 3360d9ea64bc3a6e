package migrate

import (
	"errors"
	"io/fs"
	"os"
)

// MayClaimBucket reports whether a node that has run before may claim its bucket without evidence that it owns the
// bucket. Releases up to 0.9.0 wrote neither a marker there, nor the file at locationPath, which names the node's store.
func MayClaimBucket(locationPath string) bool {
	_, err := os.Stat(locationPath)
	return errors.Is(err, fs.ErrNotExist)
}
