package all_test

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// requestPage requests a page as an admin, follows redirects, and fails unless the response contains want.
func requestPage(t *testing.T, m *nodetest.Member, method, path string, form url.Values, want string) string {
	t.Helper()
	access := mustGet(node.LocalAccess(m.Data))(t)
	req := mustGet(http.NewRequestWithContext(t.Context(), method, access.URL+path, strings.NewReader(form.Encode())))(t)
	req.Header.Set("Authorization", "Bearer "+access.Key)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := (&http.Client{Timeout: nodetest.Patience}).Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	body := string(mustGet(io.ReadAll(resp.Body))(t))
	if !strings.Contains(body, want) {
		t.Fatalf("%s %s: status %d without %q:\n%s", method, path, resp.StatusCode, want, body)
	}
	return body
}

// mustGet returns a function that fails a test if err is not nil, and otherwise returns value.
func mustGet[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// addSamples adds the sample documents and waits until they are listed. An upload waits only briefly for the index.
func addSamples(t *testing.T, site *nodetest.Site, m *nodetest.Member) {
	t.Helper()
	requestPage(t, m, "POST", "/samples", nil, "")
	site.Until("the samples are listed", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{Channel: sample.Channel})
		return err == nil && len(list.Documents) == 3
	})
	requestPage(t, m, "GET", "/", nil, `action="/samples/remove"`)
}

// correctSampleInvoice enters the number of the sample invoice that waits for review, and approves the invoice.
func correctSampleInvoice(t *testing.T, m *nodetest.Member) {
	t.Helper()
	samples := mustGet(m.List(t.Context(), doc.Query{Channel: sample.Channel}))(t).Documents
	i := slices.IndexFunc(samples, func(d doc.Summary) bool { return strings.Contains(d.Name, "to review") })
	if len(samples) != 3 || i < 0 {
		t.Fatalf("samples: %+v", samples)
	}
	if r := mustGet(m.Wait(t.Context(), samples[i].ID, nil))(t); r.State != doc.StateReview {
		t.Fatalf("the sample invoice is %s, want review", r.State)
	}
	correction := doc.Correction{Fields: map[string]*string{"invoice_number": new("C-7731")}, Approve: true}
	if r := mustGet(m.Review(t.Context(), samples[i].ID, correction))(t); r.State != doc.StateDone {
		t.Fatalf("the approved sample is %s: %+v", r.State, r.ReviewReasons)
	}
}

func TestSamplesStayApartAndLeaveNoTrace(t *testing.T) {
	t.Parallel()
	srv, site, ctx := newPostgres(t), nodetest.Start(t, 1), t.Context()
	m, database, receiver := site.Members[0], srv.CreateDatabase(t), &ear{heard: map[doc.ID]doc.Facts{}}
	receiver.start(t)
	mustGet(m.AddWebhook(ctx, doc.WebhookSetting{Name: "erp", URL: "http://" + receiver.addr, Private: []string{"127.0.0.1"}}))(t)
	requestPage(t, m, "POST", "/destinations/postgres", url.Values{"dsn": {srv.DSN(database)}}, "postgres@")
	if err := m.SetRetention(ctx, doc.Retention{Two: true, Rules: []doc.RetentionRule{{Type: "*", Years: 10}}}); err != nil {
		t.Fatal(err)
	}
	addSamples(t, site, m)
	requestPage(t, m, "POST", "/samples", nil, `action="/samples/remove"`) // adds none
	correctSampleInvoice(t, m)
	requestPage(t, m, "GET", "/api/v1/export", nil, "C-7731")

	invoice := nodetest.Invoice("R-1")
	id := mustGet(m.Submit(ctx, "real.xml", bytes.NewReader(invoice), int64(len(invoice)), client.SubmitOptions{}))(t).ID
	site.Until("the webhook receives the real invoice", func(context.Context) bool { return receiver.vendor(id) != "" })
	mustGet(m.Wait(ctx, id, nil))(t) // webhooks read the log, which is ahead of the index
	for _, path := range []string{"/api/v1/export", "/api/v1/suppliers"} {
		if body := requestPage(t, m, "GET", path, nil, ""); strings.Contains(body, "Sample") {
			t.Errorf("%s contains a sample: %s", path, body)
		}
	}
	batch := mustGet(m.PreviewBatch(ctx, doc.Query{Channel: sample.Channel}, accounting.BatchRequest{Format: doc.ExportCSV}))(t)
	if len(batch.Invoices)+len(batch.Omitted) > 0 {
		t.Errorf("a batch mentions samples: %+v", batch)
	}

	requestPage(t, m, "POST", "/samples/remove", nil, "real.xml")
	if result := mustGet(checkReplica(site, m))(t); !result.IsInSync() {
		t.Errorf("PostgreSQL differs: %+v", result)
	}
	if rows := strings.TrimSpace(srv.Query(t, database, "SELECT document FROM recto.headers")); rows != string(id) {
		t.Errorf("PostgreSQL has %q, want only the real invoice", rows)
	}
	list, overview := mustGet(m.List(ctx, doc.Query{}))(t), mustGet(m.Overview(ctx))(t)
	if len(list.Documents) != 1 || list.Matched != 1 || overview.Total != 1 {
		t.Errorf("after the removal: %+v, %+v", list, overview)
	}
	addSamples(t, site, m)
	receiver.mu.Lock()
	defer receiver.mu.Unlock()
	if len(receiver.heard) != 1 {
		t.Errorf("the webhook received %v, want only the real invoice", receiver.heard)
	}
}

func TestInputsAreSetUpWithoutRestart(t *testing.T) {
	t.Parallel()
	dir, site := t.TempDir(), nodetest.Start(t, 1)
	m := site.Members[0]
	requestPage(t, m, "POST", "/destinations/folders", url.Values{"name": {"scans"}, "address": {m.Data}}, "cannot be watched")
	requestPage(t, m, "POST", "/destinations/folders", url.Values{"name": {"scans"}, "address": {dir}}, "notice good")
	if err := os.WriteFile(filepath.Join(dir, "invoice.xml"), nodetest.Invoice("R-1"), 0o600); err != nil {
		t.Fatal(err)
	}
	site.Until("the file is imported", func(context.Context) bool {
		_, err := os.Stat(filepath.Join(dir, "done", "invoice.xml"))
		return err == nil
	})

	const protocols = "/destinations/stations/protocols"
	addr := porttest.Addr(t)
	_, port, _ := net.SplitHostPort(addr)
	accepts := func(context.Context) bool {
		c, err := net.Dial("tcp", addr)
		return err == nil && c.Close() == nil
	}
	requestPage(t, m, "POST", protocols, url.Values{"reach": {"local"}, "smtp": {"true"}, "smtp_port": {"70000"}}, "65535")
	requestPage(t, m, "POST", protocols, url.Values{"reach": {"local"}, "smtp": {"true"}, "smtp_port": {port}}, `<option value="smtp">`)
	site.Until("the SMTP server listens", accepts)
	requestPage(t, m, "POST", protocols, url.Values{"reach": {"local"}}, `id="protocols"`)
	// A process that a parallel test has forked keeps the listener open until it calls exec.
	site.Until("the disabled SMTP server stops listening", func(ctx context.Context) bool { return !accepts(ctx) })
	requestPage(t, m, "GET", "/station/separator.pdf?type=invoice", nil, "type=invoice")
}
