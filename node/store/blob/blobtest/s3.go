package blobtest

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/store/blob"
)

// FakeS3 is an in-memory S3 server whose behaviour a test can override per request. It checks no signatures and
// has no versioning; tests that need those use MinIO.
type FakeS3 struct {
	mu      sync.Mutex
	objects map[string][]byte
	// intercept, if not nil, may handle a request itself. It reports whether it did.
	intercept func(w http.ResponseWriter, r *http.Request) bool
}

// NewFakeS3 returns an empty FakeS3. The optional function intercept sees each request first and returns true if
// it has handled the request.
func NewFakeS3(intercept func(w http.ResponseWriter, r *http.Request) bool) *FakeS3 {
	return &FakeS3{objects: map[string][]byte{}, intercept: intercept}
}

// StartFakeS3 starts a FakeS3 that is stopped when the test ends, and returns the configuration for connecting to
// it. The optional function intercept sees each request first and returns true if it has handled the request.
func StartFakeS3(t *testing.T, intercept func(w http.ResponseWriter, r *http.Request) bool) blob.S3Config {
	t.Helper()
	srv := httptest.NewServer(NewFakeS3(intercept))
	t.Cleanup(srv.Close)
	return blob.S3Config{Endpoint: srv.Listener.Addr().String(), Bucket: "bucket", Region: "eu", PathStyle: true,
		AccessKey: MinioUser, SecretKey: MinioSecret, PlainHTTP: true, Spool: t.TempDir()}
}

// ServeHTTP implements http.Handler.
func (f *FakeS3) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if f.intercept != nil && f.intercept(w, r) {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	body, exists := f.objects[r.URL.Path]
	w.Header().Set("X-Amz-Request-Id", "1")
	w.Header().Set("Last-Modified", "Mon, 23 Nov 2026 08:00:00 GMT")
	switch {
	case r.Method == http.MethodPut:
		got, err := readRequestBody(r)
		if err != nil {
			WriteS3Error(w, r, http.StatusBadRequest, "IncompleteBody")
			return
		}
		f.objects[r.URL.Path] = got
	case r.URL.Query().Has("list-type"):
		_, _ = io.WriteString(w, "<ListBucketResult><Name>bucket</Name></ListBucketResult>")
	case r.Method == http.MethodDelete:
		delete(f.objects, r.URL.Path)
		w.WriteHeader(http.StatusNoContent)
	case !exists:
		WriteS3Error(w, r, http.StatusNotFound, "NoSuchKey")
	default:
		w.Header().Set("Content-Length", strconv.Itoa(len(body)))
		_, _ = w.Write(body)
	}
}

// WriteS3Error writes an S3 error response with the given status and code. As in S3, the response to a HEAD
// request has no body.
func WriteS3Error(w http.ResponseWriter, r *http.Request, status int, code string) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "application/xml")
	w.Header().Set("X-Amz-Request-Id", "1")
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>said the server</Message></Error>", code)
	}
}

// readRequestBody reads the body of an upload, decoding the signed chunks that clients use over plain HTTP.
func readRequestBody(r *http.Request) ([]byte, error) {
	if !strings.HasPrefix(r.Header.Get("X-Amz-Content-Sha256"), "STREAMING") {
		return io.ReadAll(r.Body)
	}
	var out bytes.Buffer
	for in := bufio.NewReader(r.Body); ; {
		head, err := in.ReadString('\n')
		if err != nil {
			return nil, err
		}
		size, _, _ := strings.Cut(strings.TrimSpace(head), ";")
		n, err := strconv.ParseInt(size, 16, 64)
		if err != nil || n == 0 {
			return out.Bytes(), err
		}
		if _, err := io.CopyN(&out, in, n); err != nil {
			return nil, err
		}
		if _, err := in.Discard(2); err != nil {
			return nil, err
		}
	}
}
