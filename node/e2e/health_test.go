package e2e_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/ui"
)

// healthCluster is a cluster of three processes and a Prometheus server. Failures are induced on the nodes b and c,
// and observed on a.
type healthCluster struct {
	t          *testing.T
	a, b, c    *process
	dir        string // holds c's HTTPS certificate and the files of Prometheus
	prometheus string // base URL
	pages      *ui.UI
}

// inducedFailure is a failure and the problem that must be reported for it.
type inducedFailure struct {
	name     string
	check    health.Check
	severity health.Status
	text     string // part of the message
	induce   func() // returns once the failure exists
}

// TestHealth_TenFailures induces ten failures on real processes. The home page, the commands and a firing Prometheus
// alert must report each with the same check and severity within a minute. "make soak NAME=health" runs it.
func TestHealth_TenFailures(t *testing.T) {
	if os.Getenv("RECTO_PROMETHEUS") == "" {
		t.Skip("soak test: make soak NAME=health")
	}
	var rejectSpans, spansNameNode atomic.Bool
	collector := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); bytes.Contains(body, []byte("node-a")) {
			spansNameNode.Store(true)
		}
		if rejectSpans.Load() {
			w.WriteHeader(http.StatusBadRequest)
		}
	}))
	t.Cleanup(collector.Close)
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", collector.URL)
	h := startHealthCluster(t)
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	h.request(http.MethodPost, "webhooks", doc.WebhookSetting{Name: "erp", URL: receiver.URL, Private: []string{"127.0.0.1"}})
	h.request(http.MethodPut, "backup/decision", map[string]bool{"declined": true})
	original := h.upload("first")
	h.a.until("a span names its node", spansNameNode.Load)
	h.awaitHealthy()

	h.expect(
		inducedFailure{"expiring certificate", health.Certificates, health.Warning, "node-c expires on", func() { h.writeCertificate(48 * time.Hour) }},
		inducedFailure{"failed backup", health.Backups, health.Critical, "there is no backup yet", func() {
			h.request(http.MethodPut, "backups/nightly", map[string]any{"unencrypted": true, "address": filepath.Join(h.dir, "cert.pem", "backups")})
		}},
		inducedFailure{"broken webhook", health.Connections, health.Warning, "webhook erp", func() { receiver.Close(); h.upload("second") }},
	)
	h.request(http.MethodDelete, "backups/nightly", nil)
	h.request(http.MethodDelete, "webhooks/erp", nil)
	h.writeCertificate(90 * 24 * time.Hour)
	h.awaitHealthy()

	h.expect(
		inducedFailure{"low disk", health.Disk, health.Critical, "disk of node-c is full", func() {
			h.c.kill()
			h.configure(h.c, "node-c", "[limits]\nmin_free = 1000000000000000\n")
			h.c.start()
			h.awaitNodeC()
		}},
	)
	h.expect(inducedFailure{"missing copy", health.Copies, health.Warning, "lack a copy", func() { h.upload("third") }})
	h.expect(
		inducedFailure{"expired certificate", health.Certificates, health.Critical, "node-c expired on", func() { h.writeCertificate(-time.Hour) }},
		inducedFailure{"rejected traces", health.Connections, health.Warning, "traces environment", func() { rejectSpans.Store(true); h.upload("fourth") }},
		inducedFailure{"damaged original", health.Integrity, health.Critical, "are damaged", func() { h.damage(original, invoiceXML("first")) }},
	)
	h.c.kill()
	h.configure(h.c, "node-c", "")
	h.c.start()
	h.awaitNodeC()
	restarted := time.Now()
	h.a.until("the restart is no longer reported", func() bool {
		report := h.report()
		return report.CheckedAt.After(restarted) && len(report.ProblemsOf(health.Nodes)) == 0 && h.countSeries(`ALERTS{check=~"nodes|quorum"}`) == 0
	})

	h.expect(inducedFailure{"dead node", health.Nodes, health.Warning, "node-c has been unreachable", h.c.kill})
	// RectoQuorum already fires, because the dead node left no node to spare.
	h.expect(inducedFailure{"lost quorum", health.Quorum, health.Critical, "1 of 3 nodes are reachable", h.b.kill})
	for _, path := range []string{"/api/v1/health", "/metrics"} {
		began := time.Now()
		code, _, err := h.a.call(http.MethodGet, path, nil)
		if t.Logf("without a quorum, %s took %v", path, time.Since(began)); code != http.StatusOK {
			t.Errorf("%s: %d %v", path, code, err)
		}
	}
	h.a.kill()
	if out, code := h.run("health"); code != 3 || !strings.HasPrefix(out, "UNKNOWN: ") {
		t.Errorf("recto health without a node: exit code %d: %s", code, out)
	}
}

// startHealthCluster starts the nodes and Prometheus.
func startHealthCluster(t *testing.T) *healthCluster {
	t.Helper()
	pages, err := ui.New(all.Sections()...)
	if err != nil {
		t.Fatal(err)
	}
	h := &healthCluster{t: t, a: newProcess(t), b: newProcess(t), c: newProcess(t), dir: t.TempDir(), pages: pages.In("en")}
	h.writeCertificate(90 * 24 * time.Hour)
	h.configure(h.a, "node-a", "")
	h.a.start()
	h.a.ready()
	for i, p := range []*process{h.b, h.c} {
		var token doc.JoinToken
		h.decode(h.request(http.MethodPost, "cluster/tokens", struct{}{}), &token)
		h.configure(p, []string{"node-b", "node-c"}[i], fmt.Sprintf("join = %q\ntoken = %q\n", h.a.peer, token.Token))
		p.start()
		h.a.until("the node has joined", func() bool {
			var v doc.ClusterView
			h.decode(h.request(http.MethodGet, "cluster", nil), &v)
			return v.Active() == i+2 && v.Unsettled() == ""
		})
	}
	h.startPrometheus()
	return h
}

// configure writes a node's configuration. more continues the section [cluster].
func (h *healthCluster) configure(p *process, name, more string) {
	config, peer := "workers = 1\n", p.peer
	if p == h.c {
		config += fmt.Sprintf("tls_cert = %q\ntls_key = %q\n", filepath.Join(h.dir, "cert.pem"), filepath.Join(h.dir, "key.pem"))
	}
	p.configure(config + fmt.Sprintf("[cluster]\nname = %q\n", name) + more)
	p.peer = peer
}

// startPrometheus starts a Prometheus server that scrapes a and b and evaluates the shipped alert rules.
func (h *healthCluster) startPrometheus() {
	var local struct{ Key string }
	raw, err := os.ReadFile(filepath.Join(h.a.data, "local.json"))
	h.must(err)
	h.decode(raw, &local)
	alerts, err := os.ReadFile("../../packaging/monitoring/alerts.yml")
	h.must(err)
	rules := filepath.Join(h.dir, "alerts.yml") // Prometheus would read the checkout's path as a pattern
	h.must(os.WriteFile(rules, alerts, 0o600))
	config, addr := filepath.Join(h.dir, "prometheus.yml"), porttest.Addr(h.t)
	h.must(os.WriteFile(config, fmt.Appendf(nil, `{rule_files: [%q], scrape_configs: [{job_name: recto, scrape_interval: 10s,
  authorization: {credentials: %q}, static_configs: [{targets: [%q, %q]}]}]}`, rules, local.Key, h.a.addr, h.b.addr), 0o600))
	cmd := exec.Command(os.Getenv("RECTO_PROMETHEUS"), "--config.file", config, "--storage.tsdb.path", filepath.Join(h.dir, "tsdb"), "--web.listen-address", addr, "--log.level", "warn")
	cmd.Stderr = os.Stderr
	h.must(child.Start(cmd))
	h.t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	h.prometheus = "http://" + addr
	h.a.until("Prometheus scrapes both nodes", func() bool { return h.countSeries("recto_build_info") == 2 })
}

func (h *healthCluster) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *healthCluster) decode(raw []byte, into any) {
	h.t.Helper()
	h.must(json.Unmarshal(raw, into))
}

// request calls the API of node a, and repeats the call while the cluster is unavailable.
func (h *healthCluster) request(method, path string, in any) (response []byte) {
	h.t.Helper()
	raw, err := json.Marshal(in)
	h.must(err)
	code := 0
	h.a.until(path+" responds", func() bool {
		var body io.Reader
		if in != nil {
			body = strings.NewReader(string(raw))
		}
		code, response, err = h.a.call(method, "/api/v1/"+path, body)
		return err == nil && code != http.StatusServiceUnavailable
	})
	if code/100 != 2 {
		h.t.Fatalf("%s %s: %d %s", method, path, code, response)
	}
	return response
}

// upload submits the invoice with the given number to node a, and waits until it is processed.
func (h *healthCluster) upload(number string) (id doc.ID) {
	h.a.until("the upload is accepted", func() bool {
		receipt, ok := h.a.upload(number+".xml", invoiceXML(number))
		id = receipt.ID
		return ok
	})
	h.a.until("the document is processed", func() bool {
		var r doc.Record
		_, raw, err := h.a.call(http.MethodGet, "/api/v1/documents/"+string(id), nil)
		return err == nil && json.Unmarshal(raw, &r) == nil && r.State.Settled()
	})
	return id
}

// awaitNodeC waits until node c responds to node a after a restart.
func (h *healthCluster) awaitNodeC() {
	restarted := time.Now()
	h.a.until("node c responds", func() bool {
		var v doc.ClusterView
		h.decode(h.request(http.MethodGet, "cluster", nil), &v)
		return slices.ContainsFunc(v.Members, func(n doc.Node) bool { return n.Name == "node-c" && n.SeenAt.After(restarted) })
	})
}

// writeCertificate replaces the HTTPS certificate of node c by one that expires after validFor.
func (h *healthCluster) writeCertificate(validFor time.Duration) {
	cert, certPEM := certificate(h.t, time.Now().Add(validFor))
	key, err := x509.MarshalPKCS8PrivateKey(cert.PrivateKey)
	h.must(err)
	h.must(os.WriteFile(filepath.Join(h.dir, "key.pem"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}), 0o600))
	h.must(os.WriteFile(filepath.Join(h.dir, "cert.pem"), []byte(certPEM), 0o600))
}

// damage overwrites every copy of a document's original, and then requests the original.
func (h *healthCluster) damage(id doc.ID, content []byte) {
	sum := sha256.Sum256(content)
	for _, p := range []*process{h.a, h.b, h.c} {
		h.must(filepath.WalkDir(filepath.Join(p.data, "blobs"), func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || !strings.HasSuffix(path, hex.EncodeToString(sum[8:])) {
				return nil //nolint:nilerr // temporary files come and go
			}
			return errors.Join(os.Chmod(path, 0o600), os.WriteFile(path, bytes.Repeat([]byte("x"), len(content)), 0o600))
		}))
	}
	if code, body, _ := h.a.call(http.MethodGet, "/api/v1/documents/"+string(id)+"/original", nil); code == http.StatusNotFound || bytes.Equal(body, content) {
		h.t.Fatalf("the original was not damaged: %d", code)
	}
}

// run runs a command against node a, and returns its standard output and exit code.
func (h *healthCluster) run(args ...string) (string, int) {
	bin, err := launch.Binary()
	h.must(err)
	cmd := exec.Command(bin, append(args, "--data", h.a.data)...)
	out, _ := cmd.Output() // the exit code shows a failure
	return string(out), cmd.ProcessState.ExitCode()
}

// countSeries returns the number of series that a Prometheus query yields, or -1 if the query fails.
func (h *healthCluster) countSeries(query string) int {
	res, err := h.a.http.PostForm(h.prometheus+"/api/v1/query", map[string][]string{"query": {query}})
	if err != nil {
		return -1
	}
	defer func() { _ = res.Body.Close() }()
	var response struct{ Data struct{ Result []any } }
	if json.NewDecoder(res.Body).Decode(&response) != nil || res.StatusCode != http.StatusOK {
		return -1
	}
	return len(response.Data.Result)
}

// fires reports whether exactly one alert with the given check and severity is firing.
func (h *healthCluster) fires(check health.Check, severity health.Status) bool {
	return h.countSeries(fmt.Sprintf(`ALERTS{alertstate="firing", check=%q, severity=%q}`, check, severity)) == 1
}

// awaitHealthy waits until no check and no alert reports a problem.
func (h *healthCluster) awaitHealthy() {
	h.t.Helper()
	h.a.until("no alert is pending or firing", func() bool {
		return h.countSeries("ALERTS or recto_health_status > 0") == 0 && h.report().Status == health.OK
	})
	h.a.until("recto health exits with 0", func() bool { _, code := h.run("health"); return code == 0 })
}

func (h *healthCluster) report() (report health.Report) {
	h.decode(h.request(http.MethodGet, "health", nil), &report)
	return report
}

// find returns the problem in report that f must cause.
func (f inducedFailure) find(report health.Report) (health.Problem, bool) {
	for _, p := range report.ProblemsOf(f.check) {
		if p.Severity == f.severity && strings.Contains(p.Message, f.text) {
			return p, true
		}
	}
	return health.Problem{}, false
}

// expect induces the failures at once, and checks that each is reported everywhere in time.
func (h *healthCluster) expect(failures ...inducedFailure) {
	h.t.Helper()
	began, seen := map[string]time.Time{}, map[string]time.Duration{}
	for _, f := range failures {
		if _, found := f.find(h.report()); found {
			h.t.Fatalf("%s is reported before it was induced", f.name)
		}
		f.induce()
		began[f.name] = time.Now()
	}
	ctx, cancel := context.WithTimeout(h.t.Context(), patience)
	defer cancel()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for waiting := slices.Clone(failures); len(waiting) > 0; <-ticker.C {
		report := h.report()
		if ctx.Err() != nil {
			h.t.Fatalf("%s was not reported: %+v", waiting[0].name, report.Problems)
		}
		waiting = slices.DeleteFunc(waiting, func(f inducedFailure) bool {
			problem, found := f.find(report)
			took := time.Since(began[f.name])
			if found && seen[f.name] == 0 {
				seen[f.name] = took
			}
			if !found || !h.fires(f.check, f.severity) {
				return false
			}
			if h.t.Logf("%-20s reported after %2.0f s, firing after %2.0f s: %s", f.name, seen[f.name].Seconds(), took.Seconds(), problem.Message); took > time.Minute {
				h.t.Errorf("%s took longer than a minute", f.name)
			}
			return true
		})
	}
	for attempt := 1; ; attempt++ { // an election between two views changes the problems
		if differences := h.compareViews(failures); len(differences) == 0 {
			return
		} else if attempt == 3 {
			h.t.Fatal(strings.Join(differences, "\n"))
		}
	}
}

// compareViews describes where the commands and the home page differ in the check, severity or text of a failure.
func (h *healthCluster) compareViews(failures []inducedFailure) (differences []string) {
	h.t.Helper()
	differ := func(format string, args ...any) { differences = append(differences, fmt.Sprintf(format, args...)) }
	out, code := h.run("health", "--json")
	var report health.Report
	if h.decode([]byte(out), &report); code != report.Status.Code() || code == 0 {
		differ("recto health exits with %d for the status %s", code, report.Status)
	}
	status, statusCode := h.run("status")
	doctor, _ := h.run("doctor")
	_, page, err := h.a.call(http.MethodGet, "/", nil)
	if h.must(err); statusCode != 0 {
		differ("recto status exits with %d", statusCode)
	}
	for _, f := range failures {
		p, found := f.find(report)
		if !found {
			differ("%s: recto health does not report it:\n%s", f.name, out)
			continue
		}
		text := p.Message
		if p.Connection != nil {
			text = p.Connection.Cause.Error()
		}
		verdict := map[health.Status]string{health.Warning: "warn", health.Critical: "bad"}[f.severity]
		for view, c := range map[string]struct{ output, pattern string }{
			"recto status":  {status, fmt.Sprintf(`%s +%s .*%s`, f.check, f.severity, regexp.QuoteMeta(text))},
			"recto doctor":  {doctor, fmt.Sprintf(`(?m)^%s .*%s`, verdict, regexp.QuoteMeta(text))},
			"the home page": {html.UnescapeString(string(page)), fmt.Sprintf(`data-check="%s" data-severity="%s">.*\n.*\n.*%s`, f.check, f.severity, regexp.QuoteMeta(h.pages.Said(text)))},
		} {
			if !regexp.MustCompile(c.pattern).MatchString(c.output) {
				differ("%s: %s does not match %s:\n%s", f.name, view, c.pattern, c.output)
			}
		}
	}
	return differences
}
