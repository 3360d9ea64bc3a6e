package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Object is an entry of a bucket listing.
type Object struct {
	Key  string // full key, including the prefix
	Mark string // ETag; changes with the content
	Size int64
}

// Source is an object store from which documents are imported.
type Source interface {
	// List calls fn with pages, in key order, of the latest version of each object whose key has the prefix and
	// sorts after the key after. It returns errUnsupported if the server cannot start in the middle.
	List(ctx context.Context, prefix, after string, fn func([]Object) error) error
	// Open returns the content of o as it was listed, and its version if the bucket is versioned. It returns
	// errGone if the object was deleted or replaced.
	Open(ctx context.Context, o Object) (body io.ReadCloser, version string, err error)
	// Write creates or replaces an object.
	Write(ctx context.Context, key, contentType string, body *io.SectionReader) error
	// Tag adds tags to an object's existing tags. An empty value removes that tag.
	Tag(ctx context.Context, o Object, version string, tags map[string]string) error
	// Copy copies an object within the bucket.
	Copy(ctx context.Context, o Object, version, to string) error
	// Remove deletes the current object under o's key if it is still o. Older versions are kept.
	Remove(ctx context.Context, o Object) error
	// ListVersioned returns, for each version below prefix that Remove would leave behind, the key of its object.
	ListVersioned(ctx context.Context, prefix string) ([]string, error)
	// Listen calls fn with the key of each new object until ctx ends or the server closes the stream. It returns
	// errUnsupported if the server does not stream notifications.
	Listen(ctx context.Context, fn func(key string)) error
	// ProbeCapabilities tests which features the server and the key support.
	ProbeCapabilities(ctx context.Context, s doc.BucketSetting) []doc.BucketCapability
}

var (
	errGone        = errors.New("the object no longer exists, or was replaced")
	errUnsupported = errors.New("the server does not support this operation")
	// errRefused marks an error response that retrying will not change.
	errRefused = errors.New("the server rejected the request")
	errDenied  = fmt.Errorf("the key lacks permission: %w", errRefused)
)

const (
	kindS3    = "s3"
	kindAzure = "azure"
)

// address is the parsed URL of a bucket.
type address struct {
	// kind is the type of object store: S3 or Azure.
	kind           string
	scheme, host   string
	account        string // Azure storage account
	bucket, prefix string
}

// billsPerRequest reports whether the host is a public cloud that charges for each listing.
func (a address) billsPerRequest() bool {
	host, _, _ := strings.Cut(a.host, ":")
	return strings.Contains(host, ".amazonaws.com") || strings.HasSuffix(host, ".googleapis.com") || strings.HasSuffix(host, ".windows.net")
}

// parseAddress parses and validates the bucket URL in s.
func parseAddress(s doc.BucketSetting) (address, error) {
	invalid := func(reason string) (address, error) {
		return address{}, doc.Errorf(doc.Invalid, "%s: use a bucket address like https://minio.example:9000/inbox/scans/", reason)
	}
	u, err := url.Parse(s.URL)
	switch {
	case err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https":
		return invalid("invalid bucket address")
	case u.User != nil:
		return invalid("the address must not contain a key")
	case u.RawQuery != "" || u.Fragment != "":
		return invalid("the address must end with the prefix (write ? and # as %3F and %23)")
	}
	a := address{kind: s.Kind, scheme: u.Scheme, host: u.Host}
	if a.kind == "" {
		a.kind = kindS3
		if strings.Contains(u.Hostname(), ".blob.") {
			a.kind = kindAzure
		}
	}
	path := strings.TrimPrefix(u.Path, "/")
	if a.kind == kindAzure {
		a.account = s.Key
		if name, _, ok := strings.Cut(u.Hostname(), ".blob."); ok {
			a.account = name
		} else { // Azurite and private clouds: the path starts with the account
			a.account, path, _ = strings.Cut(path, "/")
		}
	}
	a.bucket, a.prefix, _ = strings.Cut(path, "/")
	switch {
	case a.kind != kindS3 && a.kind != kindAzure:
		return address{}, doc.Errorf(doc.Invalid, "kind %q: use s3 or azure, or omit it", a.kind)
	case a.bucket == "":
		return invalid("the address contains no bucket name")
	}
	return a, nil
}

// bucketURL returns the URL of the bucket without the prefix. It identifies the bucket, so that two settings for
// the same bucket import each object only once.
func (a address) bucketURL() string {
	u := url.URL{Scheme: a.scheme, Host: a.host, Path: "/" + a.bucket}
	if a.kind == kindAzure && !strings.Contains(a.host, ".blob.") {
		u.Path = "/" + a.account + "/" + a.bucket
	}
	return u.String()
}

// newSource returns the Source and parsed address for a setting, without contacting the server.
func newSource(s doc.BucketSetting) (Source, address, error) {
	a, err := parseAddress(s)
	if err != nil {
		return nil, a, err
	}
	if a.kind == kindAzure {
		src, err := newAzure(a, s)
		return src, a, err
	}
	src, err := newS3(a, s)
	return src, a, err
}

// stallTimeoutReader cancels a download that makes no progress, so that a hanging server does not block other
// objects.
type stallTimeoutReader struct {
	io.ReadCloser
	end   context.CancelFunc
	timer *time.Timer
}

const stallTimeout = time.Minute

// withStallTimeout wraps a download's body so that cancel is called on Close or if no read completes for
// stallTimeout.
func withStallTimeout(body io.ReadCloser, cancel context.CancelFunc) io.ReadCloser {
	return &stallTimeoutReader{body, cancel, time.AfterFunc(stallTimeout, cancel)}
}

// Read implements io.Reader.
func (s *stallTimeoutReader) Read(b []byte) (int, error) {
	n, err := s.ReadCloser.Read(b)
	s.timer.Reset(stallTimeout)
	return n, err
}

// Close implements io.Closer.
func (s *stallTimeoutReader) Close() error {
	s.timer.Stop()
	defer s.end()
	return s.ReadCloser.Close()
}
