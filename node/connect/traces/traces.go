// Package traces exports the processing of each document as OpenTelemetry traces (OTLP over HTTP).
//
// Spans are derived from the document log, which records each step and its time. A trace is therefore complete
// even if nodes crashed, and tracing does not slow extraction. Each node sends the spans of work that the log does not
// record itself (operations.go). Spans never include document contents.
package traces

import (
	"context"
	"embed"
	"net/url"
	"os"
	"strings"
	"time"

	trace "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

// Kind is the connection kind for tracing systems.
var Kind = withOperations(collectors.Kind())

// collectors defines the settings of the connections.
var collectors = connect.Named[Traces]{
	Name: "traces", Summary: "send a trace of each document to a tracing system (OpenTelemetry)", Texts: texts,
	Listing: connect.Listing{Group: connect.Outputs, Icon: "status", Manual: "operate.md#send-logs-and-traces"},
	Fields: []connect.Field{
		{Name: "address", Example: "https://traces.example:4318/v1/traces", Form: connect.Text, About: "OTLP/HTTP endpoint"},
		{Name: "header", Form: connect.Secret, About: "HTTP header for authentication, such as Authorization: Bearer …"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
	Preset: environment(os.Getenv).preset,
}

const (
	batchSize = 200         // spans per export request
	batchWait = time.Second // wait for further revisions
	// maxBatchRevisions bounds a batch when sampling leaves few spans.
	maxBatchRevisions = 2000
	maxTracked        = 10_000 // documents whose previous step is remembered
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
func (t Traces) dialTarget() outbound.Target {
	return outbound.Target{Private: t.Private, CA: t.Trust}
}

// Check returns Invalid if the collector's URL, header or network settings are malformed.
func (t Traces) Check() error {
	u, err := url.Parse(t.Address)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Scheme != "https" && u.Scheme != "http" {
		return doc.Errorf(doc.Invalid, "invalid address: use the form https://traces.example:4318/v1/traces")
	}
	if u.Scheme == "http" && len(t.Private) == 0 {
		return outbound.PrivateAddressRequired("http works only inside your network: use https, or also enter the server's IP address")
	}
	if name, value, ok := strings.Cut(t.Header, ":"); t.Header != "" && (!ok || strings.ContainsAny(name+value, "\r\n") || strings.TrimSpace(name) == "") {
		return doc.Errorf(doc.Invalid, "a header has the form NAME: VALUE")
	}
	return t.dialTarget().Check()
}

// Test checks that the collector accepts an empty export request.
func (t Traces) Test(ctx context.Context) error { return t.sendOnce(ctx, nil) }

// sendOnce sends spans to the collector, without a retry.
func (t Traces) sendOnce(ctx context.Context, spans []*trace.Span) error {
	e, err := newExporter(t, os.Getenv)
	if err != nil {
		return err
	}
	defer e.client.CloseIdleConnections()
	return e.send(ctx, spans)
}

// exportMark is the end of the revisions whose spans have been exported. It is saved while the task's checkpoint
// stays behind for spans that wait for PostgreSQL, so that a restart does not repeat the other spans.
type exportMark struct {
	Seq    uint64    `json:"seq"`
	Latest time.Time `json:"latest"` // the latest change; sequence numbers start again if the log is recreated
}

// covers reports whether the spans of rev have been exported.
func (m exportMark) covers(rev record.Revision) bool {
	return rev.Seq <= m.Seq && !rev.Record.UpdatedAt.After(m.Latest)
}

// spanSource turns the revisions of the document log into spans.
type spanSource struct {
	sampler     sampler
	exported    exportMark           // by an earlier run
	read        exportMark           // the end of the revisions that were added
	lastStepEnd map[doc.ID]time.Time // when the last step of a document ended
	pending     pendingCopies
}

// add returns the spans of the next revision in the log.
func (s *spanSource) add(rev record.Revision) []*trace.Span {
	r := rev.Record
	if s.read.Seq = rev.Seq; r.UpdatedAt.After(s.read.Latest) {
		s.read.Latest = r.UpdatedAt
	}
	if !s.sampler.samples(r) {
		return nil
	}
	spans := spansForRevision(rev, s.lastStepEnd[r.ID])
	if r.State.Settled() {
		s.pending.add(rev.Seq, r)
	}
	if len(s.lastStepEnd) >= maxTracked {
		clear(s.lastStepEnd)
	}
	if r.State != doc.StateReading { // the span "wait" begins when the document is queued
		s.lastStepEnd[r.ID] = r.UpdatedAt
	}
	if s.exported.covers(rev) {
		return nil
	}
	return spans
}

// nextBatch returns the spans of the next revisions, once there are batchSize spans or no revision arrives.
func (s *spanSource) nextBatch(ctx context.Context, task *connect.Task) (spans []*trace.Span, err error) {
	for read := 0; len(spans) < batchSize && read < maxBatchRevisions; read++ {
		rev, ok, err := task.Next(ctx, batchWait)
		if err != nil {
			return nil, err
		}
		if !ok {
			break
		}
		spans = append(spans, s.add(rev)...)
	}
	return append(spans, s.pending.takeFinished(ctx, task)...), nil
}

// Run follows the document log and exports each document's processing steps as spans until ctx ends or the log cannot
// be read. Spans that the collector rejects are dropped, and the connection shows the error until an export succeeds.
func (t Traces) Run(ctx context.Context, task *connect.Task) error {
	e, err := newExporter(t, os.Getenv)
	if err != nil {
		return err
	}
	defer e.client.CloseIdleConnections()
	source := spanSource{lastStepEnd: map[doc.ID]time.Time{}}
	if source.sampler, err = environment(os.Getenv).sampler(); err != nil {
		return err
	}
	task.LoadState(&source.exported)
	failing := true // so that the first success clears an error that an earlier run saved
	markFailed := func(err error) { failing = true; task.MarkFailed(ctx, err) }
	export := func(spans []*trace.Span) (interrupted bool) {
		switch err := e.deliver(ctx, spans, markFailed); {
		case err != nil && ctx.Err() != nil:
			return true
		case err != nil:
			markFailed(err)
		case failing:
			failing = false
			task.MarkHealthy(ctx)
		}
		return false
	}
	if export(nil) { // shows a wrong address or header at once, also after a change of leader
		return ctx.Err()
	}
	for acked := uint64(0); ; {
		spans, err := source.nextBatch(ctx, task)
		if err != nil {
			return err
		}
		if len(spans) > 0 && export(spans) {
			return ctx.Err()
		}
		if at := source.pending.checkpoint(source.read.Seq); at != acked {
			task.Ack(at)
			acked = at
		}
		if len(spans) > 0 && acked < source.read.Seq && source.read.Latest.After(source.exported.Latest) {
			task.SaveState(ctx, source.read)
		}
	}
}
