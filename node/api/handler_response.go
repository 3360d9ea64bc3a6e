package api

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log/slog"
	"strings"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
	"github.com/recto-edge/recto/ui"
)

// SetHeader sets a response header.
func (r *Request) SetHeader(name, value string) { r.c.Set(name, value) }

// JSON sends v as the JSON response.
func (r *Request) JSON(v any) error { return r.c.JSON(v) }

// Send sends content as the response, with the given content type.
func (r *Request) Send(contentType string, content []byte) error {
	r.c.Set(fiber.HeaderContentType, contentType)
	return r.c.Send(content)
}

// Stream sends a file download with the given content type and file name. write produces the file's content. The
// route must have Route.Long set. If write fails, the connection is aborted, so that the client cannot mistake a
// partial file for a complete one.
func (r *Request) Stream(contentType, name string, write func(context.Context, io.Writer) error) error {
	return r.c.stream(contentType, name, write)
}

// Sections returns the UI sections that other packages contribute.
func (r *Request) Sections() []ui.Section { return r.c.s.cfg.Sections }

// Frame returns the layout data common to all pages. section is the active menu entry.
func (r *Request) Frame(section string) ui.Frame { return r.c.frame(section) }

// Render renders the named UI page with view as the response.
func (r *Request) Render(page string, view any) error { return r.c.render(page, view) }

// Redirect responds with 303 See Other, as is usual after a form submission.
func (r *Request) Redirect(target string) error {
	return r.c.Redirect().Status(fiber.StatusSeeOther).To(target)
}

// Translate translates one of the node's English messages into the user's language.
func (r *Request) Translate(text string) string { return r.c.sentence(text) }

// TranslateIfKnown is like Translate, but returns any other text exactly as it is.
func (r *Request) TranslateIfKnown(text string) string {
	return r.c.s.ui.In(r.c.language()).TranslateIfKnown(text)
}

// NameCode returns the name of the code in f in the user's language, such as "Invoice" for the type code 380. It
// returns any other value unchanged. table is the name of the table that contains f, or empty.
func (r *Request) NameCode(table string, f doc.Field) string {
	return r.c.s.ui.In(r.c.language()).NameCode(table, f.Name, string(f.Type), f.Value)
}

// LabelTranslator returns a function that translates the labels of exported files into language. If language is
// empty or unsupported, the user's language is used.
func (r *Request) LabelTranslator(language string) func(group, word string) string {
	if !ui.SupportsLanguage(language) {
		language = r.c.language()
	}
	return r.c.s.ui.In(language).Word
}

// LabelTranslator returns a function that translates the labels of exported files into language, or else into English.
func (s *Server) LabelTranslator(language string) func(group, word string) string {
	return s.ui.In(language).Word
}

// Language returns the user's language.
func (r *Request) Language() string { return r.c.language() }

// Notation returns how the user writes amounts.
func (r *Request) Notation() entered.Notation {
	return entered.Notation{DecimalComma: r.c.s.ui.In(r.c.language()).Word("language", "decimal") == ","}
}

// EscapeFormula prefixes cell with an apostrophe if a spreadsheet would otherwise interpret it as a formula (CSV
// injection).
func EscapeFormula(cell string) string {
	if cell != "" && strings.ContainsAny(cell[:1], "=+-@\t\r") {
		return "'" + cell
	}
	return cell
}

// stream sends a file download with the given content type and file name. write produces the file's content and
// runs in its own goroutine. If write fails, the connection is aborted.
func (c *call) stream(contentType, name string, write func(context.Context, io.Writer) error) error {
	c.Set(fiber.HeaderContentType, contentType)
	c.Set(fiber.HeaderContentDisposition, attachment(name))
	r, w := io.Pipe()
	s, id, path := c.s, c.id, c.route.path
	ctx, cancel := context.WithCancel(c.lasting())
	logOutcome := c.deferOutcome()
	s.streams.Add(1)
	go func() { // ends when write returns or fasthttp closes the reader
		defer s.streams.Done()
		defer cancel()
		defer func() {
			if p := recover(); p != nil { // a panic here would otherwise crash the process
				s.log.Error("streaming response panicked", slog.String("request_id", id), slog.String("route", path), slog.Any("panic", p))
				_ = w.CloseWithError(io.ErrUnexpectedEOF)
			}
		}()
		err := write(ctx, w)
		logOutcome(err)
		if err != nil {
			s.log.Error("streaming response aborted", slog.String("request_id", id), slog.String("route", path), slog.Any("error", err))
		}
		_ = w.CloseWithError(err) // nil: the end of the stream
	}()
	c.RequestCtx().SetBodyStream(r, -1)
	return nil
}

// FormError turns err into a message to show beside a form. If the user can correct the error, FormError sets the
// response status and returns the translated message. Otherwise it returns "" and err. Either way, err
// becomes the outcome in the audit event.
func (r *Request) FormError(err error) (string, error) {
	r.c.recordOutcome(err)
	var throttled *auth.Throttled
	switch doc.CodeOf(err) {
	case doc.Unauthorized, doc.Invalid, doc.Conflict, doc.NotFound, doc.Unavailable:
	default:
		if !errors.As(err, &throttled) {
			return "", err
		}
	}
	f := r.c.translateError(err)
	if f.status == fiber.StatusUnauthorized { // the user is signed in; only the input is wrong
		f.status = fiber.StatusForbidden
	}
	r.c.Status(f.status)
	f.headers(r.c.Ctx)
	return r.c.sentence(f.body.Message), nil
}

// ErrorMessage returns the translated message of err, without changing the response status.
func (r *Request) ErrorMessage(err error) string { return r.c.sentence(fail(err, r.c.id).body.Message) }

// ShowError sets the response status and headers for err and returns its translated message, for a page that
// displays the error next to a form. err becomes the outcome in the audit event.
func (r *Request) ShowError(err error) string {
	r.c.recordOutcome(err)
	f := r.c.translateError(err)
	r.c.Status(f.status)
	if f.status != fiber.StatusUnauthorized { // WWW-Authenticate is meant for programs
		f.headers(r.c.Ctx)
	}
	return r.c.sentence(f.body.Message)
}

// SetStatus sets the HTTP status of the response.
func (r *Request) SetStatus(status int) { r.c.Status(status) }

// SetDownloadName makes a browser save the response as a file with the given name.
func (r *Request) SetDownloadName(name string) {
	r.c.Set(fiber.HeaderContentDisposition, attachment(name))
}

// NotModified sets the ETag header to digest and reports whether the client already has that version, in which case
// the status is 304 and the handler must send no body.
func (r *Request) NotModified(digest string) bool { return r.c.unchanged(digest) }

// SendReader sends size bytes of body as the response, and closes body afterwards.
func (r *Request) SendReader(body io.ReadCloser, size int64) {
	r.c.RequestCtx().SetBodyStream(body, int(size))
}

// StreamEvents sends what write produces as the response. write runs after the handler has returned and must not
// use the Request. Shutdown waits for write, which should therefore end with DetachedContext.
func (r *Request) StreamEvents(write func(*bufio.Writer)) {
	s, id := r.c.s, r.c.id
	s.streams.Add(1)
	r.c.RequestCtx().SetBodyStreamWriter(func(w *bufio.Writer) {
		defer s.streams.Done()
		defer func() {
			if p := recover(); p != nil {
				s.log.Error("event stream panicked", slog.String("request_id", id), slog.Any("panic", p))
			}
		}()
		write(w)
	})
}
