package backups

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/connect/dial"
	"github.com/recto-edge/recto/node/doc"
)

// destination is the folder or bucket in which backups are stored. Its errors include advice for the
// administrator.
type destination interface {
	// put stores the contents of r under name. It stores nothing if reading r fails.
	put(ctx context.Context, name string, r io.Reader) error
	open(ctx context.Context, name string) (io.ReadCloser, error)
	list(ctx context.Context) ([]string, error) // backup names, oldest first
	remove(ctx context.Context, name string) error
	// explain converts an error of the folder or bucket to a message with advice for the administrator.
	explain(err error) error
}

// openDestination returns the folder or bucket that the schedule's address refers to.
func (s Schedule) openDestination() (destination, error) {
	if filepath.IsAbs(s.Address) {
		return folderDestination(s.Address), nil
	}
	u, err := url.Parse(s.Address)
	if err != nil {
		return nil, err
	}
	c, err := dial.Target{Private: s.Private, CA: s.Trust, Plain: u.Scheme == "http"}.Client(2)
	if err != nil {
		return nil, err
	}
	server, err := minio.New(u.Host, &minio.Options{
		Creds: credentials.NewStaticV4(s.AccessKey, s.Secret, ""), Secure: u.Scheme == "https", Transport: c.Transport,
	})
	if err != nil {
		return nil, err
	}
	name, keyPrefix, _ := strings.Cut(strings.Trim(u.Path, "/"), "/")
	if keyPrefix != "" {
		keyPrefix += "/"
	}
	return bucketDestination{server, name, keyPrefix}, nil
}

// sortedBackupNames removes the names that are not backups and sorts the rest, oldest first.
func sortedBackupNames(names []string) []string {
	names = slices.DeleteFunc(names, func(n string) bool {
		return !strings.HasPrefix(n, namePrefix) || !strings.Contains(n, fullSuffix) && !strings.Contains(n, incrementalSuffix)
	})
	slices.Sort(names)
	return names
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

// list returns the names of the backups in the folder, oldest first.
func (f folderDestination) list(context.Context) ([]string, error) {
	all, err := os.ReadDir(string(f))
	if err != nil {
		return nil, f.explain(err)
	}
	var names []string
	for _, e := range all {
		names = append(names, e.Name())
	}
	return sortedBackupNames(names), nil
}

// remove deletes the named backup file. A missing file is not an error.
func (f folderDestination) remove(_ context.Context, name string) error {
	if err := os.Remove(filepath.Join(string(f), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return f.explain(err)
	}
	return nil
}

// partSize is the size of one part of a multipart upload, in bytes. A backup can have at most 10,000 parts.
const partSize = 64 << 20

// bucketDestination stores backups in an S3 bucket under a key prefix.
type bucketDestination struct {
	c               *minio.Client
	name, keyPrefix string
}

// explain converts an S3 or network error to a doc.Cause with advice for the administrator.
func (b bucketDestination) explain(err error) error {
	if errors.As(err, new(*doc.Cause)) {
		return err
	}
	if resp := minio.ToErrorResponse(err); resp.StatusCode > 0 {
		return doc.NewCause("bucket_refuses", "the bucket responded with %[1]s", "check its address and the permissions of the access key", resp.Code)
	}
	return dial.Explain(err)
}

// put uploads the contents of r to the bucket as the named backup.
func (b bucketDestination) put(ctx context.Context, name string, r io.Reader) error {
	if _, err := b.c.PutObject(ctx, b.name, b.keyPrefix+name, r, -1, minio.PutObjectOptions{PartSize: partSize, ContentType: "application/octet-stream"}); err != nil {
		return b.explain(err)
	}
	return nil
}

// open returns a reader for the named backup in the bucket.
func (b bucketDestination) open(ctx context.Context, name string) (io.ReadCloser, error) {
	o, err := b.c.GetObject(ctx, b.name, b.keyPrefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, b.explain(err)
	}
	return o, nil
}

// list returns the names of the backups in the bucket, oldest first.
func (b bucketDestination) list(ctx context.Context) ([]string, error) {
	var names []string
	for o := range b.c.ListObjects(ctx, b.name, minio.ListObjectsOptions{Prefix: b.keyPrefix + namePrefix}) {
		if o.Err != nil {
			return nil, b.explain(o.Err)
		}
		names = append(names, strings.TrimPrefix(o.Key, b.keyPrefix))
	}
	return sortedBackupNames(names), nil
}

// remove deletes the named backup from the bucket.
func (b bucketDestination) remove(ctx context.Context, name string) error {
	if err := b.c.RemoveObject(ctx, b.name, b.keyPrefix+name, minio.RemoveObjectOptions{}); err != nil {
		return b.explain(err)
	}
	return nil
}
