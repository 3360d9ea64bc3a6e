package traces

import (
	"context"

	trace "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// pendingCopies holds the open tracing spans of the document revisions that are still waiting to be copied to
// PostgreSQL, in log order.
type pendingCopies []pendingCopy

// pendingCopy is the open tracing span that measures how long one document revision takes to reach the PostgreSQL
// copy.
type pendingCopy struct {
	// seq is the revision's sequence number in the document log.
	seq  uint64
	span *trace.Span // covers the write to Postgres
}

// add starts a tracing span that measures how long the document revision r takes to be copied to PostgreSQL. seq
// is the revision's sequence number in the document log. If the list is full, the oldest span is dropped.
func (c *pendingCopies) add(seq uint64, r doc.Record) {
	id, arrivalSpan, _ := traceIDs(r)
	if len(*c) == maxTracked {
		*c = (*c)[1:]
	}
	*c = append(*c, pendingCopy{seq, &trace.Span{
		TraceId: id, SpanId: deriveID(string(r.ID), "copy", r.Revision)[:8], ParentSpanId: arrivalSpan, Name: "copy", Kind: trace.Span_SPAN_KIND_CLIENT,
		StartTimeUnixNano: unixNanos(r.UpdatedAt), Attributes: revisionAttributes(r),
	}})
}

// takeFinished removes the revisions that have reached Postgres and returns their ended spans. If copying to
// Postgres is off, it clears the list.
func (c *pendingCopies) takeFinished(ctx context.Context, task *connect.Task) (out []*trace.Span) {
	if len(*c) == 0 {
		return nil
	}
	seq, at, on := task.PostgresPosition(ctx)
	if !on {
		*c = nil
	}
	for len(*c) > 0 && (*c)[0].seq <= seq {
		s := (*c)[0].span
		s.EndTimeUnixNano = max(unixNanos(at), s.StartTimeUnixNano)
		out, *c = append(out, s), (*c)[1:]
	}
	return out
}

// checkpoint returns the sequence number in the document log up to which tracing is complete. last is the sequence
// number of the last revision read, and is normally the result. If some revisions still wait to be copied to
// PostgreSQL, the result is the number just before the first of them. Those revisions are then traced again after
// a restart.
func (c pendingCopies) checkpoint(last uint64) uint64 {
	if len(c) > 0 {
		return min(last, c[0].seq-1)
	}
	return last
}
