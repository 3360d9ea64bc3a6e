// Package openapitest validates the responses of a server under test against its OpenAPI document. It is not in the binary.
package openapitest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"

	"github.com/recto-edge/recto/node/api/openapi"
)

// Server is an API server or a node.
type Server interface {
	InspectResponses(inspect func(openapi.SentResponse))
}

// ValidateResponses fails the test, when it ends, for each response of server that contradicts the OpenAPI document.
func ValidateResponses(t testing.TB, server Server) {
	t.Helper()
	var problems sync.Map
	server.InspectResponses(func(sent openapi.SentResponse) {
		if err := Validate(t.Context(), sent); err != nil {
			reason, _, _ := strings.Cut(err.Error(), "\nSchema:") // the rest repeats the schema and the body
			problems.Store(fmt.Sprintf("%s, status %d: %s", sent.Operation.OperationID, sent.Status, reason), true)
		}
	})
	t.Cleanup(func() {
		for problem := range problems.Range {
			t.Errorf("a response contradicts the OpenAPI document: %s", problem)
		}
	})
}

// Validate returns an error unless the operation declares the response's status and content type, and a JSON body matches
// its schema.
func Validate(ctx context.Context, sent openapi.SentResponse) error {
	if sent.Status == http.StatusNotModified {
		return nil
	}
	declared := sent.Operation.Responses.Status(sent.Status)
	if declared == nil && sent.Status >= http.StatusBadRequest {
		declared = sent.Operation.Responses.Default()
	}
	if declared == nil {
		return fmt.Errorf("the status %d is not declared", sent.Status)
	}
	if len(declared.Value.Content) == 0 {
		if len(sent.Body) > 0 || sent.Streamed {
			return fmt.Errorf("no body is declared, but the response has one of type %s", sent.ContentType)
		}
		return nil
	}
	media, _, _ := mime.ParseMediaType(sent.ContentType)
	content := declared.Value.Content.Get(media)
	if content == nil {
		return fmt.Errorf("the content type %q is not declared", sent.ContentType)
	}
	if sent.Streamed || sent.IsShort || content.Schema.Value.Type.Is(openapi3.TypeString) {
		return nil
	}
	return openapi3filter.ValidateResponse(ctx, &openapi3filter.ResponseValidationInput{
		RequestValidationInput: &openapi3filter.RequestValidationInput{
			Request: &http.Request{Method: http.MethodGet},
			Route:   &routers.Route{Spec: &openapi3.T{OpenAPI: "3.0.3"}, Operation: sent.Operation},
		},
		Status: sent.Status, Header: http.Header{"Content-Type": {sent.ContentType}}, Body: io.NopCloser(bytes.NewReader(sent.Body)),
	})
}
