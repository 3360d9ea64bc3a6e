package api

import (
	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
)

// Route is an HTTP route that a subpackage supplies through Ports.More. The server adds authentication, permission
// and scope checks, validation, audit events and the OpenAPI description.
//
// A route that changes something has an Action. Its JSON handler returns the error of the change; the handler of a
// page passes that error to Request.Audit.
type Route struct {
	Method  string
	Path    string          // in Fiber's syntax: /api/v1/hooks/:name
	Perm    auth.Permission // required permission; never empty
	Action  string          // audit action of a write, such as hook.add; "" for reads
	Sees    string          // audit action of a read of document content: document.view, document.export
	Of      string          // document type that the caller's access scope must include to use the route, or ScopeAll for every type; if empty, requiredScope decides
	Summary string
	Query   []Query             // query parameters; a page may accept others too
	Params  []openapi.Parameter // header parameters, and path parameters that differ from the usual ones
	Body    any                 // a zero value of the JSON body; nil: none
	NoBody  bool                // the body is optional
	Upload  string              // content type of a file sent as the body; see Request.File
	Form    *openapi3.Schema    // the parts of a multipart Upload; nil: those of an upload of documents
	Answer  any                 // a zero value of the JSON response; nil: see Media
	Media   string              // content type of a non-JSON response, or several separated by ", "
	Status  int                 // status on success; 0 means 200
	Long    bool                // streams or waits: exempt from the 30-second timeout
	Page    bool                // HTML page: errors render as pages, and anonymous users go to /login
	Handle  func(r *Request) error

	Bulk     bool // changes several documents, each through Request.ChangeDocument
	Prefetch bool // the review screen may load it before the user reaches the document

	OtherResponses []openapi.Response // JSON responses besides the one with Status, and besides errors
}

// Query describes a query parameter. Its value is a string unless Schema specifies otherwise.
type Query struct {
	Name, About string
	Schema      *openapi3.Schema
}

// toInternal converts r to an entry of the server's routing table.
func (r Route) toInternal() route {
	out := route{
		method: r.Method, path: r.Path, perm: r.Perm, action: r.Action, sees: r.Sees, of: r.Of, summary: r.Summary, body: r.Body, noBody: r.NoBody, upload: r.Upload, form: r.Form,
		answer: r.Answer, media: r.Media, status: r.Status, long: r.Long, page: r.Page, bulk: r.Bulk, prefetch: r.Prefetch, others: r.OtherResponses,
		handler: func(c *call) error { return r.Handle(&Request{c}) },
	}
	for _, q := range r.Query {
		if q.Schema == nil {
			q.Schema = openapi3.NewStringSchema().WithMaxLength(1000)
		}
		out.params = append(out.params, openapi.Parameter{Name: q.Name, In: openapi3.ParameterInQuery, About: q.About, Schema: q.Schema})
	}
	out.params = append(out.params, r.Params...)
	return out
}

// RouteTable returns the metadata of all routes, without their handlers, for documentation and checks.
func (s *Server) RouteTable() []Route {
	var out []Route
	for _, r := range s.table {
		out = append(out, Route{
			Method: r.method, Path: r.path, Perm: r.perm, Action: r.action, Sees: r.sees, Of: r.of,
			Summary: r.summary, Body: r.body, Answer: r.answer, Page: r.page, Long: r.long,
			Params: r.params, NoBody: r.noBody, Upload: r.upload, Form: r.form, Media: r.media, Status: r.status, OtherResponses: r.others,
		})
	}
	return out
}
