package egress

import "context"

type transientKey struct{}

// WithoutBodies returns a context whose requests are logged without their bodies. It is for files that are not stored:
// erasure, which starts from a stored document, could not reach their bodies.
func WithoutBodies(ctx context.Context) context.Context {
	return context.WithValue(ctx, transientKey{}, true)
}

// keepsBodies reports whether the bodies of the requests of ctx may be retained.
func keepsBodies(ctx context.Context) bool { return ctx.Value(transientKey{}) == nil }
