package openapitest

import (
	"net/http"
	"testing"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
)

type item struct {
	Name  string   `json:"name"`
	Lists []string `json:"lists"`
	Tags  []string `json:"tags,omitempty"`
}

func TestValidate(t *testing.T) {
	t.Parallel()
	route := openapi.Operation{Method: http.MethodGet, Path: "/item", Perm: auth.Public, Response: item{}}
	op, err := route.ResolveResponses(item{})
	if err != nil {
		t.Fatal(err)
	}
	const json = "application/json"
	for _, test := range []struct {
		status      int
		media, body string
		valid       bool
	}{
		{200, json, `{"name":"a","lists":null}`, true},
		{200, json, `{"tags":null}`, false},
		{200, json, `[{"name":"a"}]`, false},
		{200, json, `{"other":1}`, false},
		{200, "text/csv", `name`, false},
		{201, json, `{}`, false},
		{404, json, `{}`, true},
	} {
		sent := openapi.SentResponse{Operation: op, Status: test.status, ContentType: test.media, Body: []byte(test.body)}
		if err := Validate(t.Context(), sent); (err == nil) != test.valid {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}
