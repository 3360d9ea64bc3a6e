package filing

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"mime"
	"net/url"
	"path"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3dest"
)

// bucket is a store in an S3 bucket.
type bucket struct{ s3dest.Bucket }

func explainBucketError(err error) error {
	if errors.Is(err, fs.ErrExist) || errors.Is(err, fs.ErrNotExist) {
		return doc.NewCause("bucket_changed", "another program has changed the same object", "")
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		if u, parseErr := url.Parse(failed.URL); parseErr == nil {
			err = &url.Error{Op: failed.Op, URL: u.Scheme + "://" + u.Host, Err: failed.Err}
		}
	}
	return s3dest.Explain(err)
}

// asFileError converts the S3 errors that the interface store defines.
func asFileError(err error) error {
	switch minio.ToErrorResponse(err).Code {
	case minio.NoSuchKey:
		return fs.ErrNotExist
	case minio.PreconditionFailed:
		return fs.ErrExist
	}
	return err
}

func (b bucket) get(ctx context.Context, name string) (io.ReadCloser, int64, error) {
	body, info, _, err := minio.Core{Client: b.Client}.GetObject(ctx, b.Name, b.Prefix+name, minio.GetObjectOptions{})
	return body, info.Size, asFileError(err)
}

func (b bucket) open(ctx context.Context, name string) (io.ReadCloser, error) {
	body, _, err := b.get(ctx, name)
	return body, err
}

func (b bucket) exists(ctx context.Context, name string) (bool, error) {
	_, err := b.Client.StatObject(ctx, b.Name, b.Prefix+name, minio.StatObjectOptions{})
	if errors.Is(asFileError(err), fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// write uploads in one part, because the parts of an interrupted upload would outlive an erasure.
func (b bucket) write(ctx context.Context, name string, content *io.SectionReader) error {
	_, err := b.Client.PutObject(ctx, b.Name, b.Prefix+name, content, content.Size(), minio.PutObjectOptions{DisableMultipart: true})
	return err
}

func (b bucket) move(ctx context.Context, from, to string) error {
	if isTaken, err := b.exists(ctx, to); isTaken || err != nil { // some servers ignore the condition below
		return cmp.Or(err, fs.ErrExist)
	}
	body, size, err := b.get(ctx, from)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()
	options := minio.PutObjectOptions{DisableMultipart: true, ContentType: mime.TypeByExtension(path.Ext(to))}
	options.SetMatchETagExcept("*")
	if _, err := b.Client.PutObject(ctx, b.Name, b.Prefix+to, body, size, options); err != nil {
		return asFileError(err)
	}
	return b.remove(ctx, from)
}

func (b bucket) remove(ctx context.Context, name string) error {
	err := b.Client.RemoveObject(ctx, b.Name, b.Prefix+name, minio.RemoveObjectOptions{})
	if errors.Is(asFileError(err), fs.ErrNotExist) {
		return nil
	}
	return err
}

func (bucket) prune(string)           {}
func (bucket) removeTemporary() error { return nil }
func (bucket) Close() error           { return nil }
