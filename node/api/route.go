package api

import (
	"context"
	"fmt"
	"net/url"
	"sync"
	"sync/atomic"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// route is one line of the table: everything there is to know about one method
// of one path. What is not in the table does not exist.
type route struct {
	method  string
	path    string          // in Fiber's form: /api/v1/documents/:id
	perm    auth.Permission // what the caller's role must allow; never empty
	handler handler
	action  string // of a write, for the audit trail: document.submit; "" for reads
	sees    string // of a read that shows what documents say: document.view, document.download, document.export
	of      string // what the caller's access scope must include; routes fills it in from requiredScope

	reads readRule // routes fills it in from chooseReadRule

	bulk     bool // the handler logs each document through Request.ChangeDocument
	prefetch bool // the review screen may load it ahead: see readAction

	summary string
	params  []openapi.Parameter // of the query, and path parameters that differ from the usual ones
	body    any                 // a zero value of the JSON body; nil: none
	noBody  bool                // with body: may be left out
	upload  string              // description of a body the handler streams itself; "" otherwise
	form    *openapi3.Schema    // the parts of a multipart upload; nil: those of an upload of documents
	answer  any                 // a zero value of the JSON answer; nil: see media
	media   string              // content type of an answer that is not JSON
	status  int                 // of success; 0 means 200
	others  []openapi.Response  // further JSON responses that are not errors

	// The route's part of the OpenAPI document, generated on first use. Both are nil for a page.
	requestSpec, responseSpec func() (*openapi3.Operation, error)

	long bool // streams or waits: not bound by Config.Handle
	page bool // for people: errors are pages, and who is not signed in is sent to /login
}

// handler parses, calls one method of a port, and renders.
type handler func(c *call) error

// call is one request on its way through its route.
type call struct {
	fiber.Ctx
	s       *Server
	route   *route
	ctx     context.Context // ends with the request or, for long routes, with the server
	id      string          // names the request in answers and logs
	from    string          // the client's IP address: see Server.clientAddress
	who     auth.Principal
	session *auth.Session    // of a signed-in person, else nil
	in      *body            // the only way to the request's body
	input   any              // the decoded JSON body: a pointer to the type of route.body
	form    url.Values       // the body, once values has read it as a form
	still   func() bool      // says whether the credentials still hold, for streams
	about   string           // what the audit log says beside, see Request.About
	detail  string           // and what was set, see Request.Detail
	did     string           // what was done, when that is less than route.action
	saw     []doc.ID         // see Request.Saw
	refused map[doc.ID]error // why it was not done to some of several documents
	actor   string           // see Request.AuditUser
	trail   auditTrail

	isBehind     bool        // the response has BehindHeader
	disconnected atomic.Bool // set when Request.WhileConnected finds that the client has disconnected
}

// Prefix is the path below which the JSON API is served.
const Prefix = openapi.Prefix

// routes is the whole table, in the order in which Fiber tries them.
func (s *Server) routes() []route {
	table := []route{
		{method: "GET", path: Prefix + "/openapi.json", perm: auth.Public, handler: s.openapi, summary: "Get this OpenAPI document", media: fiber.MIMEApplicationJSON},
		{method: "GET", path: "/static/*", perm: auth.Public, handler: s.static(s.ui.Static()), page: true, summary: "style and scripts"},
	}
	for _, r := range s.ports.More {
		table = append(table, r.toInternal())
	}
	for i, r := range table {
		table[i].of, table[i].reads = r.requiredScope(), r.chooseReadRule()
		if !r.page {
			op := r.toOperation()
			table[i].requestSpec = sync.OnceValues(op.ResolveRequest)
			table[i].responseSpec = sync.OnceValues(func() (*openapi3.Operation, error) { return op.ResolveResponses(Failure{}) })
		}
	}
	return table
}

// register hands a route to Fiber. GET answers HEAD too.
func (s *Server) register(r route) {
	if r.perm == "" || r.handler == nil {
		panic("api: route " + r.method + " " + r.path + " has no permission or no handler")
	}
	h := s.handle(&r)
	s.app.Add([]string{r.method}, r.path, h)
	if r.method == fiber.MethodGet {
		s.app.Add([]string{fiber.MethodHead}, r.path, h)
	}
}

// toOperation returns the input from which the route's part of the OpenAPI document is generated.
func (r route) toOperation() openapi.Operation {
	return openapi.Operation{
		Method: r.method, Path: r.path, Perm: r.perm, Summary: r.summary, Params: r.params,
		Body: r.body, BodyOptional: r.noBody, Upload: r.upload, Form: r.form, Response: r.answer, Media: r.media, Status: r.status,
		OtherResponses: r.others,
	}
}

// generateDocument generates the OpenAPI document from the route table.
func (s *Server) generateDocument() ([]byte, error) {
	api := openapi.API{Version: s.cfg.Version, SessionCookie: s.cookie(), Failure: Failure{}}
	for _, r := range s.table {
		if !r.page {
			api.Operations = append(api.Operations, r.toOperation())
		}
	}
	return api.Document()
}

func (s *Server) openapi(c *call) error {
	document, err := s.document()
	if err != nil {
		return fmt.Errorf("generate the OpenAPI document: %w", err)
	}
	c.Set(fiber.HeaderContentType, fiber.MIMEApplicationJSON)
	return c.Send(document)
}
