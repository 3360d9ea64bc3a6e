package api

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"mime"
	"mime/multipart"
	"net/url"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Route is an HTTP route that a subpackage supplies through Ports.More. It gets the same permission checks,
// logging and OpenAPI description as the built-in routes.
type Route struct {
	Method  string
	Path    string          // in Fiber's syntax: /api/v1/hooks/:name
	Perm    auth.Permission // required permission; never empty
	Action  string          // audit action of a write, such as hook.add; "" for reads
	Sees    string          // audit action of a read of document content: document.view, document.export
	Of      string          // document type that the caller's access scope must include, or ScopeAll; empty: requiredScope decides
	Summary string
	Query   []Query // query parameters; a page may accept others too
	Body    any     // a zero value of the JSON body; nil: none
	NoBody  bool    // the body is optional
	Upload  string  // content type of a file sent as the body; see Request.File
	Answer  any     // a zero value of the JSON response; nil: see Media
	Media   string  // content type of a non-JSON response
	Status  int     // status on success; 0 means 200
	Long    bool    // streams or waits: exempt from the 30-second timeout
	Page    bool    // HTML page: errors render as pages, and anonymous users go to /login
	Handle  func(r *Request) error

	Bulk     bool // changes several documents, each through Request.ChangeDocument
	Prefetch bool // the review screen may load it before the user reaches the document
}

// Said translates one of the node's English messages into the user's language.
func (r *Request) Said(text string) string { return r.c.sentence(text) }

// LabelTranslator returns a function that translates the labels of exported files into language. If language is
// empty or unsupported, the user's language is used.
func (r *Request) LabelTranslator(language string) func(group, word string) string {
	if !ui.Speaks(language) {
		language = r.c.language()
	}
	return r.c.s.ui.In(language).Word
}

// Query describes a query parameter. Its value is a string unless Schema specifies otherwise.
type Query struct {
	Name, About string
	Schema      *openapi3.Schema
}

// toInternal converts r to an entry of the server's routing table.
func (r Route) toInternal() route {
	out := route{
		method: r.Method, path: r.Path, perm: r.Perm, action: r.Action, sees: r.Sees, of: r.Of, summary: r.Summary, body: r.Body, noBody: r.NoBody, upload: r.Upload,
		answer: r.Answer, media: r.Media, status: r.Status, long: r.Long, page: r.Page, bulk: r.Bulk, prefetch: r.Prefetch,
		handler: func(c *call) error { return r.Handle(&Request{c}) },
	}
	for _, q := range r.Query {
		if q.Schema == nil {
			q.Schema = openapi3.NewStringSchema().WithMaxLength(1000)
		}
		out.params = append(out.params, query(q.Name, q.About, q.Schema))
	}
	return out
}

// Table returns the metadata of all routes, without their handlers, for documentation and checks.
func (s *Server) Table() []Route {
	var out []Route
	for _, r := range s.table {
		out = append(out, Route{Method: r.method, Path: r.path, Perm: r.perm, Action: r.action, Sees: r.sees, Of: r.of, Summary: r.summary, Page: r.page, Long: r.long})
	}
	return out
}

// subpackageRoutes returns the routes of Ports.More as routing table entries.
func (s *Server) subpackageRoutes() []route {
	var out []route
	for _, r := range s.ports.More {
		out = append(out, r.toInternal())
	}
	return slices.Clip(out)
}

// Request is the HTTP request and response passed to a Route's handler.
type Request struct{ c *call }

// Context returns a context that ends with the request or, on a long route, when the server stops.
func (r *Request) Context() context.Context { return r.c.ctx }

// Who returns the caller: a user or an API key.
func (r *Request) Who() auth.Principal { return r.c.who }

// Document returns the document ID in the path parameter :id.
func (r *Request) Document() doc.ID { return r.c.document() }

// Param returns the decoded value of a path parameter.
func (r *Request) Param(name string) (string, error) { return r.c.param(name) }

// Query returns the value of a query parameter, or "".
func (r *Request) Query(name string) string { return r.c.Query(name) }

// Header returns the value of a request header, or "".
func (r *Request) Header(name string) string { return r.c.Get(name) }

// Input returns the decoded JSON body, as a pointer to the type of Route.Body.
func (r *Request) Input() any { return r.c.input }

// Form returns the values of a submitted HTML form.
func (r *Request) Form() (url.Values, error) { return r.c.values() }

// File returns the name and content of an uploaded file of at most limit bytes. The file is either part of a
// multipart form, or the request body with its name in the query parameter "name".
func (r *Request) File(limit int64) (name string, raw []byte, err error) {
	media, params, err := mime.ParseMediaType(r.Header(fiber.HeaderContentType))
	if err != nil || media != multipartForm {
		raw, err = r.c.in.small(limit)
		return cleanName(r.Query("name")), raw, err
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
		raw, err := io.ReadAll(io.LimitReader(part, limit+1))
		if err != nil {
			return "", nil, r.c.broken(err)
		}
		if int64(len(raw)) > limit {
			return "", nil, tooLarge(limit)
		}
		return cleanName(part.FileName()), raw, nil
	}
}

// SetHeader sets a response header.
func (r *Request) SetHeader(name, value string) { r.c.Set(name, value) }

// JSON sends v as the JSON response.
func (r *Request) JSON(v any) error { return r.c.JSON(v) }

// Send sends raw as the response, with the content type media.
func (r *Request) Send(media string, raw []byte) error {
	r.c.Set(fiber.HeaderContentType, media)
	return r.c.Send(raw)
}

// Stream sends what write produces as a download called name. The route must be Long. If write fails, the
// connection is aborted, so that the client cannot mistake a partial file for a complete one.
func (r *Request) Stream(media, name string, write func(context.Context, io.Writer) error) error {
	return r.c.stream(media, name, write)
}

// EscapeFormula prefixes s with an apostrophe if a spreadsheet would otherwise interpret it as a formula (CSV
// injection).
func EscapeFormula(s string) string {
	if s != "" && strings.ContainsAny(s[:1], "=+-@\t\r") {
		return "'" + s
	}
	return s
}

// Sections returns the UI sections that other packages contribute.
func (r *Request) Sections() []ui.Section { return r.c.s.cfg.Sections }

// Frame returns the layout data common to all pages. section is the active menu entry.
func (r *Request) Frame(section string) ui.Frame { return r.c.frame(section) }

// Render renders the named UI page with view as the response.
func (r *Request) Render(page string, view any) error { return r.c.render(page, view) }

// Redirect responds with 303 See Other, as is usual after a form submission.
func (r *Request) Redirect(to string) error { return r.c.Redirect(to, fiber.StatusSeeOther) }

// stream sends what write produces as a download called name. write runs in its own goroutine, and its failure
// aborts the connection.
func (c *call) stream(media, name string, write func(context.Context, io.Writer) error) error {
	c.Set(fiber.HeaderContentType, media)
	c.Set(fiber.HeaderContentDisposition, attachment(name))
	r, w := io.Pipe()
	s, id, path := c.s, c.id, c.route.path
	ctx, cancel := context.WithCancel(c.lasting())
	s.streams.Add(1)
	go func() { // ends when write returns or fasthttp closes the reader
		defer s.streams.Done()
		defer cancel()
		defer func() {
			if p := recover(); p != nil { // a panic here would otherwise crash the process
				s.log.Error("answer panicked", slog.String("request_id", id), slog.String("route", path), slog.Any("panic", p))
				_ = w.CloseWithError(io.ErrUnexpectedEOF)
			}
		}()
		err := write(ctx, w)
		if err != nil {
			s.log.Error("answer broke off", slog.String("request_id", id), slog.String("route", path), slog.Any("error", err))
		}
		_ = w.CloseWithError(err) // nil: the end of the stream
	}()
	c.Context().SetBodyStream(r, -1)
	return nil
}
