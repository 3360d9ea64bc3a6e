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

	headerErasedType    = "Recto-Erased-Type"
	headerErasedSender  = "Recto-Erased-Sender"
	headerErasedHistory = "Recto-Erased-History"
)

// Origin names the machines that produced a revision. Only the log holds it, so it is empty for revisions that were
// restored, or appended without it.
type Origin struct {
	Node   string // name of the node that appended the revision
	Worker string // name of the remote worker that read the pages, if any

	// ErasedType and ErasedSender are set for a tombstone. They decide in which access scopes the document was.
	ErasedType, ErasedSender string
	// ErasedHistory is set for a tombstone. It encodes the states and types that the document has had.
	ErasedHistory string
}

// erasedKey is the context key of WithErased.
type erasedKey struct{}

// WithErased returns a context for appending or restoring a tombstone with the members of erased that describe its document.
func WithErased(ctx context.Context, erased Origin) context.Context {
	return context.WithValue(ctx, erasedKey{}, erased)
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
	setErased(ctx, h)
}

// setErased records the value of WithErased in a message's header.
func setErased(ctx context.Context, h nats.Header) {
	if erased, ok := ctx.Value(erasedKey{}).(Origin); ok {
		h.Set(headerErasedType, url.QueryEscape(erased.ErasedType))
		h.Set(headerErasedSender, url.QueryEscape(erased.ErasedSender))
		h.Set(headerErasedHistory, url.QueryEscape(erased.ErasedHistory))
	}
}

// originOf returns the origin in a message's header. A malformed name is left empty.
func originOf(h nats.Header) (o Origin) {
	o.Node, _ = url.QueryUnescape(h.Get(headerNode))
	o.Worker, _ = url.QueryUnescape(h.Get(headerWorker))
	o.ErasedType, _ = url.QueryUnescape(h.Get(headerErasedType))
	o.ErasedSender, _ = url.QueryUnescape(h.Get(headerErasedSender))
	o.ErasedHistory, _ = url.QueryUnescape(h.Get(headerErasedHistory))
	return o
}
