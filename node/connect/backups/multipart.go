package backups

import (
	"bytes"
	"context"
	"io"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

const (
	maxParts     = 10_000 // of an S3 object
	abortTimeout = time.Minute
)

// partSize returns the size in bytes of the nth part of a backup, whose size is not known in advance. The parts grow
// after 537 GB and after 1 TB, so that maxParts of them exceed S3's limit of 5 TiB for an object.
func partSize(n int) int64 {
	switch {
	case n <= 8000:
		return 64 << 20
	case n <= 8500:
		return 1 << 30
	}
	return 3 << 30
}

// put uploads the contents of r to the bucket as the named backup.
func (b bucketDestination) put(ctx context.Context, name string, r io.Reader) error {
	u := multipartUpload{dest: b, core: b.c.Core(), key: b.keyPrefix + name}
	var err error
	options := minio.PutObjectOptions{ContentType: "application/octet-stream", ServerSideEncryption: blob.KMSEncryption(b.kmsKey)}
	if u.id, err = u.core.NewMultipartUpload(ctx, b.name, u.key, options); err != nil {
		return b.explain(err)
	}
	for more := true; more && err == nil; {
		more, err = u.uploadPart(ctx, r)
	}
	if err == nil {
		_, err = u.core.CompleteMultipartUpload(ctx, b.name, u.key, u.id, u.parts, minio.PutObjectOptions{})
	}
	if err == nil {
		return b.verifyEncryption(ctx, name)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), abortTimeout)
	defer cancel()
	_ = u.core.AbortMultipartUpload(ctx, b.name, u.key, u.id) // the first error matters
	return b.explain(err)
}

// multipartUpload is the upload of one backup.
type multipartUpload struct {
	dest    bucketDestination
	core    minio.Core
	key, id string
	parts   []minio.CompletePart
	memory  []byte // holds a part of the first size
}

// uploadPart uploads the next part of r, and reports whether r may have more. The part is buffered, so that the
// request can be retried: in memory, or in a temporary file once the parts have grown.
func (u *multipartUpload) uploadPart(ctx context.Context, r io.Reader) (more bool, err error) {
	number := len(u.parts) + 1
	limit := u.dest.partSize(number)
	var buffer connect.Spool
	if number == 1 {
		u.memory = make([]byte, limit)
	}
	if limit <= int64(len(u.memory)) {
		buffer = memorySpool(u.memory)
	} else if buffer, err = u.dest.spool(); err != nil {
		return false, explainSpoolError(err)
	}
	defer buffer.Close()
	size, err := io.Copy(io.NewOffsetWriter(buffer, 0), io.LimitReader(r, limit))
	switch {
	case err != nil: // if reading failed, the caller reports its own error
		return false, explainSpoolError(err)
	case size == 0 && number > 1:
		return false, nil
	case number > maxParts:
		return false, doc.NewCause("backup_too_large", "the backup is too large for a bucket", "back up to a folder")
	}
	part, err := u.dest.c.PutPart(ctx, u.dest.name, u.key, u.id, number, io.NewSectionReader(buffer, 0, size))
	u.parts = append(u.parts, part)
	return size == limit, err
}

func explainSpoolError(err error) error {
	return doc.NewCause("backup_not_buffered", "a part of the backup cannot be buffered (%[1]s)",
		"keep 4 GB free in the data folder", err.Error())
}

// memorySpool is a connect.Spool of a fixed size.
type memorySpool []byte

func (m memorySpool) ReadAt(p []byte, at int64) (int, error)  { return bytes.NewReader(m).ReadAt(p, at) }
func (m memorySpool) WriteAt(p []byte, at int64) (int, error) { return copy(m[at:], p), nil }
func (memorySpool) Close() error                              { return nil }
