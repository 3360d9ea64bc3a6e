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

// Route is one that a package below this one brings, in Ports.More: a line of the
// same table as all others, with the same checks, log and description.
type Route struct {
	Method  string
	Path    string          // in Fiber's form: /api/v1/hooks/:name
	Perm    auth.Permission // what the caller's role must allow; never empty
	Action  string          // of a write, for the audit trail: hook.add; "" for reads
	Sees    string          // of a read that shows what documents say: document.view, document.export
	Of      string          // document type that the caller's access scope must include, or ScopeAll; empty: requiredScope decides
	Summary string
	Query   []Query // parameters of the query; of a page there may be others
	Body    any     // a zero value of the JSON body; nil: none
	NoBody  bool    // with Body: may be left out
	Upload  string  // content type of a file that is the body: see Request.File
	Answer  any     // a zero value of the JSON answer; nil: see Media
	Media   string  // content type of an answer that is not JSON
	Status  int     // of success; 0 means 200
	Long    bool    // streams or waits: not bound to half a minute
	Page    bool    // for people: errors are pages, and who is not signed in is sent to /login
	Handle  func(r *Request) error

	Bulk     bool // changes several documents, each through Request.ChangeDocument
	Prefetch bool // the review screen may load it before the user reaches the document
}

// Said gives a sentence of the node in the reader's language.
func (r *Request) Said(text string) string { return r.c.sentence(text) }

// Words gives the words of files that people read, in a language; "" for the reader's own.
func (r *Request) Words(language string) func(group, word string) string {
	if !ui.Speaks(language) {
		language = r.c.language()
	}
	return r.c.s.ui.In(language).Word
}

// Query is a parameter of the query: a text, or what Schema says.
type Query struct {
	Name, About string
	Schema      *openapi3.Schema
}

// own gives the route as the table has it.
func (r Route) own() route {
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

// Table gives all routes, to be published and checked: without what they do.
func (s *Server) Table() []Route {
	var out []Route
	for _, r := range s.table {
		out = append(out, Route{Method: r.method, Path: r.path, Perm: r.perm, Action: r.action, Sees: r.sees, Of: r.of, Summary: r.summary, Page: r.page, Long: r.long})
	}
	return out
}

func (s *Server) moreRoutes() []route {
	var out []route
	for _, r := range s.ports.More {
		out = append(out, r.own())
	}
	return slices.Clip(out)
}

// Request is one request on its way through a Route.
type Request struct{ c *call }

// Context ends with the request or, on a long route, with the server.
func (r *Request) Context() context.Context { return r.c.ctx }

// Who asks: a person or a key.
func (r *Request) Who() auth.Principal { return r.c.who }

// Document is the path's :id.
func (r *Request) Document() doc.ID { return r.c.document() }

// Param is a parameter of the path, decoded.
func (r *Request) Param(name string) (string, error) { return r.c.param(name) }

// Query is a parameter of the query, or "".
func (r *Request) Query(name string) string { return r.c.Query(name) }

// Header is a header of the request, or "".
func (r *Request) Header(name string) string { return r.c.Get(name) }

// Input is the decoded JSON body: a pointer to the type of Route.Body.
func (r *Request) Input() any { return r.c.input }

// Form is the body that a page's form sent.
func (r *Request) Form() (url.Values, error) { return r.c.values() }

// File gives the file that a form or a program sent, of at most limit bytes. A program sends its bytes as the
// body, and its name in the query.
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

// SetHeader sets a header of the answer.
func (r *Request) SetHeader(name, value string) { r.c.Set(name, value) }

// JSON answers with v.
func (r *Request) JSON(v any) error { return r.c.JSON(v) }

// Send answers with bytes of a content type.
func (r *Request) Send(media string, raw []byte) error {
	r.c.Set(fiber.HeaderContentType, media)
	return r.c.Send(raw)
}

// Stream answers with a file called name while write makes it; the route is a long
// one. When write fails half way the connection breaks, so that a part is never taken
// for the whole.
func (r *Request) Stream(media, name string, write func(context.Context, io.Writer) error) error {
	return r.c.stream(media, name, write)
}

// Harmless keeps a spreadsheet from taking somebody's text for a formula.
func Harmless(s string) string {
	if s != "" && strings.ContainsAny(s[:1], "=+-@\t\r") {
		return "'" + s
	}
	return s
}

// Sections are what other packages add to the pages.
func (r *Request) Sections() []ui.Section { return r.c.s.cfg.Sections }

// Frame is what stands around every page; section is the entry of the menu.
func (r *Request) Frame(section string) ui.Frame { return r.c.frame(section) }

// Render answers with a page of the UI.
func (r *Request) Render(page string, view any) error { return r.c.render(page, view) }

// Redirect sends a browser on, after a form was taken.
func (r *Request) Redirect(to string) error { return r.c.Redirect(to, fiber.StatusSeeOther) }

// stream answers with what write writes.
func (c *call) stream(media, name string, write func(context.Context, io.Writer) error) error {
	c.Set(fiber.HeaderContentType, media)
	c.Set(fiber.HeaderContentDisposition, attachment(name))
	r, w := io.Pipe()
	s, id, path := c.s, c.id, c.route.path
	ctx, cancel := context.WithCancel(c.lasting())
	s.streams.Add(1)
	go func() { // ends when all is written or the reader is closed by fasthttp
		defer s.streams.Done()
		defer cancel()
		defer func() {
			if p := recover(); p != nil { // nothing else would keep it from ending the process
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
