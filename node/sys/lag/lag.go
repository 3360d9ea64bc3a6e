// Package lag marks the requests that a node serves although it may lack acknowledged changes.
package lag

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// ErrBehind refuses a request that must not be served from outdated documents.
var ErrBehind = &doc.Error{
	Code: doc.Unavailable, Detail: doc.DetailBehind,
	Message: "this node may lack recent changes: try again in a few seconds, or use another node",
}

type contextKey struct{}

// NewContext returns ctx with the information whether the node is behind.
func NewContext(ctx context.Context, isBehind bool) context.Context {
	return context.WithValue(ctx, contextKey{}, isBehind)
}

// IsBehind reports whether the request of ctx may read outdated documents.
func IsBehind(ctx context.Context) bool { return ctx.Value(contextKey{}) == true }

// RequireCurrent returns ErrBehind if IsBehind(ctx).
func RequireCurrent(ctx context.Context) error {
	if IsBehind(ctx) {
		return ErrBehind
	}
	return nil
}
