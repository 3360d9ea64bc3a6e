package egress

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// activeRequest holds the state of one outbound LLM request, from when it is written to the egress log until its
// outcome is recorded.
type activeRequest struct {
	g *Gate
	p permit
	// settleBudget replaces the request's budget reservation with its actual cost.
	settleBudget func(int64)
	// number identifies the request's entry in the egress log.
	number    uint64
	began     time.Time
	documents []doc.ID // whose content is in the body

	connected atomic.Bool // a connection was made, so data may have been sent
	// status is the HTTP status of the response.
	status   int
	response *responseBody
	cancel   context.CancelCauseFunc
	// limit cancels the request when it times out.
	limit *time.Timer
	once  sync.Once
	// err is the error, if any, from logging the outcome.
	err error
}

// register makes the request cancellable by an emergency stop and by its timeout, and returns the context to send
// it with.
func (f *activeRequest) register(ctx context.Context) context.Context {
	ctx, f.cancel = context.WithCancelCause(ctx)
	f.limit = time.AfterFunc(max(minRequestTimeout, 4*f.p.provider.RequestTimeout()), func() { f.cancel(context.DeadlineExceeded) })
	f.g.mu.Lock()
	f.g.active[f] = f.cancel
	f.g.mu.Unlock()
	if s := f.g.settings.Stopped(); s != nil { // the stop may have preceded the registration
		f.cancel(stoppedError(s))
	}
	return ctx
}

// checkAllowed returns an error if the rest of the body must not be sent. Every byte to a provider passes this check.
func (f *activeRequest) checkAllowed(ctx context.Context) error {
	err := f.g.checkNotStopped(ctx)
	for _, id := range f.documents {
		err = cmp.Or(err, f.g.checkNotErased(id))
	}
	return err
}

// allowedHeaders are the request headers that are forwarded. All others that a client adds are dropped.
var allowedHeaders = []string{"Content-Type", "Accept"}

// roundTrip sends the authorised body to the provider with its API key and returns the response. A redirect is an
// error.
func (f *activeRequest) roundTrip(ctx context.Context, r *http.Request) (*http.Response, error) {
	// A reused connection could go on sending after an emergency stop, or lead to an outdated address.
	proxy, err := f.g.completeProxy(f.p.settings.Proxy)
	if err != nil && !f.p.provider.LAN {
		return nil, err
	}
	t, err := targetOf(f.p.provider, proxy).Transport(0)
	if err != nil {
		return nil, err
	}
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { f.connected.Store(true) }}
	out, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), r.Method, r.URL.String(), nil)
	if err != nil {
		return nil, err
	}
	if len(f.p.body) > 0 {
		// Without GetBody the transport cannot silently resend the request.
		out.Body, out.ContentLength = io.NopCloser(&stoppableBody{check: func() error { return f.checkAllowed(ctx) }, r: bytes.NewReader(f.p.body)}), int64(len(f.p.body))
	}
	for _, h := range allowedHeaders {
		if v := r.Header.Get(h); v != "" {
			out.Header.Set(h, v)
		}
	}
	out.Header.Set("User-Agent", "recto")
	if key := cmp.Or(f.g.cfg.Key(f.p.provider.Name), f.p.key, f.g.apiKey(f.p.provider)); key != "" {
		out.Header.Set("Authorization", "Bearer "+key)
		if f.p.provider.Kind == doc.ProviderAzure {
			out.Header.Del("Authorization")
			out.Header.Set("Api-Key", key)
		}
	}
	resp, err := t.RoundTrip(out) // not http.Client, which would follow redirects
	if err != nil {
		return nil, explainRefusal(f.p.provider, err)
	}
	f.status = resp.StatusCode
	if resp.StatusCode >= 300 && resp.StatusCode < 400 {
		return nil, errors.Join(refusalError(doc.DetailCloudPolicy, "%s responded with a redirect, which is not followed: correct its URL", f.p.provider.Name), resp.Body.Close())
	}
	f.response = newResponseBody(resp.Body, f.cancel, f.p.sent.Batch)
	resp.Body = f.response
	return resp, nil
}

// finish computes the request's cost, refunds the unused reservation and writes the outcome to the egress log.
// Only the first call has an effect.
func (f *activeRequest) finish(o doc.EgressOutcome) (doc.Cost, error) {
	f.once.Do(func() {
		f.g.mu.Lock()
		delete(f.g.active, f)
		f.g.mu.Unlock()
		o.TookMS = int(time.Since(f.began).Milliseconds())
		if o.Status == 0 {
			o.Status = f.status
		}
		if f.response != nil {
			o.AnswerSHA256 = f.response.sha256Hex()
		}
		o = priceOutcome(f.p.provider, f.p.sent.EgressRequest, o, f.connected.Load())
		f.settleBudget(o.Cost.Micros + o.PossibleMicros)
		*f.p.outcome = o
		f.limit.Stop()
		f.cancel(nil)
		ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
		defer cancel()
		f.err = f.g.ledger.logOutcome(ctx, f.p, f.number, o)
		f.g.countSent(f.p.sent.EgressRequest, o)
	})
	return costForResult(*f.p.outcome), f.err
}

// cleanupTimeout limits writes that must happen even after the caller has given up, such as logging an outcome.
const cleanupTimeout = 10 * time.Second

// stoppableBody is a request body that fails as soon as check does.
type stoppableBody struct {
	check func() error
	r     *bytes.Reader
}

// Read implements io.Reader.
func (b *stoppableBody) Read(p []byte) (int, error) {
	if err := b.check(); err != nil {
		return 0, err
	}
	return b.r.Read(p)
}

// responseBody wraps a provider's response body. It limits the size and the time between reads, and computes the
// SHA-256.
type responseBody struct {
	r         io.ReadCloser
	remaining int64
	timer     *time.Timer
	mu        sync.Mutex
	hash      hash.Hash
}

// newResponseBody wraps r, the body of an LLM provider's response, to limit its size and compute its hash. cancel
// is called if reading stalls. batch selects the size limit for batch responses.
func newResponseBody(r io.ReadCloser, cancel context.CancelCauseFunc, batch bool) *responseBody {
	limit := int64(maxResponseBytes)
	if batch {
		limit = maxBatchResponseBytes
	}
	return &responseBody{
		r: r, remaining: limit, hash: sha256.New(),
		timer: time.AfterFunc(readIdleTimeout, func() { cancel(errors.New("timeout while reading the LLM response")) }),
	}
}

// Read implements io.Reader.
func (a *responseBody) Read(p []byte) (int, error) {
	if a.remaining <= 0 {
		return 0, doc.Errorf(doc.TooLarge, "the LLM response exceeds the size limit")
	}
	n, err := a.r.Read(p[:min(int64(len(p)), a.remaining)])
	a.remaining -= int64(n)
	a.timer.Reset(readIdleTimeout)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.hash.Write(p[:n])
	return n, err
}

// Close implements io.Closer.
func (a *responseBody) Close() error {
	a.timer.Stop()
	return a.r.Close()
}

// sha256Hex returns the digest of the bytes read so far.
func (a *responseBody) sha256Hex() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return hex.EncodeToString(a.hash.Sum(nil))
}

// sanitisedError describes the kind of a request error without any text from the provider or a proxy.
func sanitisedError(err error) string {
	var docErr *doc.Error
	var timeout net.Error
	var dnsErr *net.DNSError
	var op *net.OpError
	switch {
	case errors.As(err, &docErr):
		return docErr.Message
	case errors.As(err, &dnsErr):
		return "the host name cannot be resolved"
	case errors.As(err, &timeout) && timeout.Timeout(), errors.Is(err, context.DeadlineExceeded):
		return "the request timed out"
	case errors.Is(err, context.Canceled):
		return "the request was cancelled"
	case errors.As(err, &op):
		return "no connection: " + op.Op
	}
	return "the connection failed"
}
