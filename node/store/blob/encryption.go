package blob

import (
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/minio/minio-go/v7/pkg/encrypt"

	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// KMSEncryption returns the option that makes an S3 server encrypt an object with the given KMS key (SSE-KMS). It
// returns nil, which selects the bucket's default, if keyID is empty.
func KMSEncryption(keyID string) encrypt.ServerSide {
	if keyID == "" {
		return nil
	}
	option, _ := encrypt.NewSSEKMS(keyID, nil) // only an encryption context can be invalid
	return option
}

// EncryptionObserver is an HTTP transport that records how an S3 or Azure server has encrypted the latest upload. Unlike
// a query of the bucket's settings, that needs no permission, and reveals a server that ignores the KMS key.
type EncryptionObserver struct {
	next   http.RoundTripper
	latest atomic.Value // health.EncryptionStatus
}

// NewHTTPClient returns the HTTP client of a storage bucket, and the observer of its uploads. The client also trusts the
// certificates in caFile, unless that is empty.
func NewHTTPClient(caFile string) (*http.Client, *EncryptionObserver, error) {
	ca, err := outbound.ReadCAFile(caFile)
	if err != nil {
		return nil, nil, err
	}
	client, err := outbound.BucketClient(ca)
	if err != nil {
		return nil, nil, err
	}
	observer := &EncryptionObserver{next: client.Transport}
	client.Transport = observer
	return client, observer, nil
}

// RoundTrip implements http.RoundTripper.
func (o *EncryptionObserver) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := o.next.RoundTrip(r)
	isObject := r.Method == http.MethodPut && r.ContentLength > 0 && !r.URL.Query().Has("uploadId")
	if err == nil && isObject && response.StatusCode < http.StatusMultipleChoices && response.Header.Get("Etag") != "" {
		o.latest.Store(EncryptionOf(response.Header))
	}
	return response, err
}

// Status returns the encryption of the latest upload, or the zero value if there was none.
func (o *EncryptionObserver) Status() health.EncryptionStatus {
	status, _ := o.latest.Load().(health.EncryptionStatus)
	return status
}

// EncryptionOf returns the encryption that the header of a response about an object states. Some services encrypt all
// objects without a header, so its absence is conclusive only for MinIO.
func EncryptionOf(h http.Header) health.EncryptionStatus {
	switch s3, azure := h.Get(encrypt.SseGenericHeader), h.Get("X-Ms-Request-Server-Encrypted"); {
	case strings.HasPrefix(s3, "aws:kms"):
		return health.EncryptedWith(health.MethodKMS)
	case s3 != "":
		return health.EncryptedWith("SSE-S3")
	case azure == "true":
		return health.EncryptedWith("Azure SSE")
	case azure == "false", strings.HasPrefix(h.Get("Server"), "MinIO"):
		return health.EncryptionStatus{State: health.NotEncrypted}
	}
	return health.EncryptionStatus{State: health.EncryptionUnknown}
}
