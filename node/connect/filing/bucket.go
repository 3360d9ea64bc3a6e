package filing

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"mime"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3dest"
	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// bucket is a store in an S3 bucket, and its own workArea.
type bucket struct{ s3dest.Bucket }

var (
	errPermissions = doc.NewCause("bucket_refuses", "the access key lacks a permission",
		"allow it s3:ListBucket, s3:GetObject, s3:PutObject and s3:DeleteObject")
	errVersionPermissions = doc.NewCause("versions_kept", "the bucket keeps versions of erased files",
		"allow the access key s3:ListBucketVersions, s3:GetObjectVersion, s3:DeleteObjectVersion and s3:GetObjectRetention")
)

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
	if s3err.IsWriteConflict(err) {
		return fs.ErrExist
	}
	switch minio.ToErrorResponse(err).Code {
	case minio.NoSuchKey, minio.NoSuchVersion:
		return fs.ErrNotExist
	case minio.PreconditionFailed:
		return fs.ErrExist
	}
	return err
}

func (b bucket) open(ctx context.Context, name string) (io.ReadCloser, error) {
	body, _, _, err := b.Client.Core().GetObject(ctx, b.Name, b.Prefix+name, minio.GetObjectOptions{})
	return body, asFileError(err)
}

func (b bucket) exists(ctx context.Context, name string) (bool, error) {
	_, err := b.Client.StatObject(ctx, b.Name, b.Prefix+name, minio.StatObjectOptions{})
	return err == nil, ignore(asFileError(err), fs.ErrNotExist)
}

func (b bucket) list(ctx context.Context, dir string) ([]string, error) {
	return b.listNames(ctx, dir, false)
}

func (b bucket) listVersioned(ctx context.Context, dir string) ([]string, error) {
	names, err := b.listNames(ctx, dir, true)
	if s3err.IsRefusal(err) {
		return nil, errors.ErrUnsupported
	}
	return names, err
}

func (b bucket) listNames(ctx context.Context, dir string, withVersions bool) (names []string, err error) {
	prefix := b.Prefix + strings.TrimPrefix(dir+"/", "./")
	for o := range b.Client.ListObjectsIter(ctx, b.Name, minio.ListObjectsOptions{Prefix: prefix, WithVersions: withVersions}) {
		if o.Err != nil {
			return nil, o.Err
		}
		if name := strings.Trim(strings.TrimPrefix(o.Key, prefix), "/"); name != "" {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), ctx.Err() // the listing ends silently when ctx does
}

func (b bucket) create(ctx context.Context, name string, content []byte) error {
	return b.publish(ctx, upload{file{Name: name}, contentOf(content)})
}

// publish uploads in one part, because the parts of an interrupted upload would outlive an erasure.
func (b bucket) publish(ctx context.Context, u upload) error {
	if isTaken, err := b.exists(ctx, u.Name); isTaken || err != nil { // some servers ignore the condition below
		return cmp.Or(err, fs.ErrExist)
	}
	options := minio.PutObjectOptions{DisableMultipart: true, ContentType: mime.TypeByExtension(path.Ext(u.Name))}
	options.SetMatchETagExcept("*")
	_, err := b.Client.PutObject(ctx, b.Name, b.Prefix+u.Name, rewind(u.content), u.content.Size(), options)
	return asFileError(err)
}

func (b bucket) isPending(ctx context.Context, f file) (bool, error) {
	isThere, err := holds(ctx, b, f)
	return !isThere, err
}

func (b bucket) recall(ctx context.Context, f file) (removal, error) { return b.remove(ctx, f) }

func (b bucket) test(ctx context.Context) error {
	u := newUpload(ledgerFolder+"/"+probePrefix+rand.Text(), []byte("test"))
	var hidden, outcome removal
	err := inOrder(
		func() error { return b.publish(ctx, u) },
		func() error { _, err := b.list(ctx, ledgerFolder); return err },
		func() (err error) { hidden, err = b.hide(ctx, u.file); return err }, // as a receiver does
		func() (err error) {
			if hidden.kept != nil {
				_, err = b.listVersioned(ctx, ledgerFolder)
			}
			return err
		},
		func() (err error) { outcome, err = b.remove(ctx, u.file); return err },
	)
	switch {
	case s3err.IsDenied(err):
		return errPermissions
	case errors.Is(err, errors.ErrUnsupported), err == nil && outcome.kept != nil && outcome.kept.Until.IsZero():
		return errVersionPermissions
	}
	return err
}

func (b bucket) work(doc.ID, uint64) workArea                         { return b }
func (bucket) respell(_ context.Context, name string) (string, error) { return name, nil }
func (bucket) isExact() bool                                          { return false }
func (bucket) prepare() error                                         { return nil }
func (bucket) stage(context.Context, upload) error                    { return nil }
func (bucket) tidy() error                                            { return nil }
func (bucket) prune(string)                                           {}
func (bucket) removeTemporary() error                                 { return nil }
func (bucket) Close() error                                           { return nil }
