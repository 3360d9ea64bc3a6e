package api

import (
	"context"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// retryAfter is what a client is told to wait when an engine is away.
const retryAfter = 5 * time.Second

// statusClientClosed is nginx's status for a request that the client has cancelled.
const statusClientClosed = 499

// Failure is the body of every answer that is an error.
type Failure struct {
	Error FailureBody `json:"error"`
}

// FailureBody says what went wrong: a code of the closed set, a detail word if
// there is one, a text for people, and the id under which the log knows more.
type FailureBody struct {
	Code      doc.Code `json:"code"`
	Detail    string   `json:"detail,omitempty"`
	Message   string   `json:"message"`
	RequestID string   `json:"request_id"`
	// Stored lists the files that a refused upload had stored before the error.
	Stored []doc.Receipt `json:"stored,omitempty"`
}

// PartialUploadError is the error of an upload that had already stored some of its files.
type PartialUploadError struct {
	Err    error
	Stored []doc.Receipt
}

func (e *PartialUploadError) Error() string { return e.Err.Error() }
func (e *PartialUploadError) Unwrap() error { return e.Err }

// failure is an error on its way to a client.
type failure struct {
	status int
	body   FailureBody
	wait   time.Duration // for Retry-After; 0: none
}

// fail translates any error. Only coded errors are shown; the rest is Internal.
func fail(err error, id string) failure {
	var (
		coded     *doc.Error
		throttled *auth.Throttled
		fib       *fiber.Error
	)
	if partial, ok := errors.AsType[*PartialUploadError](err); ok {
		f := fail(partial.Err, id)
		f.body.Stored = partial.Stored
		return f
	}
	switch {
	case errors.As(err, &throttled):
		f := coding(&doc.Error{Code: doc.Unavailable, Detail: auth.DetailThrottled, Message: throttled.Error()}, id)
		f.status, f.wait = http.StatusTooManyRequests, throttled.Wait
		return f
	case errors.As(err, &coded):
		return coding(coded, id)
	case errors.As(err, &fib):
		return protocol(fib, id)
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return coding(&doc.Error{Code: doc.Unavailable, Message: "this took too long or the node is stopping: try again"}, id)
	}
	return coding(&doc.Error{Code: doc.Internal}, id)
}

// translateError is like fail, but reports no server error if the client's disconnection has cancelled the work. err
// cannot show that, because readers and remote workers return errors without their causes.
func (c *call) translateError(err error) failure {
	f := fail(err, c.id)
	if f.status >= http.StatusInternalServerError && c.disconnected.Load() {
		f = fail(context.Canceled, c.id)
		f.status = statusClientClosed
	}
	return f
}

func coding(e *doc.Error, id string) failure {
	f := failure{status: e.Code.HTTPStatus(), body: FailureBody{Code: e.Code, Detail: e.Detail, Message: e.Message, RequestID: id}}
	switch {
	case e.Code == doc.Internal && e.Detail == doc.DetailDamaged:
		f.body.Message = "the stored file is damaged: upload the file again, or restore it from a backup"
	case f.status == http.StatusInternalServerError: // also a code that is none
		f.body.Code = doc.Internal
		f.body.Message = "something went wrong inside Recto; the log has the details under this request id"
	case e.Code == doc.Unavailable:
		f.wait = retryAfter
	}
	return f
}

// protocol translates what Fiber itself refuses.
func protocol(e *fiber.Error, id string) failure {
	f := failure{status: e.Code, body: FailureBody{Code: doc.Invalid, RequestID: id}}
	switch e.Code {
	case http.StatusNotFound:
		f.body.Code, f.body.Message = doc.NotFound, "there is nothing at this address"
	case http.StatusMethodNotAllowed:
		f.body.Message = "this method is not allowed at this address"
	case http.StatusRequestHeaderFieldsTooLarge:
		f.body.Code, f.body.Message = doc.TooLarge, "the request's headers are too large"
	case http.StatusRequestTimeout:
		f.body.Message = "the request timed out"
	default:
		f.status, f.body.Message = http.StatusBadRequest, "this is not a request Recto understands"
	}
	return f
}

// write renders f as JSON.
func (f failure) write(c fiber.Ctx) error {
	f.headers(c)
	return c.Status(f.status).JSON(Failure{f.body}, fiber.MIMEApplicationJSON)
}

// headers sets what goes with f besides the body.
func (f failure) headers(c fiber.Ctx) {
	if f.wait > 0 {
		c.Set(fiber.HeaderRetryAfter, strconv.Itoa(int(math.Ceil(f.wait.Seconds()))))
	}
	if f.status == http.StatusUnauthorized {
		c.Set(fiber.HeaderWWWAuthenticate, `Bearer realm="recto"`)
		if c.Method() == fiber.MethodPut && c.Get("Sec-Fetch-Site") == "" { // devices want to be asked; a browser would ask its user
			c.Append(fiber.HeaderWWWAuthenticate, `Basic realm="recto"`)
		}
	}
}
