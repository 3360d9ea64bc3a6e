package api

import (
	"context"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/url"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api/listener"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Request is the HTTP request and response passed to a Route's handler.
type Request struct{ c *call }

// Context returns a context that ends with the request or, on a long route, when the server stops.
func (r *Request) Context() context.Context { return r.c.ctx }

// Principal returns the caller: a user or an API key.
func (r *Request) Principal() auth.Principal { return r.c.who }

// DocumentID returns the document ID in the path parameter :id.
func (r *Request) DocumentID() doc.ID { return r.c.document() }

// Param returns the decoded value of a path parameter.
func (r *Request) Param(name string) (string, error) { return r.c.param(name) }

// Query returns the value of a query parameter, or "".
func (r *Request) Query(name string) string { return r.c.Query(name) }

// QueryValues returns all query parameters, including the repeated ones.
func (r *Request) QueryValues() url.Values {
	all, _ := url.ParseQuery(string(r.c.Request().URI().QueryString())) // a malformed parameter is left out
	return all
}

// Header returns the value of a request header, or "".
func (r *Request) Header(name string) string { return r.c.Get(name) }

// Input returns the decoded JSON body, as a pointer to the type of Route.Body.
func (r *Request) Input() any { return r.c.input }

// Form returns the values of a submitted HTML form.
func (r *Request) Form() (url.Values, error) { return r.c.values() }

// File returns the name and content of an uploaded file of at most limit bytes. The file is either part of a
// multipart form, or the request body with its name in the query parameter "name".
func (r *Request) File(limit int64) (name string, content []byte, err error) {
	media, params, err := mime.ParseMediaType(r.Header(fiber.HeaderContentType))
	if err != nil || media != multipartForm {
		content, err = r.c.in.small(limit)
		return CleanFileName(r.Query("name")), content, err
	}
	form := multipart.NewReader(r.c.in, params["boundary"])
	for {
		part, err := form.NextRawPart()
		if errors.Is(err, io.EOF) && !errors.Is(r.c.in.err, errTruncated) {
			return "", nil, doc.Errorf(doc.Invalid, "choose a file")
		}
		if err != nil {
			return "", nil, r.c.broken(err)
		}
		if part.FileName() == "" {
			continue
		}
		content, err := io.ReadAll(io.LimitReader(part, limit+1))
		if err != nil {
			return "", nil, r.c.broken(err)
		}
		if int64(len(content)) > limit {
			return "", nil, FileTooLarge(limit)
		}
		return CleanFileName(part.FileName()), content, nil
	}
}

// Method returns the HTTP method of the request.
func (r *Request) Method() string { return r.c.Method() }

// RawParam returns the value of a path parameter without percent-decoding it.
func (r *Request) RawParam(name string) string { return r.c.Params(name) }

// QueryInt returns the value of an integer query parameter, or 0 if it is absent or malformed.
func (r *Request) QueryInt(name string) int { return fiber.Query[int](r.c.Ctx, name) }

// QueryBool returns the value of a boolean query parameter, or false if it is absent or malformed.
func (r *Request) QueryBool(name string) bool { return fiber.Query[bool](r.c.Ctx, name) }

// Body returns the request body as a stream. Reading fails if the client stalls or disconnects before the end.
func (r *Request) Body() io.Reader { return r.c.in }

// ContentLength returns the size of the request body in bytes, or -1 if the client did not state it.
func (r *Request) ContentLength() int64 { return r.c.in.size }

// BodyTruncated reports whether the client disconnected before the end of the request body.
func (r *Request) BodyTruncated() bool { return errors.Is(r.c.in.err, errTruncated) }

// UploadError converts an error from reading Body, or a multipart form in it, to the error for the client.
func (r *Request) UploadError(err error) error { return r.c.broken(err) }

// DetachedContext returns a context for work that continues after the handler has returned. It carries the caller's
// access scope and ends when the server begins to shut down.
func (r *Request) DetachedContext() context.Context { return r.c.lasting() }

// disconnectPollInterval is how often WhileConnected checks the connection.
const disconnectPollInterval = 250 * time.Millisecond

// WhileConnected returns a context that also ends when the client disconnects. Read the body first, and call cancel
// before the handler returns.
func (r *Request) WhileConnected(parent context.Context) (ctx context.Context, cancel context.CancelFunc) {
	ctx, cancel = context.WithCancel(parent)
	conn := listener.Unwrap(r.c.RequestCtx().Conn())
	go func() {
		defer cancel()
		for ticks := time.Tick(disconnectPollInterval); conn == nil || !conn.IsClosedByPeer(); {
			select {
			case <-ctx.Done():
				return
			case <-ticks:
			}
		}
		r.c.disconnected.Store(true)
	}()
	return ctx, cancel
}

// Config returns the server's configuration, with defaults filled in.
func (r *Request) Config() Config { return r.c.s.cfg }
