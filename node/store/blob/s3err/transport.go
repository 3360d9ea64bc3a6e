package s3err

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
)

// Timeouts for one request. A dead server must be detected before the uploading client gives up; the caller
// retries a request that times out.
const (
	dialTimeout = 5 * time.Second
	headTimeout = 30 * time.Second // from the end of the request to the response header
)

// Transport returns a BaseTransport wrapped by WrapTransport. A proxy whose upstream server is down may answer
// every request with 404; the transport reports that as 502, because it does not mean that the object is missing.
func Transport(plainHTTP bool, caFile string) (http.RoundTripper, error) {
	tr, err := BaseTransport(plainHTTP, caFile)
	if err != nil {
		return nil, err
	}
	return WrapTransport(tr), nil
}

// BaseTransport returns an HTTP transport with the timeouts for an object store. It trusts the certificates in
// caFile, if set, in addition to those of the system.
func BaseTransport(plainHTTP bool, caFile string) (*http.Transport, error) {
	tr, err := minio.DefaultTransport(!plainHTTP)
	if err != nil {
		return nil, err
	}
	tr.DialContext = (&net.Dialer{Timeout: dialTimeout}).DialContext
	tr.ResponseHeaderTimeout = headTimeout
	if caFile == "" {
		return tr, nil
	}
	pem, err := os.ReadFile(caFile)
	if err != nil {
		return nil, fmt.Errorf("read CA file: %w", err)
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool()
	}
	if !pool.AppendCertsFromPEM(pem) {
		return nil, doc.Errorf(doc.Invalid, "CA file %s holds no PEM certificate", caFile)
	}
	if tr.TLSClientConfig == nil {
		tr.TLSClientConfig = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	tr.TLSClientConfig.RootCAs = pool
	return tr, nil
}

// WrapTransport wraps next so that a 404 response that does not come from an S3 server becomes a 502, and so that
// WithVersionedFlag works.
func WrapTransport(next http.RoundTripper) http.RoundTripper { return inspectingTransport{next} }

// inspectingTransport is the http.RoundTripper that WrapTransport returns.
type inspectingTransport struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t inspectingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := t.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode == http.StatusNotFound && !fromS3(resp.Header) {
		resp.StatusCode, resp.Status = http.StatusBadGateway, "502 a proxy answers 404 for the object store"
	}
	if versioned, ok := r.Context().Value(versionedFlagKey{}).(*bool); ok {
		*versioned = resp.Header.Get("X-Amz-Version-Id") != "" || resp.Header.Get("X-Amz-Delete-Marker") == "true"
	}
	return resp, nil
}

// fromS3 reports whether an error response comes from an S3 server: it has X-Amz- headers or an XML content type,
// which HEAD responses also declare.
func fromS3(h http.Header) bool {
	for name := range h {
		if strings.HasPrefix(name, "X-Amz-") {
			return true
		}
	}
	return strings.Contains(h.Get("Content-Type"), "xml")
}

// versionedFlagKey is the context key of the flag passed to WithVersionedFlag.
type versionedFlagKey struct{}

// WithVersionedFlag returns a context whose S3 requests set *versioned to whether the response shows that the
// bucket keeps versions of the object.
func WithVersionedFlag(ctx context.Context, versioned *bool) context.Context {
	return context.WithValue(ctx, versionedFlagKey{}, versioned)
}
