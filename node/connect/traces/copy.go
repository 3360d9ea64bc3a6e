package traces

import (
	"context"

	trace "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// pendingCopies lists, in log order, the revisions that have been traced but not yet copied to Postgres.
type pendingCopies []pendingCopy

// pendingCopy is the log position of a revision and its unfinished "copy" span.
type pendingCopy struct {
	seq  uint64
	span *trace.Span // covers the write to Postgres
}

// add starts the "copy" span of a revision. If the list is full, it drops the oldest entry.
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

// checkpoint returns the log position that can be acknowledged as exported to the tracing system: last, or the
// position before the first revision whose Postgres span is still open, so that such revisions are traced again
// after a failure.
func (c pendingCopies) checkpoint(last uint64) uint64 {
	if len(c) > 0 {
		return min(last, c[0].seq-1)
	}
	return last
}
