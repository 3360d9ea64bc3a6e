package blob

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// recentDir is the directory of the index of recently added keys. The index is synced with the objects when the
// journal is flushed, and journal recovery after a power failure adds the keys again, so no stored object is
// missing from it.
const recentDir = ".lately"

// ListSince calls fn, in key order, for each object that was stored at or after since. Stores on disks use their index
// of recent keys. A bucket lists all objects.
func ListSince(ctx context.Context, s Store, since time.Time, fn func(Info) error) error {
	if quick, ok := s.(interface {
		ListSince(ctx context.Context, since time.Time, fn func(Info) error) error
	}); ok && !since.IsZero() {
		return quick.ListSince(ctx, since, fn)
	}
	return filterListing(ctx, s, since, fn)
}

// ListSince implements the function ListSince. It lists all objects if the index of recent keys is incomplete.
func (s *Files) ListSince(ctx context.Context, since time.Time, fn func(Info) error) error {
	keys, complete, err := s.CameSince(ctx, since)
	if err != nil {
		return err
	}
	if !complete {
		return filterListing(ctx, s, since, fn)
	}
	return VisitKeys(ctx, s, keys, since, fn)
}

// filterListing lists all objects, and calls fn for those that were stored at or after since.
func filterListing(ctx context.Context, s Store, since time.Time, fn func(Info) error) error {
	return s.List(ctx, "", "", func(i Info) error {
		if i.Modified.Before(since) {
			return nil
		}
		return fn(i)
	})
}

// VisitKeys calls fn for each of keys whose object exists and was stored at or after since.
func VisitKeys(ctx context.Context, s Store, keys []string, since time.Time, fn func(Info) error) error {
	for _, key := range keys {
		i, err := s.Stat(ctx, key)
		if doc.CodeOf(err) == doc.NotFound || err == nil && i.Modified.Before(since) {
			continue
		}
		if err == nil {
			err = fn(i)
		}
		if errors.Is(err, Stop) {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// CameSince returns the keys of the objects stored at or after since, and whether the index of recent keys covers
// that whole period.
func (s *Files) CameSince(_ context.Context, since time.Time) (keys []string, complete bool, err error) {
	return s.lately.Since(since)
}
