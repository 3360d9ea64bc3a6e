package e2e_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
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

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// soon is how long a connection that fails may look well.
const soon = 10 * time.Second

// breakage is one way in which a connection fails, and how it is mended.
type breakage struct {
	name, of  string // of: kind and name of the connection
	says      string // a part of the cause
	fail, end func()
}

// brokenSite is a node with connections to real servers, all of them well.
type brokenSite struct {
	*process
	n int // documents
}

// sent has the node read one more document, so that there is something to tell.
func (s *brokenSite) sent() {
	s.t.Helper()
	s.n++
	if _, ok := s.upload(fmt.Sprintf("%d.xml", s.n), invoiceXML(fmt.Sprintf("B-%d", s.n))); !ok {
		s.t.Fatal("not acknowledged")
	}
}

func (s *brokenSite) set(method, path string, in any) {
	s.t.Helper()
	var body io.Reader
	if in != nil {
		raw, err := json.Marshal(in)
		if err != nil {
			s.t.Fatal(err)
		}
		body = strings.NewReader(string(raw))
	}
	code, answer, err := s.call(method, "/api/v1/"+path, body)
	if err != nil || code/100 != 2 {
		s.t.Fatalf("%s %s: %d %s %v", method, path, code, answer, err)
	}
}

func (s *brokenSite) connection(id string) doc.Connection {
	var all []doc.Connection
	if code, raw, err := s.call(http.MethodGet, "/api/v1/connections", nil); err != nil || code != http.StatusOK || json.Unmarshal(raw, &all) != nil {
		return doc.Connection{}
	}
	for _, c := range all {
		if c.Kind+"/"+c.Name == id {
			return c
		}
	}
	return doc.Connection{}
}

func (s *brokenSite) run(args ...string) string {
	bin, err := launch.Binary()
	if err != nil {
		s.t.Fatal(err)
	}
	out, err := exec.Command(bin, append(args, "--data", s.data)...).CombinedOutput()
	if err != nil && args[0] != "doctor" { // which fails when something is wrong
		s.t.Errorf("recto %s: %v %s", args[0], err, out)
	}
	return string(out)
}

func (s *brokenSite) page(path string) string {
	_, raw, err := s.call(http.MethodGet, path, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	return string(raw)
}

var (
	needsYou = regexp.MustCompile(`(?s)<li class="health-problem" data-check="connections".*?</li>`)
	badLine  = regexp.MustCompile(`<tr><th.*</th>\s*<td.*data-state="failed"`)
)

// places are where the state of connections is said, and which of them say that c fails. The doctor takes
// some seconds.
func (s *brokenSite) places(c doc.Connection, doctor bool) map[string]bool {
	name := c.Name
	if c.Kind == doc.KindPostgres {
		name = "Postgres"
	}
	up := fmt.Sprintf("recto_connection_up{kind=%q,name=%q} 0", c.Kind, c.Name)
	line := regexp.MustCompile(`(?m)^.*` + regexp.QuoteMeta(c.DisplayName()) + ` +(?:trouble|off) .*since`)
	warns := regexp.MustCompile(`(?m)^.*warn.*` + regexp.QuoteMeta(c.Name) + `: .*since`)
	settings := s.page("/settings/inputs") + s.page("/settings/outputs")
	if c.Kind == doc.KindModel {
		settings = s.page("/status")
	}
	out := map[string]bool{
		"Needs you":   strings.Contains(strings.Join(needsYou.FindAllString(s.page("/"), -1), ""), name),
		"Connections": strings.Contains(strings.Join(badLine.FindAllString(settings, -1), ""), c.Name),
		"status":      line.MatchString(s.run("status")),
		"metrics":     strings.Contains(s.page("/metrics"), up),
	}
	if doctor {
		out["doctor"] = warns.MatchString(s.run("doctor"))
	}
	return out
}

// TestBrokenConnectionsSaySo breaks connections to real servers, a few ways at once in the ordinary run, all of
// them with make soak NAME=connections: each is named everywhere within ten seconds, and nowhere when it is mended.
func TestBrokenConnectionsSaySo(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	all := os.Getenv("RECTO_CONNECTIONS") == "all"
	folder := filepath.Join(t.TempDir(), "scans")
	if err := os.Mkdir(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	s := &brokenSite{process: newProcess(t)}
	s.configure(fmt.Sprintf("[[folder]]\npath = %q\nquiet = \"200ms\"\n", folder))
	s.start()
	s.ready()
	ways := append(s.webhooks(), s.folder(folder))
	if all {
		ways = slices.Concat(ways, s.postgres(), s.buckets(), s.models())
	}
	for _, w := range ways {
		s.until(w.of+" is well", func() bool { return s.connection(w.of).State == doc.ConnectionOK })
	}
	for i, w := range ways {
		began := time.Now()
		w.fail()
		var c doc.Connection
		s.until(w.name+" is named", func() bool { c = s.connection(w.of); return c.IsFailing() && strings.Contains(c.Text, w.says) })
		took := time.Since(began)
		for place, says := range s.places(c, all || i == 0) {
			if !says {
				t.Errorf("%s: %s does not say so", w.name, place)
			}
		}
		t.Logf("%-22s %5.1f s, everywhere after %.1f s: %s", w.name, took.Seconds(), time.Since(began).Seconds(), c.Text)
		if took > soon && all {
			t.Errorf("%s looked well for %v", w.name, took)
		}
		if c.Since == nil || c.Since.Before(began.Add(-2*time.Second)) || c.Since.After(began.Add(took)) {
			t.Errorf("%s: broken since %v, it was at %v", w.name, c.Since, began)
		}
		began = time.Now()
		w.end()
		s.until(w.of+" is well again", func() bool { return s.connection(w.of).State == doc.ConnectionOK })
		t.Logf("%-22s well again after %.1f s", w.name, time.Since(began).Seconds())
		for place, says := range s.places(c, all || i == 0) {
			if says {
				t.Errorf("%s is mended, and %s says it is not", w.name, place)
			}
		}
	}
}

// listener is a server that may be stopped, and started again at the same address.
type listener struct {
	t       *testing.T
	url     string
	handler http.HandlerFunc
	server  *http.Server
}

func (s *brokenSite) listen(handler http.HandlerFunc) *listener {
	s.t.Helper()
	l := &listener{t: s.t, url: "http://" + porttest.Addr(s.t), handler: handler}
	l.start()
	s.t.Cleanup(func() { l.server.Close() })
	return l
}

func (l *listener) start() {
	l.t.Helper()
	at, err := net.Listen("tcp", strings.TrimPrefix(l.url, "http://"))
	if err != nil {
		l.t.Fatal(err)
	}
	l.server = &http.Server{ReadHeaderTimeout: time.Minute, Handler: l.handler}
	go l.server.Serve(at)
}

func (s *brokenSite) webhooks() []breakage {
	var status atomic.Int64
	status.Store(http.StatusNoContent)
	receiver := s.listen(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(int(status.Load())) })
	s.set(http.MethodPost, "webhooks", doc.WebhookSetting{Name: "erp", URL: receiver.url, Private: []string{"127.0.0.1"}})

	good, authority := certificate(s.t, time.Now().Add(time.Hour))
	bad, both := certificate(s.t, time.Now().Add(-time.Hour))
	var expired atomic.Bool
	safe := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Connection", "close") }))
	safe.Config.ErrorLog = log.New(io.Discard, "", 0)
	safe.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { // who dials an IP address names no server
		if expired.Load() {
			return &tls.Config{Certificates: []tls.Certificate{bad}}, nil
		}
		return &tls.Config{Certificates: []tls.Certificate{good}}, nil
	}}
	safe.StartTLS()
	s.t.Cleanup(safe.Close)
	s.set(http.MethodPost, "webhooks", doc.WebhookSetting{Name: "books", URL: safe.URL, Private: []string{"127.0.0.1"}, CA: authority + both})
	test := func(name string) {
		s.set(http.MethodPost, "webhooks/"+name+"/test", nil)
	}
	return []breakage{
		{"webhook answers 500", "webhook/erp", "500", func() { status.Store(http.StatusInternalServerError); s.sent() }, func() { status.Store(http.StatusOK); test("erp") }},
		{"webhook refused", "webhook/erp", "connection refused", func() { receiver.server.Close(); s.sent() }, func() { receiver.start(); test("erp") }},
		{"certificate expired", "webhook/books", "not valid at this time", func() { expired.Store(true); s.sent() }, func() { expired.Store(false); test("books") }},
	}
}

// certificate makes one that signs itself and ends then.
func certificate(t *testing.T, until time.Time) (tls.Certificate, string) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	form := &x509.Certificate{SerialNumber: big.NewInt(until.Unix()), NotBefore: until.Add(-48 * time.Hour), NotAfter: until, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true}
	raw, err := x509.CreateCertificate(rand.Reader, form, form, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{raw}, PrivateKey: key}, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: raw}))
}

func (s *brokenSite) folder(path string) breakage {
	away := path + ".away"
	rename := func(from, to string) func() {
		return func() {
			if err := os.Rename(from, to); err != nil {
				s.t.Fatal(err)
			}
		}
	}
	return breakage{"folder is gone", "folder/" + path, "", rename(path, away), rename(away, path)}
}

func (s *brokenSite) postgres() []breakage {
	srv, err := postgrestest.New(s.t)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = srv.Remove() })
	db := srv.CreateDatabase(s.t)
	s.set(http.MethodPut, "postgres", doc.PostgresSetting{DSN: srv.DSN(db)})
	s.sent()
	must := func(err error) {
		if err != nil {
			s.t.Fatal(err)
		}
	}
	unlock := func() {}
	return []breakage{
		{"Postgres stopped", "postgres/postgres", "cannot be reached", func() { must(srv.Kill()) }, func() { must(srv.Start()) }},
		{"Postgres login refused", "postgres/postgres", "", func() {
			srv.Exec(s.t, "postgres", "ALTER DATABASE "+db+" ALLOW_CONNECTIONS false")
			srv.Exec(s.t, "postgres", "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '"+db+"'")
		}, func() { srv.Exec(s.t, "postgres", "ALTER DATABASE "+db+" ALLOW_CONNECTIONS true") }},
		{"Postgres is locked", "postgres/postgres", "holds a lock", func() {
			ctx, cancel := context.WithCancel(context.Background())
			done := make(chan struct{})
			go func() {
				defer close(done)
				_, _ = srv.TryQuery(ctx, db, "BEGIN; LOCK TABLE recto.headers, recto.position IN ACCESS EXCLUSIVE MODE; SELECT pg_sleep(600)")
			}()
			unlock = func() { cancel(); <-done }
			s.sent()
		}, func() { unlock() }},
	}
}

func (s *brokenSite) buckets() []breakage {
	srv := buckettest.NewServer(s.t)
	setting := srv.CreateBucket("scans", "")
	s.set(http.MethodPut, "buckets/scans", setting)
	wrong := setting
	wrong.Secret, wrong.Anyway = "another-secret", true
	return []breakage{
		{"MinIO stopped", "bucket/scans", "is unreachable", func() { srv.Kill() }, func() { srv.Start() }},
		{"bucket key wrong", "bucket/scans", "secret", func() { s.set(http.MethodPut, "buckets/scans", wrong) }, func() { s.set(http.MethodPut, "buckets/scans", setting) }},
		{"bucket deleted", "bucket/scans", "there is no bucket", func() {
			if err := srv.RemoveBucket(s.t.Context(), "scans"); err != nil {
				s.t.Fatal(err)
			}
		}, func() {
			if err := srv.MakeBucket(s.t.Context(), "scans", minio.MakeBucketOptions{}); err != nil {
				s.t.Fatal(err)
			}
		}},
	}
}

func (s *brokenSite) models() []breakage {
	const hangs = 0
	var status atomic.Int64
	status.Store(http.StatusOK)
	answers := llmtest.New(llmtest.Config{})
	model := s.listen(func(w http.ResponseWriter, r *http.Request) {
		code := int(status.Load())
		if code == hangs {
			_, _ = io.Copy(io.Discard, r.Body) // else the end of the connection is not seen
			<-r.Context().Done()
			return
		}
		if code != http.StatusOK {
			w.WriteHeader(code)
			return
		}
		answers.ServeHTTP(w, r)
	})
	var now doc.LLMStatus
	s.ask(http.MethodGet, "/api/v1/llm", "", http.StatusOK, &now)
	now.Settings.Providers = []doc.Provider{{Name: "cellar", Kind: doc.ProviderOpenAI, URL: model.url + "/v1", Model: "small-local", On: true, LAN: true}}
	s.set(http.MethodPut, "llm", now.Settings)
	answer := func(code int) func() {
		return func() {
			status.Store(int64(code))
			_, _, _ = s.call(http.MethodPost, "/api/v1/llm/providers/cellar/test", nil) // what comes of it is seen elsewhere
		}
	}
	return []breakage{
		{"model refuses its key", "model/cellar", "key", answer(http.StatusUnauthorized), answer(http.StatusOK)},
		{"model is busy", "model/cellar", "rate", answer(http.StatusTooManyRequests), answer(http.StatusOK)},
		{"model hangs", "model/cellar", "in time", func() { go answer(hangs)() }, func() { model.server.Close(); model.start(); answer(http.StatusOK)() }},
		{"model stopped, unasked", "model/cellar", "is unreachable", func() { model.server.Close() }, model.start},
	}
}
