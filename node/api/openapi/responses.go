package openapi

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/doc"
)

const octetStream = "application/octet-stream"

// ViewParameter is the name of the query parameter with which a caller asks for doc.ShortResult in place of the declared
// response. The declared response is no union, because that would change the types of generated clients.
const ViewParameter = "view"

// Response describes a JSON response of an operation besides its usual one and its errors.
type Response struct {
	Status int
	About  string
	Body   any // a zero value of the JSON body
}

// SentResponse is a response that the server has produced for an operation.
type SentResponse struct {
	Operation   *openapi3.Operation
	Status      int
	ContentType string
	Streamed    bool // the body is not available
	IsShort     bool // the request has asked for the short view, which Operation does not declare
	Body        []byte
}

// addResponses adds the success and error responses of r to op.
func (g generator) addResponses(op *openapi3.Operation, r *Operation) error {
	op.Responses = openapi3.NewResponsesWithCapacity(2)
	if op.Parameters.GetByInAndName(openapi3.ParameterInQuery, ViewParameter) != nil {
		if _, err := g.schemas.SchemaFor(doc.ShortResult{}); err != nil {
			return err
		}
	}
	usual := Response{Status: cmp.Or(r.Status, http.StatusOK), About: "Success.", Body: r.Response}
	for _, described := range append([]Response{usual, {About: "An error.", Body: g.failure}}, r.OtherResponses...) {
		response := openapi3.NewResponse().WithDescription(described.About)
		switch {
		case described.Body != nil:
			schema, err := g.schemas.SchemaFor(described.Body)
			if err != nil {
				return err
			}
			response.WithJSONSchemaRef(schema)
		case r.Media != "":
			response.WithContent(fileContent(r.Media))
		}
		name := "default"
		if described.Status != 0 {
			name = strconv.Itoa(described.Status)
		}
		op.Responses.Set(name, &openapi3.ResponseRef{Value: response})
	}
	return nil
}

// fileContent describes a body that has one of the comma-separated media types. application/octet-stream stands for a file
// of any type. It is added to every other binary type, because some client generators know no other.
func fileContent(mediaTypes string) openapi3.Content {
	content := openapi3.Content{}
	binary := func(media string) {
		content[media] = openapi3.NewMediaType().WithSchema(openapi3.NewStringSchema().WithFormat("binary"))
	}
	for media := range strings.SplitSeq(mediaTypes, ", ") {
		switch {
		case media == "application/json":
			content[media] = openapi3.NewMediaType().WithSchema(openapi3.NewObjectSchema())
		case strings.HasPrefix(media, "text/"):
			content[media] = openapi3.NewMediaType().WithSchema(openapi3.NewStringSchema())
		case media == octetStream:
			binary("*/*")
			fallthrough
		default:
			binary(media)
			binary(octetStream)
		}
	}
	return content
}
