package mcpserver

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/client"
)

func TestWarnIfBehind(t *testing.T) {
	t.Parallel()
	for header, warnings := range map[string]int{"": 0, "true": 1} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set(api.BehindHeader, header)
			fmt.Fprint(w, "{}")
		}))
		defer server.Close()
		node, err := client.New(server.URL, "", client.TLS{})
		check(t, err)
		defer node.Close()
		result := &mcp.CallToolResult{}
		_, err = warnIfBehind(func(ctx context.Context, _ string, _ mcp.Request) (mcp.Result, error) {
			_, err := node.Overview(ctx)
			return result, err
		})(t.Context(), "tools/call", nil)
		if check(t, err); len(result.Content) != warnings {
			t.Errorf("with the header %q, the result has %d warnings, want %d", header, len(result.Content), warnings)
		}
	}
}
