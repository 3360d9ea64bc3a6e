package traces

import (
	"context"
	"crypto/rand"
	"os"
	"sync"
	"sync/atomic"

	common "go.opentelemetry.io/proto/otlp/common/v1"
	trace "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// maxPendingSpans limits the spans of operations that wait in memory for a slow collector.
const maxPendingSpans = 4096

// withOperations returns k with a connection that also exports the operations of its node.
func withOperations(k connect.Kind) connect.Kind {
	open := k.Open
	k.Open = func(site connect.Site) connect.Connection {
		sampler, _ := environment(os.Getenv).sampler() // an invalid one samples nothing, and Run reports it
		return &operationExporter{
			Connection: open(site), site: site, sampler: sampler, pending: make(chan *trace.Span, maxPendingSpans), tasks: background.New(),
		}
	}
	return k
}

// operationExporter sends the spans of one node's operations to every collector, once. They are not stored, because
// an extraction with a schema leaves nothing on disk.
type operationExporter struct {
	connect.Connection
	site    connect.Site
	sampler sampler
	pending chan *trace.Span
	dropped atomic.Int64 // spans that did not fit into pending since the last export
	tasks   *background.Group
}

// Start implements connect.Connection.
func (o *operationExporter) Start() {
	o.Connection.Start()
	o.tasks.Every(batchWait, o.export)
}

// Stop implements connect.Connection.
func (o *operationExporter) Stop() {
	o.tasks.Stop()
	o.Connection.Stop()
}

// ObserveOperation implements connect.OperationObserver.
func (o *operationExporter) ObserveOperation(op connect.Operation) {
	for _, span := range spansForOperation(op, o.site.Deliver.Member, o.sampler) {
		select {
		case o.pending <- span:
		default:
			o.dropped.Add(1)
		}
	}
}

// export sends the pending spans.
func (o *operationExporter) export(ctx context.Context) {
	if n := o.dropped.Swap(0); n > 0 {
		o.site.Logger.Warn("dropped spans of extractions and renditions because the tracing system is too slow", "spans", n)
	}
	for len(o.pending) > 0 && ctx.Err() == nil {
		spans := make([]*trace.Span, min(len(o.pending), batchSize))
		for i := range spans {
			spans[i] = <-o.pending
		}
		var sends sync.WaitGroup
		for name, collector := range collectors.Settings(o.site) {
			sends.Go(func() {
				if err := collector.sendOnce(ctx, spans); err != nil && ctx.Err() == nil {
					o.site.Logger.Warn("cannot send spans of extractions and renditions; they are dropped", "name", name, "spans", len(spans), "error", err)
				}
			})
		}
		sends.Wait()
	}
}

// spansForOperation returns the spans of an operation on the named node, or none if it is not sampled. They join the
// caller's trace, or else that of the stored document.
func spansForOperation(op connect.Operation, node string, s sampler) []*trace.Span {
	var r doc.Record // determines the trace
	attributes := []*common.KeyValue{stringAttribute(nodeAttribute, node)}
	if r.ID = doc.ID(rand.Text()); op.Document != nil {
		r.ID, r.Traceparent = op.Document.ID, op.Document.Traceparent
		attributes = append(attributes, stringAttribute("recto.document", string(r.ID)))
	}
	if op.Traceparent != "" {
		r.Traceparent = op.Traceparent
	}
	if !s.samples(r) {
		return nil
	}
	id, arrival, parent := traceIDs(r)
	if op.Traceparent == "" && op.Document != nil {
		parent = arrival
	}
	span := &trace.Span{
		TraceId: id, SpanId: newSpanID(), ParentSpanId: parent, Name: op.Name, Kind: trace.Span_SPAN_KIND_SERVER,
		StartTimeUnixNano: unixNanos(op.Start), EndTimeUnixNano: unixNanos(op.End), Attributes: attributes,
	}
	if op.Err != nil {
		span.Status = &trace.Status{Code: trace.Status_STATUS_CODE_ERROR, Message: string(doc.CodeOf(op.Err))}
	}
	if op.Result == nil {
		return []*trace.Span{span}
	}
	span.Attributes = append(span.Attributes, intAttribute("recto.pages", int64(op.Result.Pages)))
	if op.Result.Usage.Questions == 0 {
		return []*trace.Span{span}
	}
	chat := &trace.Span{
		TraceId: id, SpanId: newSpanID(), ParentSpanId: span.SpanId, Name: "chat", Kind: trace.Span_SPAN_KIND_CLIENT,
		StartTimeUnixNano: unixNanos(op.End.Add(-op.LLMTime)), EndTimeUnixNano: unixNanos(op.End),
		Attributes: []*common.KeyValue{stringAttribute(nodeAttribute, node)},
	}
	describeLLMRequests(chat, op.Result)
	return []*trace.Span{span, chat}
}

// newSpanID returns a random span ID.
func newSpanID() []byte {
	id := make([]byte, 8)
	_, _ = rand.Read(id) // never fails
	return id
}
