package e2e_test

import (
	"bytes"
	"context"
	"encoding/hex"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	trace "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/traces"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

const (
	callerTraceID = "0af7651916cd43dd8448eb211c80319c"
	callerSpanID  = "b7ad6b7169203331"
)

// tracedRequest sends a request as part of the caller's trace, and returns the response's status and body.
func (s schemaSite) tracedRequest(method, path, contentType string, body io.Reader) (int, string) {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, body)
	s.check(err)
	req.Header.Set("Authorization", "Bearer "+s.key)
	req.Header.Set("Content-Type", contentType)
	req.Header.Set("Traceparent", "00-"+callerTraceID+"-"+callerSpanID+"-01")
	res, err := http.DefaultClient.Do(req)
	s.check(err)
	defer func() { s.check(res.Body.Close()) }()
	text, err := io.ReadAll(res.Body)
	s.check(err)
	return res.StatusCode, string(text)
}

// tracedExtraction calls POST /extract with the repair schema, and returns the status.
func (s schemaSite) tracedExtraction(content string) int {
	s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	s.check(form.WriteField("file", content))
	s.check(form.WriteField("schema", repairSchema))
	s.check(form.Close())
	status, _ := s.tracedRequest(http.MethodPost, "/api/v1/extract", form.FormDataContentType(), &body)
	return status
}

// collectSpans connects a collector to the site. The returned function waits for a span that matches.
func (s schemaSite) collectSpans() func(what string, match func(*trace.Span) bool) *trace.Span {
	var mu sync.Mutex
	var spans []*trace.Span
	collector := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var data trace.TracesData
		raw, err := io.ReadAll(r.Body)
		if err != nil {
			return // the node is stopping
		}
		if err := proto.Unmarshal(raw, &data); err != nil || bytes.Contains(raw, []byte("Quenborough")) {
			s.t.Errorf("the export is invalid or has document content: %v", err)
		}
		mu.Lock()
		defer mu.Unlock()
		for _, resource := range data.ResourceSpans {
			spans = append(spans, resource.ScopeSpans[0].Spans...)
		}
	}))
	s.t.Cleanup(collector.Close)
	s.check(s.Call(s.t.Context(), http.MethodPut, "/api/v1/traces/site", traces.Traces{Address: collector.URL, Private: []string{"127.0.0.1"}}, nil))
	return func(what string, match func(*trace.Span) bool) (found *trace.Span) {
		s.site.Until("the collector has "+what, func(context.Context) bool {
			mu.Lock()
			defer mu.Unlock()
			if i := slices.IndexFunc(spans, match); i >= 0 {
				found = spans[i]
			}
			return found != nil
		})
		return found
	}
}

func TestExtractionsAndRenditionsHaveMetricsAndSpans(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	model := httptest.NewServer(llmtest.New(llmtest.Config{Labels: llmtest.Labels{"ticket": {"ticket_number": "RT-4471"}}}))
	t.Cleanup(model.Close)
	s := startSchemaSite(t, nil)
	await := s.collectSpans()
	stored := s.process(repairTicket, "")
	_, err := s.SetLLMSettings(t.Context(), secondReaderSettings(model.URL, false))
	s.check(err)

	if good, bad := s.tracedExtraction(repairTicket), s.tracedExtraction("\x00\x01 junk"); good != http.StatusOK || bad/100 != 4 {
		t.Fatalf("the extractions have the statuses %d and %d", good, bad)
	}
	isCallers := func(x *trace.Span) bool {
		return hex.EncodeToString(x.TraceId) == callerTraceID && hex.EncodeToString(x.ParentSpanId) == callerSpanID
	}
	extract := await("the extraction", func(x *trace.Span) bool { return x.Name == "extract" && x.Status == nil && isCallers(x) })
	await("its LLM request", func(x *trace.Span) bool {
		return strings.HasPrefix(x.Name, "chat") && bytes.Equal(x.ParentSpanId, extract.SpanId)
	})
	await("the failed extraction", func(x *trace.Span) bool {
		return x.Name == "extract" && x.Status.GetCode() == trace.Status_STATUS_CODE_ERROR
	})

	if status, text := s.tracedRequest(http.MethodGet, "/api/v1/documents/"+string(stored.ID)+"/file?format=markdown", "", nil); status != http.StatusOK {
		t.Fatalf("rendition: %d %s", status, text)
	}
	await("the rendition in the caller's trace", func(x *trace.Span) bool { return x.Name == "render markdown" && isCallers(x) })
	file, err := s.DocumentFile(t.Context(), stored.ID, "text")
	s.check(err)
	s.check(file.Close())
	arrival := await("the arrival", func(x *trace.Span) bool { return x.Name == "arrive" })
	await("the rendition in the document's trace", func(x *trace.Span) bool {
		return x.Name == "render text" && bytes.Equal(x.TraceId, arrival.TraceId) && bytes.Equal(x.ParentSpanId, arrival.SpanId)
	})

	s.tracedRequest(http.MethodGet, "/api/v1/no-such-path", "", nil)
	_, metrics := s.tracedRequest(http.MethodGet, "/metrics", "", nil)
	for _, want := range []string{
		`recto_http_requests_total{method="POST",route="/api/v1/extract",status="200"} 1`,
		`recto_http_requests_total{method="POST",route="/api/v1/extract",status="4`,
		`recto_http_requests_total{method="GET",route="unmatched",status="404"} 1`,
		`recto_http_request_duration_seconds_count{method="GET",route="/api/v1/documents/:id/file"} 2`,
	} {
		if !strings.Contains(metrics, want) {
			t.Errorf("the metrics lack %s", want)
		}
	}
}

func TestAdminDeniesExtractionToStations(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, ctx := startSchemaSite(t, nil), t.Context()
	clients := map[string]*client.Client{}
	for _, role := range []string{"station", "reviewer"} {
		_, key, err := s.CreateKey(ctx, role, role, time.Time{})
		s.check(err)
		clients[role], err = client.New(s.url, key, client.TLS{})
		s.check(err)
	}
	extract := func(role string) error {
		_, err := clients[role].Extract(ctx, strings.NewReader(repairTicket), -1, []byte(repairSchema))
		return err
	}
	s.check(extract("station"))
	s.check(s.SetKeyPolicy(ctx, client.KeyPolicy{}))
	if err := extract("station"); doc.CodeOf(err) != doc.Forbidden {
		t.Errorf("a station's extraction after the denial: %v", err)
	}
	if err := clients["station"].SetKeyPolicy(ctx, client.KeyPolicy{StationExtract: true}); doc.CodeOf(err) != doc.Forbidden {
		t.Errorf("a station changes the policy: %v", err)
	}
	s.check(extract("reviewer"))
	_, err := clients["station"].Submit(ctx, "ticket.md", strings.NewReader(repairTicket), -1, client.SubmitOptions{})
	s.check(err)
	if _, page := s.tracedRequest(http.MethodGet, "/keys", "", nil); !strings.Contains(page, "Devices may not extract") {
		t.Error("the page of the API keys does not show the denial")
	}
	s.tracedRequest(http.MethodPost, "/keys/policy", "application/x-www-form-urlencoded", strings.NewReader("station_extract=allow"))
	s.check(extract("station"))
}
