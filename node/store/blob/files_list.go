package blob

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/recto-edge/recto/node/store/blob/walk"
)

// List implements Store. It holds at most some names of one folder a level in memory.
// Probes are left out.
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

// Names is List for those who need nothing but keys, which costs a fraction.
func (s *Files) Names(ctx context.Context, prefix string, fn func(key string) error) error {
	return s.names(ctx, prefix, "", fn)
}

// Names calls fn with the key of each object that List would give.
func Names(ctx context.Context, s Store, prefix string, fn func(key string) error) error {
	if quick, ok := s.(interface {
		Names(ctx context.Context, prefix string, fn func(key string) error) error
	}); ok {
		return quick.Names(ctx, prefix, fn)
	}
	return s.List(ctx, prefix, "", func(i Info) error { return fn(i.Key) })
}

func (s *Files) names(ctx context.Context, prefix, after string, fn func(key string) error) error {
	if err := CheckPrefix(prefix); err != nil {
		return err
	}
	err := walk.Keys(ctx, s.root, prefix, after, s.readDir, func(key string) error {
		if IsProbe(key) { // whoever copied it would keep it for ever: it is deleted here alone
			return nil
		}
		return fn(key)
	})
	if errors.Is(err, Stop) {
		return nil
	}
	return err
}
