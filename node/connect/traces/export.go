package traces

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	resource "go.opentelemetry.io/proto/otlp/resource/v1"
	trace "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
	"github.com/recto-edge/recto/node/sys/retryafter"
)

const (
	protobufType = "application/x-protobuf"
	maxResponse  = 1 << 16 // bytes
)

// retryableStatuses are the only HTTP statuses after which OTLP allows a request to be repeated.
var retryableStatuses = []int{http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout}

// exporter sends spans to one collector.
type exporter struct {
	address string
	transport
	client   *http.Client
	resource map[string]string // attributes of the service
	sleep    func(context.Context, time.Duration) bool
}

// newExporter returns the exporter for t. The OTEL_EXPORTER_OTLP_* variables apply only to the endpoint that they
// name, so that their credentials reach no other collector.
func newExporter(t Traces, env environment) (e *exporter, err error) {
	e = &exporter{address: t.Address, sleep: background.Sleep, transport: transport{target: t.dialTarget(), header: http.Header{}, timeout: outbound.RequestTimeout}}
	if t.Address == env.endpoint() {
		if err := env.applyTo(&e.transport); err != nil {
			return nil, err
		}
	}
	if name, value, ok := strings.Cut(t.Header, ":"); ok {
		e.header.Set(strings.TrimSpace(name), strings.TrimSpace(value))
	}
	if e.header.Set("Content-Type", protobufType); e.gzip {
		e.header.Set("Content-Encoding", "gzip")
	}
	if e.resource, err = env.resourceAttributes(); err != nil {
		return nil, err
	}
	if e.client, err = e.target.Client(1); err != nil {
		return nil, err
	}
	e.client.Timeout = e.timeout
	return e, nil
}

// temporaryError is the failure of a request that may be repeated.
type temporaryError struct {
	error
	retryAfter time.Duration // the delay that the collector asked for, or 0
}

// Unwrap returns the cause.
func (e temporaryError) Unwrap() error { return e.error }

// deliver sends spans, and repeats the request after each temporary failure, which it passes to onRetry. It returns
// an error if the collector rejected spans for good, or if ctx has ended.
func (e *exporter) deliver(ctx context.Context, spans []*trace.Span, onRetry func(error)) error {
	// The first delay lasts from half a second to a second, and the longest from five to ten.
	delays := backoff.ExponentialBackOff{InitialInterval: 750 * time.Millisecond, MaxInterval: 7500 * time.Millisecond, Multiplier: 2, RandomizationFactor: 1.0 / 3}
	for {
		err := e.send(ctx, spans)
		var temporary temporaryError
		if !errors.As(err, &temporary) {
			return err
		}
		if ctx.Err() == nil {
			onRetry(err)
		}
		if !e.sleep(ctx, max(temporary.retryAfter, delays.NextBackOff())) {
			return ctx.Err()
		}
	}
}

// send posts spans to the collector once. An empty list serves as a connection test.
func (e *exporter) send(ctx context.Context, spans []*trace.Span) error {
	body, err := e.encode(spans)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, e.address, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header = e.header.Clone()
	res, err := e.client.Do(req)
	if err != nil {
		return temporaryError{error: outbound.Explain(err)}
	}
	defer func() { _ = res.Body.Close() }()
	response, _ := io.ReadAll(io.LimitReader(res.Body, maxResponse)) // the status counts even if the body is cut
	switch {
	case slices.Contains(retryableStatuses, res.StatusCode):
		cause := doc.NewCause("refused_traces", "the tracing system responded with %[1]s", "check that it is running and not overloaded", res.Status)
		return temporaryError{cause, retryafter.Parse(res.Header, time.Now())}
	case res.StatusCode < 200 || res.StatusCode > 299:
		return doc.NewCause("refused_traces", "the tracing system responded with %[1]s", "check its address and the header", res.Status)
	case strings.HasPrefix(res.Header.Get("Content-Type"), protobufType) && countRejectedSpans(response) > 0:
		return doc.NewCause("rejected_spans", "the tracing system rejected some spans (%[1]s)", "look for the reason in its log", strconv.FormatUint(countRejectedSpans(response), 10))
	}
	return nil
}

// encode returns the body of an export request. The spans of each node form one resource.
func (e *exporter) encode(spans []*trace.Span) ([]byte, error) {
	byNode := map[string][]*trace.Span{}
	if len(spans) == 0 {
		byNode[""] = nil
	}
	for _, span := range spans {
		byNode[nodeOf(span)] = append(byNode[nodeOf(span)], span)
	}
	var request trace.TracesData // has the wire format of an OTLP export request
	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		attributes := maps.Clone(e.resource)
		if node != "" {
			attributes["service.instance.id"] = node
		}
		service := &resource.Resource{}
		for _, key := range slices.Sorted(maps.Keys(attributes)) {
			service.Attributes = append(service.Attributes, stringAttribute(key, attributes[key]))
		}
		request.ResourceSpans = append(request.ResourceSpans, &trace.ResourceSpans{Resource: service, ScopeSpans: []*trace.ScopeSpans{{Spans: byNode[node]}}})
	}
	body, err := proto.Marshal(&request)
	if err != nil || !e.gzip {
		return body, err
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, err = w.Write(body)
	err = errors.Join(err, w.Close())
	return compressed.Bytes(), err
}

// countRejectedSpans returns partial_success.rejected_spans of an ExportTraceServiceResponse, or 0. Both are field 1
// of their message. The generated type is not used because its package links gRPC.
func countRejectedSpans(response []byte) uint64 {
	partialSuccess, _ := protowire.ConsumeBytes(findFirstField(response, protowire.BytesType))
	rejected, _ := protowire.ConsumeVarint(findFirstField(partialSuccess, protowire.VarintType))
	return rejected
}

// findFirstField returns the rest of a protobuf message from the value of field 1, or nil if there is no such field
// of the given type.
func findFirstField(message []byte, want protowire.Type) []byte {
	for len(message) > 0 {
		number, typ, length := protowire.ConsumeField(message)
		if length < 0 {
			return nil
		}
		if _, _, tagLength := protowire.ConsumeTag(message); number == 1 && typ == want {
			return message[tagLength:]
		}
		message = message[length:]
	}
	return nil
}
