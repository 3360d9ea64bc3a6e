package api

import (
	"bytes"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
)

// InspectResponses makes the server call inspect with each response of an operation in its OpenAPI document, before the
// response is sent. Tests use it to compare the responses with the document; see package openapitest.
func (s *Server) InspectResponses(inspect func(openapi.SentResponse)) { s.inspect.Store(&inspect) }

// inspectResponse passes the finished response to the function of InspectResponses, if there is one.
func (c *call) inspectResponse() {
	inspect := c.s.inspect.Load()
	if inspect == nil || c.route.page {
		return
	}
	var op *openapi3.Operation
	if path := c.s.spec.Paths.Value(openapi.Template(c.route.path)); path != nil {
		op = path.GetOperation(c.Method())
	}
	if op == nil {
		return
	}
	res := c.Response()
	sent := openapi.SentResponse{Operation: op, Status: res.StatusCode(), ContentType: string(res.Header.ContentType())}
	if sent.Streamed = res.IsBodyStream(); !sent.Streamed {
		sent.Body = bytes.Clone(res.Body())
	}
	(*inspect)(sent)
}
