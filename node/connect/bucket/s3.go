package bucket

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/tags"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/s3client"
	"github.com/recto-edge/recto/node/store/blob/s3err"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// s3 is a Source backed by a bucket on an S3-compatible server. The server must support listing, reading and, for
// results, writing; all other features are optional.
type s3 struct {
	c       s3client.Client
	a       address
	setting doc.BucketSetting
}

const (
	maxAttempts  = s3client.MaxAttempts
	pageSize     = 1000
	maxTags      = 10      // limit per object
	maxCopyBytes = 5 << 30 // limit of a single copy request
)

// newS3 returns a Source for the S3 bucket at a, using the credentials, region and certificate authority in s.
func newS3(a address, s doc.BucketSetting) (*s3, error) {
	client, err := outbound.BucketClient(s.CA)
	if err != nil {
		return nil, err
	}
	c, err := s3client.New(s3client.Options{
		Endpoint: a.host, Region: s.Region, AccessKey: s.Key, Secret: s.Secret, PlainHTTP: a.scheme != "https", Transport: client.Transport,
	})
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "invalid bucket address: %w", err)
	}
	return &s3{c, a, s}, nil
}

// List lists the bucket's objects whose keys begin with prefix, and calls fn with each page of results. If after
// is not empty, the listing starts with the first key greater than it.
func (s *s3) List(ctx context.Context, prefix, after string, fn func([]Object) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the client's listing if fn fails
	page := make([]Object, 0, pageSize)
	for o := range s.c.ListObjectsIter(ctx, s.a.bucket, minio.ListObjectsOptions{Prefix: prefix, StartAfter: after, Recursive: true}) {
		if o.Err != nil {
			return s.translateError("list", o.Err)
		}
		page = append(page, Object{Key: o.Key, Mark: o.ETag, Size: o.Size})
		if len(page) < pageSize {
			continue
		}
		if err := fn(page); err != nil {
			return err
		}
		page = page[:0]
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return fn(page)
}

// Open starts downloading an object, provided that it is unchanged since it was listed, and returns its content
// and version ID.
func (s *s3) Open(ctx context.Context, o Object) (io.ReadCloser, string, error) {
	var opts minio.GetObjectOptions
	if o.Mark != "" {
		if err := opts.SetMatchETag(o.Mark); err != nil {
			return nil, "", fmt.Errorf("read object: %w", err)
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	body, info, _, err := s.c.Core().GetObject(ctx, s.a.bucket, o.Key, opts)
	if err != nil {
		cancel()
		return nil, "", s.translateError("read", err)
	}
	return withStallTimeout(body, cancel), info.VersionID, nil
}

// Write stores body as a JSON object under key.
func (s *s3) Write(ctx context.Context, key, contentType string, body *io.SectionReader) error {
	opts := minio.PutObjectOptions{ContentType: contentType, ServerSideEncryption: blob.KMSEncryption(s.setting.KMSKey)}
	_, err := s.c.PutObject(ctx, s.a.bucket, key, body, body.Size(), opts)
	return s.translateError("write", err)
}

// Tag merges updates into the tags of the given version of an object; an empty value removes that tag.
func (s *s3) Tag(ctx context.Context, o Object, version string, updates map[string]string) error {
	current, err := s.c.GetObjectTagging(ctx, s.a.bucket, o.Key, minio.GetObjectTaggingOptions{VersionID: version})
	before := map[string]string{}
	if err == nil {
		before = current.ToMap()
	} else if minio.ToErrorResponse(err).Code != "NoSuchTagSet" {
		return s.translateError("tag", err)
	}
	all, err := mergeTags(before, updates)
	if err != nil || maps.Equal(before, all) {
		return err
	}
	set, err := tags.NewTags(all, true)
	if err != nil {
		return fmt.Errorf("tag object: %w", err)
	}
	return s.translateError("tag", s.c.PutObjectTagging(ctx, s.a.bucket, o.Key, set, minio.PutObjectTaggingOptions{VersionID: version}))
}

// mergeTags returns the existing tags with updates applied. An empty value in updates removes that tag. It fails
// if the result exceeds maxTags.
func mergeTags(existing, updates map[string]string) (map[string]string, error) {
	all := maps.Clone(existing)
	maps.Copy(all, updates)
	for k := range updates {
		if all[k] == "" {
			delete(all, k)
		}
	}
	if len(all) > maxTags {
		return nil, doc.Errorf(doc.Conflict, "the object already has %d tags, and the limit is %d", len(existing), maxTags)
	}
	return all, nil
}

// Copy copies the given version of the object o within the bucket. to is the key of the copy. The tags and content
// type are copied too, unless the object is so large that it must be copied in parts.
func (s *s3) Copy(ctx context.Context, o Object, version, to string) error {
	info, err := s.c.StatObject(ctx, s.a.bucket, o.Key, minio.StatObjectOptions{VersionID: version})
	if err != nil {
		return s.translateError("copy", err)
	}
	dest := minio.CopyDestOptions{Bucket: s.a.bucket, Object: to, Encryption: blob.KMSEncryption(s.setting.KMSKey)}
	src := minio.CopySrcOptions{Bucket: s.a.bucket, Object: o.Key, VersionID: version, MatchETag: o.Mark}
	if info.Size > maxCopyBytes {
		_, err = s.c.ComposeObject(ctx, dest, src)
		return s.translateError("copy", err)
	}
	_, err = s.c.CopyObject(ctx, dest, src)
	if code := minio.ToErrorResponse(err).Code; code == minio.AccessDenied || code == minio.NotImplemented {
		dest.ReplaceTags = true // the key may be allowed to copy objects but not to read tags
		_, err = s.c.CopyObject(ctx, dest, src)
	}
	return s.translateError("copy", err)
}

// Remove deletes the object o, unless it has changed since it was listed. In a versioned bucket this only adds a
// delete marker and keeps the old versions, so it also works under S3 Object Lock.
func (s *s3) Remove(ctx context.Context, o Object) error {
	if o.Mark != "" {
		info, err := s.c.StatObject(ctx, s.a.bucket, o.Key, minio.StatObjectOptions{})
		if err != nil {
			return s.translateError("remove", err)
		}
		if info.ETag != o.Mark {
			return errGone
		}
	}
	return s.translateError("remove", s.c.RemoveObject(ctx, s.a.bucket, o.Key, minio.RemoveObjectOptions{}))
}

// translateError converts a server or network error into a sentinel error or a message for the administrator. op
// names the failed operation, such as "list". The result never contains the secret.
func (s *s3) translateError(op string, err error) error {
	var coded *doc.Error
	if err == nil || errors.As(err, &coded) || errors.Is(err, context.Canceled) {
		return err
	}
	unavailable := func(format string, args ...any) error {
		return &doc.Error{Code: doc.Unavailable, Message: fmt.Sprintf(format, args...), Err: err}
	}
	resp := minio.ErrorResponse{}
	if !errors.As(err, &resp) || resp.StatusCode == 0 {
		return unreachableError(s.a, err)
	}
	if cause := s3err.KMSCause(err); cause != nil && op != "read" && s.setting.KMSKey != "" { // all writes need this key
		return unavailable("%s", cause.Error())
	}
	if isPermanentStatus(resp.StatusCode) {
		err = fmt.Errorf("%w: %w", errRefused, err)
	}
	switch resp.Code {
	case minio.NoSuchKey, minio.NoSuchVersion, minio.PreconditionFailed:
		return errGone
	case "InvalidObjectState":
		return unavailable("the object is archived (storage class Glacier or similar): restore it at %s, and Recto will import it", s.a.host)
	case minio.NoSuchBucket:
		return unavailable("there is no bucket %q at %s: create it, or correct the address", s.a.bucket, s.a.host)
	case minio.InvalidAccessKeyID:
		return unavailable("%s does not recognise the access key %q", s.a.host, s.setting.Key)
	case minio.SignatureDoesNotMatch:
		return unavailable("%s does not accept the secret of key %q: configure the bucket again", s.a.host, s.setting.Key)
	case minio.AccessDenied, minio.AllAccessDisabled:
		err = fmt.Errorf("%w: %w", errDenied, err)
		return unavailable("%s does not allow key %q to %s objects in bucket %q: grant that permission", s.a.host, s.setting.Key, op, s.a.bucket)
	case minio.RequestTimeTooSkewed:
		return unavailable("the clocks of this node and of %s differ too much: synchronise them", s.a.host)
	case minio.NotImplemented, minio.MethodNotAllowed, "UnsupportedOperation":
		return fmt.Errorf("%w: %w", errUnsupported, err)
	}
	switch {
	case resp.StatusCode == http.StatusBadGateway: // from a proxy in front of the server
		return unreachableError(s.a, err)
	case resp.StatusCode == http.StatusPreconditionFailed:
		return errGone
	case resp.StatusCode == http.StatusNotImplemented, resp.StatusCode == http.StatusMethodNotAllowed:
		return fmt.Errorf("%w: %w", errUnsupported, err)
	case resp.StatusCode == http.StatusForbidden:
		return unavailable("%s rejects key %q: check its permissions on bucket %q", s.a.host, s.setting.Key, s.a.bucket)
	}
	return unavailable("%s cannot %s an object right now (%s)", s.a.host, op, strings.TrimSpace(resp.Code+" "+resp.Message))
}

// isPermanentStatus reports whether an HTTP status is an error that retrying will not fix.
func isPermanentStatus(status int) bool {
	return status/100 == 4 && status != http.StatusRequestTimeout && status != http.StatusTooManyRequests || status == http.StatusNotImplemented
}

// unreachableError returns the error for a server that does not respond properly or whose certificate is not
// trusted.
func unreachableError(a address, err error) error {
	if cause, ok := errors.AsType[*doc.Cause](err); ok { // from the outbound policy
		return &doc.Error{Code: doc.Unavailable, Err: cause, Message: cause.Error()}
	}
	var unknown x509.UnknownAuthorityError
	var host x509.HostnameError
	var invalid x509.CertificateInvalidError
	message := fmt.Sprintf("%s is unreachable: check that it is running, that the address is correct, and that it supports %s", a.host, a.scheme)
	if errors.As(err, &unknown) || errors.As(err, &host) || errors.As(err, &invalid) {
		message = a.host + " presents an untrusted certificate: add the certificate of its authority (--trust)"
	}
	return &doc.Error{Code: doc.Unavailable, Message: message, Err: err}
}
