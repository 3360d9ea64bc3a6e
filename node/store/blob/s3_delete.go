package blob

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// Delete implements Store. In a bucket that has versions, where a plain deletion would only hide the object, it deletes
// every version. If a version remains, the error wraps ErrRetained, and the object is not hidden, so that a later
// listing still finds it.
func (s *S3) Delete(ctx context.Context, key string) error {
	if err := CheckKey(key); err != nil {
		return err
	}
	var versioned bool
	if !IsBookkeeping(key) { // has no content, so it is hidden first
		var err error
		if versioned, err = s.hasVersions(ctx, key); err != nil {
			return err
		}
	}
	if !versioned || s3err.IsGoogle(s.cfg.Endpoint) { // at Google, a plain deletion is all that Recto can do
		var flagged bool
		err := s.c.RemoveObject(s3err.WithVersionedFlag(ctx, &flagged), s.bucket, s.cfg.Prefix+key, minio.RemoveObjectOptions{})
		if err = s.codes.Needing(permDelete).TranslateError(key, err); err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
		if !versioned && !flagged {
			return nil
		}
	}
	err := s.deleteVersions(ctx, key)
	if errors.Is(err, ErrRetained) && strings.HasPrefix(key, PendingErasures) {
		return nil
	}
	return err
}

// Check verifies that objects can currently be written, read and deleted. If the bucket uses object lock, the
// probe object cannot be deleted and is reused by later checks.
func (s *S3) Check(ctx context.Context) error {
	if key, ok := s.locked.Load().(string); ok {
		return s.PutBytes(ctx, key, []byte(probe), func() {})
	}
	key := newProbe()
	err := tryStore(ctx, s, key)
	if errors.Is(err, errLocked) {
		s.locked.Store(key)
		return nil
	}
	return err
}

// explainHeadError returns a more specific error for a rejected HEAD request, whose response has no body, by
// making a list request. Other errors are returned unchanged.
func (s *S3) explainHeadError(ctx context.Context, err error) error {
	if s3err.LacksDetail(err) {
		if cause := s.probeBucket(ctx); cause != nil {
			return cause
		}
	}
	return err
}

// bucketExistsTTL is how long a bucket is assumed to exist after it was last seen.
const bucketExistsTTL = 10 * time.Second

// explainNotFound distinguishes a missing object from a missing bucket, for which HEAD returns the same 404. It
// returns the NoSuchBucket error if the bucket is missing, and otherwise err.
func (s *S3) explainNotFound(ctx context.Context, err error) error {
	if minio.ToErrorResponse(err).StatusCode != http.StatusNotFound || time.Since(time.Unix(0, s.seen.Load())) < bucketExistsTTL {
		return err
	}
	if cause := s.probeBucket(ctx); minio.ToErrorResponse(cause).Code == minio.NoSuchBucket {
		return cause
	}
	s.seen.Store(time.Now().UnixNano())
	return err
}

// probeBucket tests access to the bucket by listing at most one object, and returns any error. Unlike the error of
// a HEAD request, the error of a listing includes the cause.
func (s *S3) probeBucket(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for o := range s.c.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: s.cfg.Prefix, MaxKeys: 1}) {
		return o.Err
	}
	return nil
}
