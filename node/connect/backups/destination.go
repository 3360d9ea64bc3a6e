package backups

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3client"
	"github.com/recto-edge/recto/node/store/blob/s3dest"
	"github.com/recto-edge/recto/node/sys/backupname"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// destination is the folder or bucket in which backups are stored. Its errors include advice for the
// administrator.
type destination interface {
	// put stores the contents of r under name. It stores nothing if reading r fails.
	put(ctx context.Context, name string, r io.Reader) error
	open(ctx context.Context, name string) (io.ReadCloser, error)
	list(ctx context.Context) (map[string]int64, error) // sizes of the backups in bytes, by name
	remove(ctx context.Context, name string) error
	// explain converts an error of the folder or bucket to a message with advice for the administrator.
	explain(err error) error
}

// openDestination returns the folder or bucket that the schedule's address refers to.
func (s Schedule) openDestination() (destination, error) {
	if filepath.IsAbs(s.Address) {
		return folderDestination(s.Address), nil
	}
	b, err := s3dest.Open(s.Address, s.AccessKey, s.Secret, outbound.Target{Private: s.Private, CA: s.Trust})
	if err != nil {
		return nil, err
	}
	return bucketDestination{b.Client, b.Name, b.Prefix, partSize, s.spool, s.KMSKey}, nil
}

// isBackupName reports whether name is the file name of a backup.
func isBackupName(name string) bool {
	_, ok := backupname.Parse(name)
	return ok
}

// backupNames returns the names of the schedule's backups in dest, oldest first.
func (s Schedule) backupNames(ctx context.Context, dest destination) ([]string, error) {
	sizes, err := s.files.listOwned(ctx, dest)
	return slices.Sorted(maps.Keys(sizes)), err
}

// folderDestination stores backups in a directory. It never creates the directory, so that backups for an
// unmounted share do not end up on the local disk.
type folderDestination string

// explain converts a file system error to a doc.Cause with advice for the administrator.
func (f folderDestination) explain(err error) error {
	var pathErr *fs.PathError
	if errors.As(err, &pathErr) {
		err = pathErr.Err
	}
	if errors.As(err, new(*doc.Cause)) {
		return err
	}
	return doc.NewCause("folder_not_written", "%[1]s cannot be used (%[2]s)", "check that the folder exists on every node and that the service may write to it", string(f), err.Error())
}

// put writes the contents of r atomically to the named file in the backup folder, which must exist.
func (f folderDestination) put(_ context.Context, name string, r io.Reader) error {
	if _, err := os.Stat(string(f)); err != nil {
		return f.explain(err)
	}
	if err := durable.WriteFile(filepath.Join(string(f), name), r); err != nil {
		return f.explain(err)
	}
	return nil
}

// open opens the named backup file for reading.
func (f folderDestination) open(_ context.Context, name string) (io.ReadCloser, error) {
	file, err := os.Open(filepath.Join(string(f), name))
	if err != nil {
		return nil, f.explain(err)
	}
	return file, nil
}

// list returns the sizes of the backups in the folder, by name.
func (f folderDestination) list(context.Context) (map[string]int64, error) {
	all, err := os.ReadDir(string(f))
	if err != nil {
		return nil, f.explain(err)
	}
	sizes := map[string]int64{}
	for _, e := range all {
		if !isBackupName(e.Name()) {
			continue
		}
		info, err := e.Info()
		if errors.Is(err, fs.ErrNotExist) { // another schedule has just deleted its file
			continue
		}
		if err != nil {
			return nil, f.explain(err)
		}
		sizes[e.Name()] = info.Size()
	}
	return sizes, nil
}

// remove deletes the named backup file. A missing file is not an error.
func (f folderDestination) remove(_ context.Context, name string) error {
	if err := os.Remove(filepath.Join(string(f), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return f.explain(err)
	}
	return nil
}

// bucketDestination stores backups in an S3 bucket under a key prefix.
type bucketDestination struct {
	c               s3client.Client
	name, keyPrefix string
	partSize        func(n int) int64
	spool           func() (connect.Spool, error)
	kmsKey          string
}

// explain converts an S3 or network error to a doc.Cause with advice for the administrator.
func (b bucketDestination) explain(err error) error { return s3dest.Explain(err) }

// open returns a reader for the named backup in the bucket.
func (b bucketDestination) open(ctx context.Context, name string) (io.ReadCloser, error) {
	o, err := b.c.GetObject(ctx, b.name, b.keyPrefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, b.explain(err)
	}
	return o, nil
}

// list returns the sizes of the backups in the bucket, by name.
func (b bucketDestination) list(ctx context.Context) (map[string]int64, error) {
	sizes := map[string]int64{}
	for o := range b.c.ListObjects(ctx, b.name, minio.ListObjectsOptions{Prefix: b.keyPrefix + namePrefix}) {
		if o.Err != nil {
			return nil, b.explain(o.Err)
		}
		if name := strings.TrimPrefix(o.Key, b.keyPrefix); isBackupName(name) {
			sizes[name] = o.Size
		}
	}
	return sizes, nil
}

// remove deletes the named backup from the bucket.
func (b bucketDestination) remove(ctx context.Context, name string) error {
	if err := b.c.RemoveObject(ctx, b.name, b.keyPrefix+name, minio.RemoveObjectOptions{}); err != nil {
		return b.explain(err)
	}
	return nil
}
