package blob

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// errLocked is wrapped in the error for an object that the bucket's object lock still protects from deletion.
var errLocked = errors.New("blob: locked by the bucket")

// Delete implements Store. In a versioned bucket, where a plain delete would only hide the object, it deletes
// every version.
func (s *S3) Delete(ctx context.Context, key string) error {
	if err := CheckKey(key); err != nil {
		return err
	}
	var versioned bool
	err := s.codes.TranslateError(key, s.c.RemoveObject(s3err.WithVersionedFlag(ctx, &versioned), s.bucket, s.cfg.Prefix+key, minio.RemoveObjectOptions{}))
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	}
	if err == nil && !versioned && !IsProbe(key) { // some servers do not flag a bucket whose versioning is suspended
		set, queryErr := s.c.GetBucketVersioning(ctx, s.bucket) // without permission for this call, rely on the response above
		versioned = queryErr == nil && set.Status != ""
	}
	if err != nil || !versioned {
		return err
	}
	return s.deleteVersions(ctx, key)
}

// deleteVersions deletes all versions of an object. It returns Conflict, wrapping errLocked, if a version is under
// an object lock.
func (s *S3) deleteVersions(ctx context.Context, key string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the client's listing
	name := s.cfg.Prefix + key
	for o := range s.c.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: name, Recursive: true, WithVersions: true}) {
		if o.Err != nil {
			return s.versionsRemainError(key, o.Err)
		}
		if o.Key != name {
			continue
		}
		err := s.c.RemoveObject(ctx, s.bucket, name, minio.RemoveObjectOptions{VersionID: o.VersionID})
		if err == nil || doc.CodeOf(s.codes.TranslateError(key, err)) == doc.NotFound {
			continue
		}
		if _, until, queryErr := s.c.GetObjectRetention(ctx, s.bucket, name, o.VersionID); queryErr == nil && until != nil && until.After(time.Now()) {
			return &doc.Error{Code: doc.Conflict, Err: errors.Join(errLocked, err),
				Message: "bucket " + s.bucket + " locks " + key + " until " + until.UTC().Format(time.DateTime) + " UTC: it will be removed then"}
		}
		return s.versionsRemainError(key, err)
	}
	return nil
}

// versionsRemainError translates a failure to list or delete the versions of an object. Unless the failure is
// transient, it returns a Forbidden error that explains that earlier versions remain readable and how to remove
// them.
func (s *S3) versionsRemainError(key string, err error) error {
	if s3err.IsGoogle(s.cfg.Endpoint) && minio.ToErrorResponse(err).StatusCode == http.StatusBadRequest { // Google has a different API for listing versions
		return &doc.Error{Code: doc.Forbidden, Err: err, Message: "bucket " + s.bucket + " keeps earlier versions of " + key +
			", which Recto cannot remove from Google Cloud Storage: run gcloud storage rm --all-versions gs://" + s.bucket + "/" + s.cfg.Prefix + key + ", and disable versioning"}
	}
	if errors.Is(err, context.Canceled) || doc.CodeOf(s.codes.TranslateError(key, err)) == doc.Unavailable && minio.ToErrorResponse(err).Code != minio.AccessDenied {
		return s.codes.TranslateError(key, err)
	}
	return &doc.Error{Code: doc.Forbidden, Err: err, Message: "bucket " + s.bucket + " keeps earlier versions of " + key +
		", and key id " + s.cfg.AccessKey + " may not remove them: allow it s3:ListBucketVersions and s3:DeleteObjectVersion"}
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
