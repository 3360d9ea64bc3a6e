package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// S3Config says where a bucket is and who asks for it.
type S3Config struct {
	Endpoint  string // host or host:port, without a scheme
	Bucket    string
	Prefix    string // put before every key; empty or ending in a slash
	Region    string // empty: asked from the server
	AccessKey string // key id
	SecretKey string
	PlainHTTP bool   // no TLS
	CAFile    string // PEM certificates to trust besides the system's; empty: none
	PathStyle bool   // bucket in the path, not in the host name: MinIO and most others; by default guessed from the endpoint
	Create    bool   // make the bucket when it is missing
	Spool     string // folder of this machine for bytes on their way
}

// S3 is a Store in a bucket of S3 or a server that speaks its protocol.
type S3 struct {
	c      *minio.Client
	cfg    S3Config
	codes  s3err.Server
	bucket string
	seen   atomic.Int64 // when the bucket was last found to be there, in nanoseconds
	locked atomic.Value // key of the object that a bucket which locks objects is tried with
}

const (
	s3Retries  = 3
	s3PartSize = 16 << 20
)

// NewS3 makes the store without asking the server anything; Check does that.
func NewS3(cfg S3Config) (*S3, error) {
	if cfg.Endpoint == "" || cfg.Bucket == "" || strings.Contains(cfg.Endpoint, "/") {
		return nil, doc.Errorf(doc.Invalid, "blob store s3: endpoint must be host:port and bucket a name, not %q and %q", cfg.Endpoint, cfg.Bucket)
	}
	if cfg.Prefix != "" && !strings.HasSuffix(cfg.Prefix, "/") {
		cfg.Prefix += "/"
	}
	if err := CheckPrefix(cfg.Prefix); err != nil {
		return nil, fmt.Errorf("blob store s3: prefix: %w", err)
	}
	if err := durable.MkdirAll(cfg.Spool); err != nil {
		return nil, fmt.Errorf("blob store s3: make spool folder: %w", err)
	}
	transport, err := s3err.Transport(cfg.PlainHTTP, cfg.CAFile)
	if err != nil {
		return nil, fmt.Errorf("blob store s3: %w", err)
	}
	opts := &minio.Options{
		Creds:  credentials.NewStaticV4(cfg.AccessKey, cfg.SecretKey, ""),
		Secure: !cfg.PlainHTTP, Region: cfg.Region, Transport: transport, MaxRetries: s3Retries,
	}
	if cfg.PathStyle {
		opts.BucketLookup = minio.BucketLookupPath
	}
	c, err := minio.New(cfg.Endpoint, opts)
	if err != nil {
		return nil, fmt.Errorf("blob store s3: %w", err)
	}
	return &S3{c: c, cfg: cfg, bucket: cfg.Bucket, codes: s3err.Server{Endpoint: cfg.Endpoint, Bucket: cfg.Bucket, Region: cfg.Region, KeyID: cfg.AccessKey}}, nil
}

// Spool is the folder of this machine for bytes on their way.
func (s *S3) Spool() string { return s.cfg.Spool }

// Gone is the error of a server that does not answer.
func (s *S3) Gone(err error) error { return s.codes.Unreachable(err) }

// Prepare looks for the bucket and makes it when it is missing and Create is set.
func (s *S3) Prepare(ctx context.Context) error {
	ok, err := s.c.BucketExists(ctx, s.bucket)
	if err == nil && !ok {
		if !s.cfg.Create {
			return s.codes.NoBucket(nil)
		}
		err = s.c.MakeBucket(ctx, s.bucket, minio.MakeBucketOptions{Region: s.cfg.Region})
		if code := minio.ToErrorResponse(err).Code; code == minio.BucketAlreadyOwnedByYou {
			err = nil // another member was first
		}
	}
	if err != nil {
		return fmt.Errorf("prepare bucket: %w", s.codes.Of("", s.explainHeadError(ctx, err)))
	}
	return nil
}

// Ingest implements Store.
func (s *S3) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	return IngestInto(ctx, s, r, limit)
}

// writing gives the options of a write, which calls moved whenever bytes went. The server
// compares what arrived with its sum, and a bucket that locks objects asks for one.
func writing(moved func()) minio.PutObjectOptions {
	return minio.PutObjectOptions{
		ContentType: "application/octet-stream", SendContentMd5: true,
		Progress: readerFunc(func(b []byte) (int, error) { moved(); return len(b), nil }),
	}
}

// Keep keeps an original whose hash is known. It calls moved whenever bytes went.
func (s *S3) Keep(ctx context.Context, sum [sha256.Size]byte, body io.ReaderAt, size int64, moved func()) (existed bool, err error) {
	key := OriginalKey(sum)
	info, err := s.Stat(ctx, key)
	if err == nil && info.Size == size {
		return true, nil
	}
	if err != nil && doc.CodeOf(err) != doc.NotFound {
		return false, err
	}
	opts := writing(moved)
	opts.PartSize = s3PartSize
	up, err := s.c.PutObject(ctx, s.bucket, s.cfg.Prefix+key, io.NewSectionReader(body, 0, size), size, opts)
	if err != nil {
		return false, s.codes.Of(key, err)
	}
	if err := CheckStoredSize(up.Size, size); err != nil {
		return false, err
	}
	return false, nil
}

// Put implements Store.
func (s *S3) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	return PutInto(ctx, s, key, r, size)
}

// PutBytes is Put of bytes that fit their key. It calls moved whenever bytes went.
func (s *S3) PutBytes(ctx context.Context, key string, body []byte, moved func()) error {
	if _, named := DigestOf(key); !named { // not all servers keep an object from being replaced
		if there, err := MatchesExisting(ctx, s, key, body); there || doc.CodeOf(err) == doc.Conflict {
			return err
		}
	}
	err := s.write(ctx, key, body, moved, true)
	for try := 0; s3err.IsWriteConflict(err) && try < s3Retries; try++ {
		err = s.write(ctx, key, body, moved, true)
	}
	if s3err.IsNotImplemented(err) {
		err = s.write(ctx, key, body, moved, false)
	}
	if minio.ToErrorResponse(err).Code == minio.PreconditionFailed {
		_, err = MatchesExisting(ctx, s, key, body)
		if errors.Is(err, ErrDamaged) { // and these bytes are those of the key
			err = s.write(ctx, key, body, moved, false)
		}
	}
	if err != nil {
		return fmt.Errorf("put %s: %w", key, s.codes.Of(key, err))
	}
	return nil
}

// write writes an object, once only if there is none.
func (s *S3) write(ctx context.Context, key string, body []byte, moved func(), once bool) error {
	opts := writing(moved)
	if once {
		opts.SetMatchETagExcept("*")
	}
	_, err := s.c.PutObject(ctx, s.bucket, s.cfg.Prefix+key, bytes.NewReader(body), int64(len(body)), opts)
	return err
}

// Open implements Store: the object is brought here whole, since what reads it
// jumps about in it.
func (s *S3) Open(ctx context.Context, key string) (File, error) {
	return s.Fetch(ctx, key, func() {})
}

// Fetch is Open that calls moved whenever bytes came.
func (s *S3) Fetch(ctx context.Context, key string, moved func()) (File, error) {
	if err := CheckKey(key); err != nil {
		return nil, err
	}
	obj, err := s.c.GetObject(ctx, s.bucket, s.cfg.Prefix+key, minio.GetObjectOptions{})
	if err != nil {
		return nil, s.codes.Of(key, err)
	}
	defer obj.Close()
	return DownloadToSpool(s.cfg.Spool, key, obj, moved, func(err error) error { return s.codes.Of(key, err) })
}

// Stat implements Store.
func (s *S3) Stat(ctx context.Context, key string) (Info, error) {
	if err := CheckKey(key); err != nil {
		return Info{}, err
	}
	info, err := s.c.StatObject(ctx, s.bucket, s.cfg.Prefix+key, minio.StatObjectOptions{})
	if err != nil {
		return Info{}, s.codes.Of(key, s.explainNotFound(ctx, s.explainHeadError(ctx, err)))
	}
	return Info{Key: key, Size: info.Size, Modified: info.LastModified}, nil
}

// List implements Store.
func (s *S3) List(ctx context.Context, prefix, after string, fn func(Info) error) error {
	if err := CheckPrefix(prefix); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the client's listing when fn does
	opts := minio.ListObjectsOptions{Prefix: s.cfg.Prefix + prefix, Recursive: true}
	if after != "" {
		opts.StartAfter = s.cfg.Prefix + after
	}
	for o := range s.c.ListObjectsIter(ctx, s.bucket, opts) {
		if o.Err != nil {
			return fmt.Errorf("list objects: %w", s.codes.Of("", o.Err))
		}
		key := strings.TrimPrefix(o.Key, s.cfg.Prefix)
		if CheckKey(key) != nil {
			continue // not ours
		}
		err := fn(Info{Key: key, Size: o.Size, Modified: o.LastModified})
		if errors.Is(err, Stop) {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}
