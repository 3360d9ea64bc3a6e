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

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/blob/s3client"
	"github.com/recto-edge/recto/node/store/blob/s3err"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// S3Config holds the address of an S3 bucket and the credentials for it.
type S3Config struct {
	Endpoint  string // host or host:port, without a scheme
	Bucket    string
	Prefix    string // prepended to every key; empty or ending in a slash
	Region    string // empty: queried from the server
	AccessKey string // access key ID
	SecretKey string
	PlainHTTP bool   // no TLS
	CAFile    string // PEM certificates to trust besides the system's; empty: none
	PathStyle bool   // bucket in the path, not in the host name: MinIO and most others; by default guessed from the endpoint
	Create    bool   // create the bucket if it is missing
	Spool     string // local directory for temporary files
	KMSKey    string // key for server-side encryption; empty: the bucket's default
}

// S3 is a Store in a bucket on Amazon S3 or a compatible server.
type S3 struct {
	c   s3client.Client
	cfg S3Config
	// converts S3 errors to coded errors
	codes  s3err.Server
	bucket string
	seen   atomic.Int64 // when the bucket was last seen to exist, in Unix nanoseconds
	locked atomic.Value // key of the health check object that is reused if the bucket has object lock

	uploads *EncryptionObserver
}

const (
	s3Retries  = 3 // after a write conflict
	s3PartSize = 16 << 20
)

// NewS3 returns a store for the bucket in cfg. It does not contact the server; use Check to test the connection.
func NewS3(cfg S3Config) (*S3, error) {
	if cfg.Endpoint == "" || cfg.Bucket == "" || strings.Contains(cfg.Endpoint, "/") {
		return nil, doc.Errorf(doc.Invalid, "blob store s3: endpoint must be host:port and bucket a name, not %q and %q", outbound.MaskURL(cfg.Endpoint), cfg.Bucket)
	}
	if cfg.Prefix != "" && !strings.HasSuffix(cfg.Prefix, "/") {
		cfg.Prefix += "/"
	}
	if err := CheckPrefix(cfg.Prefix); err != nil {
		return nil, fmt.Errorf("blob store s3: prefix: %w", err)
	}
	if err := durable.MkdirAll(cfg.Spool); err != nil {
		return nil, fmt.Errorf("blob store s3: create spool folder: %w", err)
	}
	client, uploads, err := NewHTTPClient(cfg.CAFile)
	if err != nil {
		return nil, fmt.Errorf("blob store s3: %w", err)
	}
	c, err := s3client.New(s3client.Options{
		Endpoint: cfg.Endpoint, Region: cfg.Region, AccessKey: cfg.AccessKey, Secret: cfg.SecretKey,
		PlainHTTP: cfg.PlainHTTP, PathStyle: cfg.PathStyle, Transport: client.Transport,
	})
	if err != nil {
		return nil, fmt.Errorf("blob store s3: %w", err)
	}
	return &S3{c: c, cfg: cfg, uploads: uploads, bucket: cfg.Bucket, codes: s3err.Server{Endpoint: cfg.Endpoint, Bucket: cfg.Bucket, Region: cfg.Region, KeyID: cfg.AccessKey}}, nil
}

// Encryption implements Bucket.
func (s *S3) Encryption() health.EncryptionStatus { return s.uploads.Status() }

// SpoolDir returns the local directory for the temporary files of transfers.
func (s *S3) SpoolDir() string { return s.cfg.Spool }

// UnreachableError wraps err in the error that reports an unreachable S3 server.
func (s *S3) UnreachableError(err error) error { return s.codes.Unreachable(err) }

// Prepare checks that the bucket exists, and creates it if it is missing and S3Config.Create is set.
func (s *S3) Prepare(ctx context.Context) error {
	ok, err := s.c.BucketExists(ctx, s.bucket)
	if err == nil && !ok {
		if !s.cfg.Create {
			return s.codes.NoBucket(nil)
		}
		err = s.c.MakeBucket(ctx, s.bucket, minio.MakeBucketOptions{Region: s.cfg.Region})
		if code := minio.ToErrorResponse(err).Code; code == minio.BucketAlreadyOwnedByYou {
			err = nil // another node created it first
		}
	}
	if err != nil {
		return fmt.Errorf("prepare bucket: %w", s.codes.Needing(permList).TranslateError("", s.explainHeadError(ctx, err)))
	}
	return nil
}

// Ingest stores up to limit bytes from r as an original file, keyed by their SHA-256. It returns the hash, the
// size and whether the object already existed. It implements Store.
func (s *S3) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	return IngestInto(ctx, s, r, limit)
}

// putOptions returns the options for an S3 upload that calls progress whenever bytes are sent.
func (s *S3) putOptions(progress func()) minio.PutObjectOptions {
	return minio.PutObjectOptions{
		ContentType: "application/octet-stream", ServerSideEncryption: KMSEncryption(s.cfg.KMSKey),
		Progress: readerFunc(func(b []byte) (int, error) { progress(); return len(b), nil }),
	}
}

// PutOriginal uploads an original file whose SHA-256 is already known, and reports whether it already existed. It calls
// progress whenever bytes are sent.
func (s *S3) PutOriginal(ctx context.Context, sum [sha256.Size]byte, body io.ReaderAt, size int64, progress func()) (existed bool, err error) {
	key := OriginalKey(sum)
	info, err := s.Stat(ctx, key)
	if err == nil && info.Size == size {
		return true, nil
	}
	if err != nil && doc.CodeOf(err) != doc.NotFound {
		return false, err
	}
	opts := s.putOptions(progress)
	opts.PartSize = s3PartSize
	up, err := s.c.PutObject(ctx, s.bucket, s.cfg.Prefix+key, io.NewSectionReader(body, 0, size), size, opts)
	if err != nil {
		return false, s.codes.Needing(permPut).TranslateError(key, err)
	}
	if err := CheckStoredSize(up.Size, size); err != nil {
		return false, err
	}
	return false, nil
}

// Put stores size bytes from r under key, after checking them against any digest in the key. It implements Store.
func (s *S3) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	return PutInto(ctx, s, key, r, size)
}

// PutBytes stores body, which has already been checked against any digest in key. It returns Conflict if the key
// exists with different content, and calls progress whenever bytes are sent.
func (s *S3) PutBytes(ctx context.Context, key string, body []byte, progress func()) error {
	if _, hasDigest := DigestOf(key); !hasDigest { // not all servers support conditional writes
		if exists, err := MatchesExisting(ctx, s, key, body); exists || doc.CodeOf(err) == doc.Conflict {
			return err
		}
	}
	err := s.write(ctx, key, body, progress, true)
	for try := 0; s3err.IsWriteConflict(err) && try < s3Retries; try++ {
		err = s.write(ctx, key, body, progress, true)
	}
	if s3err.IsNotImplemented(err) {
		err = s.write(ctx, key, body, progress, false)
	}
	if minio.ToErrorResponse(err).Code == minio.PreconditionFailed {
		_, err = MatchesExisting(ctx, s, key, body)
		if errors.Is(err, ErrDamaged) { // body matches the key, so it repairs the object
			err = s.write(ctx, key, body, progress, false)
		}
	}
	if err != nil {
		return fmt.Errorf("put %s: %w", key, s.codes.Needing(permPut).TranslateError(key, err))
	}
	return nil
}

// write uploads body under key, calling progress whenever bytes are sent. If ifAbsent is set, the upload fails if
// the object already exists.
func (s *S3) write(ctx context.Context, key string, body []byte, progress func(), ifAbsent bool) error {
	opts := s.putOptions(progress)
	if ifAbsent {
		opts.SetMatchETagExcept("*")
	}
	_, err := s.c.PutObject(ctx, s.bucket, s.cfg.Prefix+key, bytes.NewReader(body), int64(len(body)), opts)
	return err
}

// Open downloads the whole object to a temporary file, because readers need random access. It implements Store.
func (s *S3) Open(ctx context.Context, key string) (File, error) {
	return s.Fetch(ctx, key, func() {})
}

// Fetch downloads the whole object to a temporary file, calling progress whenever bytes arrive.
func (s *S3) Fetch(ctx context.Context, key string, progress func()) (File, error) {
	if err := CheckKey(key); err != nil {
		return nil, err
	}
	obj, err := s.c.GetObject(ctx, s.bucket, s.cfg.Prefix+key, minio.GetObjectOptions{})
	if err != nil {
		return nil, s.codes.TranslateError(key, err)
	}
	defer obj.Close()
	return DownloadToSpool(s.cfg.Spool, key, obj, progress, func(err error) error { return s.codes.Needing(permGet).TranslateError(key, err) })
}

// Stat returns the size and modification time of the object at key, or NotFound. It implements Store.
func (s *S3) Stat(ctx context.Context, key string) (Info, error) {
	if err := CheckKey(key); err != nil {
		return Info{}, err
	}
	info, err := s.c.StatObject(ctx, s.bucket, s.cfg.Prefix+key, minio.StatObjectOptions{})
	if err != nil {
		return Info{}, s.codes.Needing(permGet+" and "+permList).TranslateError(key, s.explainNotFound(ctx, s.explainHeadError(ctx, err)))
	}
	return Info{Key: key, Size: info.Size, Modified: info.LastModified}, nil
}

// List calls fn, in key order, for each object whose key begins with prefix. Keys up to and including startAfter
// are skipped. It implements Store.
func (s *S3) List(ctx context.Context, prefix, startAfter string, fn func(Info) error) error {
	if err := CheckPrefix(prefix); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the client's listing when fn does
	opts := minio.ListObjectsOptions{Prefix: s.cfg.Prefix + prefix, Recursive: true}
	if startAfter != "" {
		opts.StartAfter = s.cfg.Prefix + startAfter
	}
	for o := range s.c.ListObjectsIter(ctx, s.bucket, opts) {
		if o.Err != nil {
			return fmt.Errorf("list objects: %w", s.codes.Needing(permList).TranslateError("", o.Err))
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
