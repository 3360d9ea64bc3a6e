package api

import (
	"bytes"

	"github.com/recto-edge/recto/node/api/openapi"
)

// InspectResponses makes the server call inspect with each response of an operation in its OpenAPI document, before the
// response is sent. Tests use it to compare the responses with the document; see package openapitest.
func (s *Server) InspectResponses(inspect func(openapi.SentResponse)) { s.inspect.Store(&inspect) }

// Operation returns the input from which the route's part of the OpenAPI document is generated.
func (r Route) Operation() openapi.Operation { return r.toInternal().toOperation() }

// inspectResponse passes the finished response to the function of InspectResponses, if there is one.
func (c *call) inspectResponse() {
	inspect := c.s.inspect.Load()
	if inspect == nil || c.route.responseSpec == nil || c.Method() != c.route.method { // HEAD is not described
		return
	}
	op, err := c.route.responseSpec()
	if err != nil {
		panic(err) // only tests inspect responses
	}
	res := c.Response()
	sent := openapi.SentResponse{Operation: op, Status: res.StatusCode(), ContentType: string(res.Header.ContentType())}
	sent.IsShort = c.Query(openapi.ViewParameter) == shortView
	if sent.Streamed = res.IsBodyStream(); !sent.Streamed {
		sent.Body = bytes.Clone(res.Body())
	}
	(*inspect)(sent)
}
