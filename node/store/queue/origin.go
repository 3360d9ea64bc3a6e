package queue

import (
	"context"
	"net/url"

	"github.com/nats-io/nats.go"
)

// The message headers that hold a revision's Origin.
const (
	headerNode   = "Recto-Node"
	headerWorker = "Recto-Worker"

	headerErasedType   = "Recto-Erased-Type"
	headerErasedSender = "Recto-Erased-Sender"
)

// Origin names the machines that produced a revision. Only the log holds it, so it is empty for revisions that an
// earlier version wrote or that were restored.
type Origin struct {
	Node   string // name of the node that appended the revision
	Worker string // name of the remote worker that read the pages, if any

	// ErasedType and ErasedSender are set for a tombstone. They decide in which access scopes the document was.
	ErasedType, ErasedSender string
}

// erasedKey is the context key of WithErased.
type erasedKey struct{}

// WithErased returns a context for appending the tombstone of a document that had the given type and sender.
func WithErased(ctx context.Context, docType, sender string) context.Context {
	return context.WithValue(ctx, erasedKey{}, Origin{ErasedType: docType, ErasedSender: sender})
}

// remoteWorkerKey is the context key of WithRemoteWorker.
type remoteWorkerKey struct{}

// WithRemoteWorker returns a context whose appended revisions name *name as their remote worker. The caller may set
// *name once the worker is known, but not during an append.
func WithRemoteWorker(ctx context.Context, name *string) context.Context {
	return context.WithValue(ctx, remoteWorkerKey{}, name)
}

// setOrigin records this node, and the values of WithRemoteWorker and WithErased, in a message's header.
func (q *Queue) setOrigin(ctx context.Context, h nats.Header) {
	if q.cfg.DisplayName != "" {
		h.Set(headerNode, url.QueryEscape(q.cfg.DisplayName))
	}
	if name, ok := ctx.Value(remoteWorkerKey{}).(*string); ok && *name != "" {
		h.Set(headerWorker, url.QueryEscape(*name))
	}
	if erased, ok := ctx.Value(erasedKey{}).(Origin); ok {
		h.Set(headerErasedType, url.QueryEscape(erased.ErasedType))
		h.Set(headerErasedSender, url.QueryEscape(erased.ErasedSender))
	}
}

// originOf returns the origin in a message's header. A malformed name is left empty.
func originOf(h nats.Header) (o Origin) {
	o.Node, _ = url.QueryUnescape(h.Get(headerNode))
	o.Worker, _ = url.QueryUnescape(h.Get(headerWorker))
	o.ErasedType, _ = url.QueryUnescape(h.Get(headerErasedType))
	o.ErasedSender, _ = url.QueryUnescape(h.Get(headerErasedSender))
	return o
}
