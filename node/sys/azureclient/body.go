package azureclient

import (
	"io"
	"net/http"
	"sync"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
)

// closeBodyPolicy stops all reading of a request's body when an attempt ends. If the server responds before it has
// received the whole body, net/http keeps reading it in the background. Meanwhile the SDK rewinds the body for a
// retry, or unmaps its buffer, and the next read would crash the process.
type closeBodyPolicy struct{}

// Do implements policy.Policy.
func (closeBodyPolicy) Do(req *policy.Request) (*http.Response, error) {
	raw := req.Raw()
	if raw.Body == nil {
		return req.Next()
	}
	body := &closableBody{source: raw.Body}
	defer func() { _ = body.Close() }()
	raw.Body = body
	// net/http rewinds the body itself, to follow a redirect or to replace a broken connection.
	if rewind := raw.GetBody; rewind != nil {
		raw.GetBody = func() (io.ReadCloser, error) {
			_ = body.Close()
			source, err := rewind()
			body = &closableBody{source: source}
			return body, err
		}
	}
	return req.Next()
}

// closableBody reads from source until it is closed. The source stays open, because the SDK closes it.
type closableBody struct {
	mu     sync.Mutex
	source io.Reader // nil after Close
}

// Read implements io.Reader.
func (b *closableBody) Read(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.source == nil {
		return 0, http.ErrBodyReadAfterClose
	}
	return b.source.Read(p)
}

// Close waits for a read in progress, and makes later reads fail.
func (b *closableBody) Close() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.source = nil
	return nil
}
