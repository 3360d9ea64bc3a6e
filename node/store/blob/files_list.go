package blob

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/recto-edge/recto/node/store/blob/walk"
)

// List calls fn for each object whose key begins with prefix and sorts after after, in key order. It omits health
// check probes, and holds at most some names of one folder per level in memory. It implements Store.
func (s *Files) List(ctx context.Context, prefix, after string, fn func(Info) error) error {
	return s.names(ctx, prefix, after, func(key string) error {
		info, err := os.Lstat(s.path(key))
		if errors.Is(err, fs.ErrNotExist) {
			return nil // deleted meanwhile
		}
		if err != nil {
			return fmt.Errorf("list %s: %w", key, err)
		}
		return fn(Info{Key: key, Size: info.Size(), Modified: info.ModTime()})
	})
}

// Names calls fn with the key of each object that begins with prefix. It is much cheaper than List, because it
// reads no file metadata.
func (s *Files) Names(ctx context.Context, prefix string, fn func(key string) error) error {
	return s.names(ctx, prefix, "", fn)
}

// Names calls fn with the key of each object in s that begins with prefix. It uses the store's own, cheaper Names
// method if there is one.
func Names(ctx context.Context, s Store, prefix string, fn func(key string) error) error {
	if quick, ok := s.(interface {
		Names(ctx context.Context, prefix string, fn func(key string) error) error
	}); ok {
		return quick.Names(ctx, prefix, fn)
	}
	return s.List(ctx, prefix, "", func(i Info) error { return fn(i.Key) })
}

// names calls fn for each key that begins with prefix and sorts after after, omitting health check probes. If fn
// returns Stop, names returns nil.
func (s *Files) names(ctx context.Context, prefix, after string, fn func(key string) error) error {
	if err := CheckPrefix(prefix); err != nil {
		return err
	}
	err := walk.Keys(ctx, s.root, prefix, after, s.readDir, func(key string) error {
		if IsProbe(key) { // a replicated probe would never be deleted, because only this node deletes it
			return nil
		}
		return fn(key)
	})
	if errors.Is(err, Stop) {
		return nil
	}
	return err
}
