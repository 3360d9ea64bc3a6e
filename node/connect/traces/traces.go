// Package traces exports the processing of each document as OpenTelemetry traces (OTLP over HTTP).
//
// Spans are derived from the document log, which records each step and its time. A trace is therefore complete
// even if nodes crashed, and tracing does not slow extraction. Spans never include document contents.
package traces

import (
	"bytes"
	"context"
	"crypto/sha256"
	"embed"
	"encoding/binary"
	"encoding/hex"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	common "go.opentelemetry.io/proto/otlp/common/v1"
	resource "go.opentelemetry.io/proto/otlp/resource/v1"
	trace "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/dial"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json
var texts embed.FS

// Kind is the connection kind for tracing systems.
var Kind = connect.Named[Traces]{
	Name: "traces", Summary: "send a trace of each document to a tracing system (OpenTelemetry)", Texts: texts,
	Listing: connect.Listing{Group: connect.Monitoring, Icon: "status", Manual: "operate.md#send-logs-and-traces"},
	Fields: []connect.Field{
		{Name: "address", Example: "https://traces.example:4318/v1/traces", Form: connect.Text, About: "OTLP/HTTP endpoint"},
		{Name: "header", Form: connect.Secret, About: "HTTP header for authentication, such as Authorization: Bearer …"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
}.Kind()

const (
	batchSize  = 200         // spans per export request
	batchWait  = time.Second // wait for further revisions
	maxTracked = 10_000      // documents whose previous step is remembered
)

// Traces holds the settings of a connection to one OTLP collector.
type Traces struct {
	// Address is the collector's URL.
	Address string `json:"address"`
	Header  string `json:"header,omitempty"` // an extra HTTP header for each request, as NAME: VALUE
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the collector's certificate authority.
	Trust string `json:"trust,omitempty"`
}

// DisplayAddress returns the URL of the OTLP collector. It implements connect.System.
func (t Traces) DisplayAddress() string { return t.Address }

// dialTarget returns the connection policy for the collector.
func (t Traces) dialTarget() dial.Target {
	return dial.Target{Private: t.Private, CA: t.Trust, Plain: strings.HasPrefix(t.Address, "http:")}
}

// Check returns Invalid if the collector's URL, header or network settings are malformed.
func (t Traces) Check() error {
	u, err := url.Parse(t.Address)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Scheme != "https" && (u.Scheme != "http" || len(t.Private) == 0) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form https://traces.example:4318/v1/traces")
	}
	if name, value, ok := strings.Cut(t.Header, ":"); t.Header != "" && (!ok || strings.ContainsAny(name+value, "\r\n") || strings.TrimSpace(name) == "") {
		return doc.Errorf(doc.Invalid, "a header has the form NAME: VALUE")
	}
	return t.dialTarget().Check()
}

// Test checks that the collector accepts an empty export request.
func (t Traces) Test(ctx context.Context) error {
	c, err := t.dialTarget().Client(1)
	if err != nil {
		return err
	}
	return t.exportSpans(ctx, c, nil)
}

// Run follows the document log and exports each document's processing steps as spans until ctx ends or an export
// fails.
func (t Traces) Run(ctx context.Context, task *connect.Task) error {
	c, err := t.dialTarget().Client(1)
	if err != nil {
		return err
	}
	lastStepEnd := map[doc.ID]time.Time{} // when the last step of a document ended
	var pending pendingCopies
	for lastSeq, acked := uint64(0), uint64(0); ; {
		var spans []*trace.Span
		last := uint64(0)
		for len(spans) < batchSize {
			rev, ok, err := task.Next(ctx, batchWait)
			if err != nil {
				return err
			}
			if !ok {
				break
			}
			revSpans := spansForRevision(rev.Record, lastStepEnd[rev.Record.ID])
			if len(revSpans) > 0 {
				pending.add(rev.Seq, rev.Record)
			}
			spans, last = append(spans, revSpans...), rev.Seq
			if len(lastStepEnd) >= maxTracked {
				clear(lastStepEnd)
			}
			lastStepEnd[rev.Record.ID] = rev.Record.UpdatedAt
		}
		lastSeq = max(lastSeq, last)
		if spans = append(spans, pending.takeFinished(ctx, task)...); len(spans) > 0 {
			if err := t.exportSpans(ctx, c, spans); err != nil {
				return err
			}
		}
		if at := pending.checkpoint(lastSeq); at != acked {
			task.Ack(at)
			acked = at
		}
	}
}

// spansForRevision returns the tracing spans for the processing step that produced the document revision r, such
// as extraction or review. prevEnd is when the document's previous step ended. The document's root span, which
// marks its arrival, is included too. It returns nil while the document is still queued or being read. Span IDs
// are deterministic, so a repeated export yields the same spans.
func spansForRevision(r doc.Record, prevEnd time.Time) []*trace.Span {
	if r.State == doc.StateQueued || r.State == doc.StateReading || r.State == doc.StateReceived {
		return nil // covered by the spans of a later revision
	}
	id, arrival, parent := traceIDs(r)
	root := &trace.Span{
		TraceId: id, SpanId: arrival, ParentSpanId: parent, Name: "arrive", Kind: trace.Span_SPAN_KIND_SERVER, StartTimeUnixNano: unixNanos(r.ReceivedAt), EndTimeUnixNano: unixNanos(r.ReceivedAt),
		Attributes: []*common.KeyValue{stringAttribute("recto.document", string(r.ID)), stringAttribute("recto.channel", r.Channel), intAttribute("recto.bytes", r.Size)},
	}
	end, name := r.UpdatedAt, string(r.State)
	if prevEnd.IsZero() || prevEnd.After(end) {
		prevEnd = r.ReceivedAt
	}
	step := func(name string, from, to time.Time, attrs ...*common.KeyValue) *trace.Span {
		return &trace.Span{
			TraceId: id, SpanId: deriveID(string(r.ID), name, r.Revision)[:8], ParentSpanId: arrival, Name: name, Kind: trace.Span_SPAN_KIND_INTERNAL,
			StartTimeUnixNano: unixNanos(from), EndTimeUnixNano: unixNanos(to), Attributes: append(attrs, revisionAttributes(r)...),
		}
	}
	if r.By != "worker" || r.Result == nil {
		if r.Review != nil && r.Review.By == r.By {
			name = "review"
		}
		out := step(name, prevEnd, end)
		if r.State == doc.StateFailed && r.Reason != nil {
			out.Status = &trace.Status{Code: trace.Status_STATUS_CODE_ERROR, Message: string(r.Reason.Code)}
		}
		return []*trace.Span{root, out}
	}
	began := end.Add(-time.Duration(r.Result.TimingsMS["total"]) * time.Millisecond)
	if began.Before(prevEnd) {
		began = prevEnd
	}
	attrs := []*common.KeyValue{stringAttribute("recto.type", r.Result.Type), intAttribute("recto.pages", int64(r.Result.Pages)), intAttribute("recto.models_asked", int64(len(r.Result.Asked)))}
	for _, stage := range slices.Sorted(maps.Keys(r.Result.TimingsMS)) {
		attrs = append(attrs, intAttribute("recto.ms."+stage, int64(r.Result.TimingsMS[stage])))
	}
	spans := []*trace.Span{root, step("wait", prevEnd, began), step("read", began, end, attrs...)}
	if llmTime := time.Duration(r.Result.TimingsMS["asking"]) * time.Millisecond; llmTime > 0 { // the LLM request is the last stage
		ask := step("ask", end.Add(-min(llmTime, end.Sub(began))), end)
		ask.ParentSpanId, ask.Kind = spans[2].SpanId, trace.Span_SPAN_KIND_CLIENT
		spans = append(spans, ask)
	}
	return spans
}

// revisionAttributes returns the span attributes that identify a document's revision.
func revisionAttributes(r doc.Record) []*common.KeyValue {
	return []*common.KeyValue{stringAttribute("recto.document", string(r.ID)), stringAttribute("recto.state", string(r.State)), stringAttribute("recto.by", r.By), intAttribute("recto.revision", int64(r.Revision))} //nolint:gosec // no document has so many
}

// traceIDs returns the OpenTelemetry IDs for tracing document r. id is the trace ID, and arrival is the ID of the
// document's root span. If the upload had a valid traceparent header, id is the uploader's trace ID and parent is
// the uploader's span ID. Otherwise parent is nil.
func traceIDs(r doc.Record) (id, arrival, parent []byte) {
	sum := deriveID(string(r.ID), "trace", 0)
	id, arrival = sum[:16], deriveID(string(r.ID), "arrive", 0)[:8]
	if parts := strings.Split(r.Traceparent, "-"); len(parts) == 4 {
		callerTrace, err1 := hex.DecodeString(parts[1])
		span, err2 := hex.DecodeString(parts[2])
		if err1 == nil && err2 == nil && len(callerTrace) == 16 && len(span) == 8 {
			return callerTrace, arrival, span
		}
	}
	return id, arrival, nil
}

// deriveID returns a hash from which a deterministic trace ID or span ID is taken. It hashes id, the document's
// ID, with the span's name and the document's revision number.
func deriveID(id, name string, revision uint64) []byte {
	sum := sha256.Sum256(binary.BigEndian.AppendUint64([]byte(id+"/"+name+"/"), revision))
	return sum[:]
}

func unixNanos(t time.Time) uint64 { return uint64(max(0, t.UnixNano())) } //nolint:gosec // not below 0

func stringAttribute(key, value string) *common.KeyValue {
	return &common.KeyValue{Key: key, Value: &common.AnyValue{Value: &common.AnyValue_StringValue{StringValue: value}}}
}

func intAttribute(key string, value int64) *common.KeyValue {
	return &common.KeyValue{Key: key, Value: &common.AnyValue{Value: &common.AnyValue_IntValue{IntValue: value}}}
}

// exportSpans posts spans to the collector. An empty list serves as a connection test.
func (t Traces) exportSpans(ctx context.Context, c *http.Client, spans []*trace.Span) error {
	body, err := proto.Marshal(&trace.TracesData{ResourceSpans: []*trace.ResourceSpans{{ // same wire format as an OTLP export request
		Resource: &resource.Resource{Attributes: []*common.KeyValue{stringAttribute("service.name", "recto")}}, ScopeSpans: []*trace.ScopeSpans{{Spans: spans}},
	}}})
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, t.Address, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/x-protobuf")
	if name, value, ok := strings.Cut(t.Header, ":"); ok {
		req.Header.Set(strings.TrimSpace(name), strings.TrimSpace(value))
	}
	res, err := c.Do(req)
	if err != nil {
		return dial.Explain(err)
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<16) // allow connection reuse
	if res.StatusCode < 200 || res.StatusCode > 299 {
		return doc.NewCause("refused_traces", "the tracing system responded with %[1]s", "check its address and the header", res.Status)
	}
	return nil
}
