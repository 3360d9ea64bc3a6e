package restore

import (
	"bytes"
	"context"
	"fmt"
	"io"

	"golang.org/x/sync/errgroup"

	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/store/blob"
)

const (
	maxWriters  = 16        // objects that are stored concurrently
	maxBuffered = 256 << 10 // bytes of an object that may wait in memory
)

// objectWriters stores small objects concurrently, so that they share the syncs of a disk and overlap their round trips
// to a bucket or another node. An object is durable only once wait has returned nil.
type objectWriters struct {
	store  backup.Objects
	group  *errgroup.Group
	failed context.Context // done after the first error
}

func newObjectWriters(ctx context.Context, store backup.Objects) *objectWriters {
	group, failed := errgroup.WithContext(ctx)
	group.SetLimit(maxWriters)
	return &objectWriters{store, group, failed}
}

// put stores an object, or starts to. It has finished reading r when it returns.
func (w *objectWriters) put(ctx context.Context, key string, size int64, r io.Reader) error {
	if err := context.Cause(w.failed); err != nil {
		return err
	}
	if size > maxBuffered {
		return backup.StoreObject(ctx, w.store, key, size, r)
	}
	body, err := blob.ReadExactly(ctx, key, r, size)
	if err != nil {
		return err
	}
	w.group.Go(func() error {
		if err := backup.StoreObject(ctx, w.store, key, size, bytes.NewReader(body)); err != nil {
			return fmt.Errorf("restore %s: %w", key, err)
		}
		return nil
	})
	return nil
}

// wait returns once all writes have ended, with the first error.
func (w *objectWriters) wait() error { return w.group.Wait() }
