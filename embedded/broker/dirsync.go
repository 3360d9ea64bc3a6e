package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
)

// modTimeResolution is the longest time for which a file system gives two changes the same modification time.
const modTimeResolution = 2 * time.Second

// SyncBlocks makes the directory entries of the blocks in this node's replica of a stream durable. The server syncs
// each write, but the entry of a new block only minutes later, so a power cut could take the whole block.
func (b *Broker) SyncBlocks(stream string) error {
	err := b.dirs.syncIfChanged(b.blockDir(stream), durable.OS{}.SyncDir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // this node may have no replica
		return fmt.Errorf("sync the blocks of %s: %w", stream, err)
	}
	return nil
}

// dirSyncer skips the sync of an unchanged directory, which would otherwise cost every append a second disk flush.
type dirSyncer struct {
	synced sync.Map // modification time by path
}

// syncIfChanged calls syncDir, unless the directory has not changed since an earlier call succeeded.
func (s *dirSyncer) syncIfChanged(path string, syncDir func(string) error) error {
	now := time.Now()
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	modified := info.ModTime().UnixNano()
	if synced, _ := s.synced.Load(path); synced == modified {
		return nil
	}
	if err := syncDir(path); err != nil {
		return err
	}
	if now.Sub(info.ModTime()) > modTimeResolution { // until then, another change can leave the time as it is
		s.synced.Store(path, modified)
	}
	return nil
}
