package blob

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/recto-edge/recto/node/store/blob/walk"
)

// List calls fn, in key order, for each object whose key begins with prefix. Keys up to and including startAfter
// are skipped, and so are the objects written by health checks. Memory use is limited to a page of names per
// directory level. It implements Store.
func (s *Files) List(ctx context.Context, prefix, startAfter string, fn func(Info) error) error {
	return s.names(ctx, prefix, startAfter, func(key string) error {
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

// WalkKeys calls fn with the key of each object in s that begins with prefix. It uses the store's own, cheaper Names
// method if there is one.
func WalkKeys(ctx context.Context, s Store, prefix string, fn func(key string) error) error {
	if quick, ok := s.(interface {
		Names(ctx context.Context, prefix string, fn func(key string) error) error
	}); ok {
		return quick.Names(ctx, prefix, fn)
	}
	return s.List(ctx, prefix, "", func(i Info) error { return fn(i.Key) })
}

// names calls fn for each object key that begins with prefix. Keys up to and including startAfter are skipped, and
// so are the objects written by health checks. If fn returns Stop, the listing ends without an error.
func (s *Files) names(ctx context.Context, prefix, startAfter string, fn func(key string) error) error {
	if err := CheckPrefix(prefix); err != nil {
		return err
	}
	err := walk.Keys(ctx, s.root, prefix, startAfter, s.readDir, func(key string) error {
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
