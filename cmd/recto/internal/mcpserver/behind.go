package mcpserver

import (
	"context"
	"sync/atomic"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/recto-edge/recto/node/client"
)

const behindWarning = "Warning: this result may be outdated, because the Recto node could not confirm that it has the latest changes. " +
	"Report this together with any value that you use."

// warnIfBehind is a middleware that appends behindWarning to a tool's result if a node has marked one of its responses.
func warnIfBehind(next mcp.MethodHandler) mcp.MethodHandler {
	return func(ctx context.Context, method string, req mcp.Request) (mcp.Result, error) {
		var isBehind atomic.Bool
		result, err := next(client.OnBehind(ctx, func() { isBehind.Store(true) }), method, req)
		if call, ok := result.(*mcp.CallToolResult); ok && call != nil && isBehind.Load() {
			call.Content = append(call.Content, &mcp.TextContent{Text: behindWarning})
		}
		return result, err
	}
}
