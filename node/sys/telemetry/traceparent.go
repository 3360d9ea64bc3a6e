package telemetry

import (
	"context"
	"regexp"
)

// traceparentPattern matches version 00 of the W3C traceparent header.
var traceparentPattern = regexp.MustCompile(`^00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$`)

type traceparentKey struct{}

// WithTraceparent returns a context that carries a caller's traceparent header. It ignores an invalid header.
func WithTraceparent(ctx context.Context, header string) context.Context {
	if !traceparentPattern.MatchString(header) {
		return ctx
	}
	return context.WithValue(ctx, traceparentKey{}, header)
}

// Traceparent returns the traceparent header that ctx carries, or "".
func Traceparent(ctx context.Context) string {
	header, _ := ctx.Value(traceparentKey{}).(string)
	return header
}
