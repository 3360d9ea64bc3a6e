package client

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestExtractChecked(t *testing.T) {
	const unchecked = `, "unchecked": [{"code": "unchecked", "pointer": "/n"}]`
	for name, c := range map[string]struct {
		status  int
		members string
		want    error
	}{
		"checked":    {200, `"complete": true`, nil},
		"unchecked":  {200, `"complete": true` + unchecked, ErrUnchecked},
		"doubtful":   {422, `"complete": true, "doubts": [{"code": "disputed"}]` + unchecked, ErrDoubtful},
		"incomplete": {422, `"complete": false` + unchecked, ErrDoubtful},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(c.status)
			_, _ = fmt.Fprintf(w, `{"data": {"n":1}, %s}`, c.members)
		}))
		t.Cleanup(server.Close)
		client, err := New(server.URL, "key", TLS{})
		if err != nil {
			t.Fatal(err)
		}
		got, err := client.ExtractChecked(t.Context(), strings.NewReader("text"), 4, []byte(`{}`))
		if !errors.Is(err, c.want) || string(got.Data) != `{"n":1}` {
			t.Errorf("%s: got %s and the error %v, want the data and %v", name, got.Data, err, c.want)
		}
	}
}
