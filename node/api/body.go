package api

import (
	"errors"
	"io"
	"net"
	"os"
	"path"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api/listener"
	"github.com/recto-edge/recto/node/doc"
)

const (
	multipartForm = fiber.MIMEMultipartForm
	maxName       = 255 // bytes of a file's name
)

// errTruncated is what reading a body gives when the sender stopped before the
// end. Without it half an upload would look like a whole one: fasthttp reports a
// lost connection as the end of the body.
var errTruncated = &doc.Error{
	Code: doc.Invalid, Detail: "truncated",
	Message: "the upload was truncated and none of it was accepted: send it again",
}

var errStalled = &doc.Error{
	Code: doc.Invalid, Detail: "stalled",
	Message: "the upload was too slow and none of it was accepted: send it again",
}

// body reads a request's body as it arrives. It bounds stalls and slowness,
// tells a whole body from a truncated one, and stays at its end once there,
// since reading on would eat the next request.
type body struct {
	src     io.Reader // nil: no body
	conn    net.Conn
	size    int64 // bytes; -1 when the sender did not say
	read    int64
	start   time.Time
	stall   time.Duration
	minRate int64
	err     error // what every further Read gives
}

func (s *Server) newBody(c fiber.Ctx) *body {
	req := c.Request()
	b := &body{
		src: req.BodyStream(), conn: c.RequestCtx().Conn(), size: int64(req.Header.ContentLength()),
		start: time.Now(), stall: s.cfg.Stall, minRate: s.cfg.MinRate,
	}
	if b.src == nil {
		b.size, b.err = 0, io.EOF
	}
	if b.size < 0 {
		b.size = -1
	}
	return b
}

// grace is how long an upload may stay below the minimum rate.
const grace = 30 * time.Second

// Read implements io.Reader.
func (b *body) Read(p []byte) (int, error) {
	if b.err != nil {
		return 0, b.err
	}
	by := time.Now().Add(b.stall)
	slowest := b.start.Add(grace + b.stall + time.Duration(b.read/b.minRate)*time.Second)
	if slowest.Before(by) {
		by = slowest
	}
	if err := b.conn.SetReadDeadline(by); err != nil {
		b.err = errTruncated
		return 0, b.err
	}
	n, err := b.src.Read(p)
	b.read += int64(n)
	switch {
	case err == nil && b.size >= 0 && b.read >= b.size:
		err = io.EOF
	case err == nil:
		return n, nil
	case errors.Is(err, os.ErrDeadlineExceeded):
		err = errStalled
	case err != io.EOF:
		err = &doc.Error{Code: errTruncated.Code, Detail: errTruncated.Detail, Message: errTruncated.Message, Err: err}
	case b.size >= 0 && b.read < b.size, b.size < 0 && b.cut():
		err = errTruncated
	}
	b.err = err
	return n, err
}

// cut says whether the connection ended instead of the body: a body of unknown
// size says itself where it ends, so nothing more needs to be received for that.
func (b *body) cut() bool {
	raw := listener.Unwrap(b.conn)
	return raw == nil || raw.ReachedEOF()
}

// leftover bounds what is read of a body nobody wanted, to keep the connection.
const leftover = 256 << 10

// finish reads the little that is left of the body. When more is left, the
// connection must be closed, or the rest would be taken for the next request.
func (b *body) finish() (clean bool) {
	if b.err == nil {
		b.stall = min(b.stall, time.Second)
		_, _ = io.CopyN(io.Discard, b, leftover)
	}
	if b.err == io.EOF {
		return true
	}
	if raw := listener.Unwrap(b.conn); raw != nil {
		raw.MarkUnread()
	}
	return false
}

// small reads a body of at most limit bytes.
func (b *body) small(limit int64) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(b, limit+1))
	if err != nil {
		return nil, err
	}
	if int64(len(raw)) > limit {
		return nil, doc.Errorf(doc.TooLarge, "the request's body is larger than %d bytes", limit)
	}
	return raw, nil
}

// broken says why a form cannot be read on: because its sender stopped, or
// because it is no form.
func (c *call) broken(err error) error {
	var coded *doc.Error
	switch {
	case errors.As(err, &coded):
		return err
	case c.in.err != nil && c.in.err != io.EOF:
		return c.in.err
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, io.EOF):
		return errTruncated
	}
	return &doc.Error{Code: doc.Invalid, Message: "the form is malformed", Err: err}
}

// FileTooLarge returns the error for an uploaded file of more than limit bytes.
func FileTooLarge(limit int64) error {
	return doc.Errorf(doc.TooLarge, "the file is larger than %d bytes, the limit of this node", limit)
}

// CleanFileName makes a label of what a sender calls a file: no folders, no control
// characters, not too long. It is never used as a path.
func CleanFileName(name string) string {
	name = path.Base(strings.ReplaceAll(strings.ToValidUTF8(name, "\uFFFD"), `\`, "/"))
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, name)
	for len(name) > maxName {
		_, size := utf8.DecodeRuneInString(name)
		name = name[size:] // the end holds the extension
	}
	name = strings.TrimSpace(name)
	if name == "" || name == "." || name == ".." || name == "/" {
		return "document"
	}
	return name
}
