package all_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/syslog"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
)

// server is an rsyslog of a test's own, on loopback.
type server struct {
	t           *testing.T
	dir, scheme string
	port        int
	cmd         *exec.Cmd
}

const configuration = `global(workDirectory="%[1]s" defaultNetstreamDriverCAFile="%[1]s/cert.pem" defaultNetstreamDriverCertFile="%[1]s/cert.pem" defaultNetstreamDriverKeyFile="%[1]s/key.pem")
module(load="%[2]s"%[3]s)
input(type="%[2]s" address="127.0.0.1" port="%[4]d")
template(name="line" type="string" string="%%syslogfacility-text%%.%%syslogseverity-text%% %%app-name%% %%msgid%% %%msg%%\n")
action(type="omfile" file="%[1]s/lines" template="line")
`

func newServer(t *testing.T, scheme string) *server {
	t.Helper()
	testenv.Program(t, "rsyslogd")
	s := &server{t: t, dir: t.TempDir(), scheme: scheme}
	out, err := exec.Command(testenv.Tool(t, "openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=localhost",
		"-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout", s.dir+"/key.pem", "-out", s.dir+"/cert.pem").CombinedOutput()
	if err != nil {
		t.Fatalf("make a certificate: %v %s", err, out)
	}
	s.port = porttest.Port(t)
	t.Cleanup(s.kill)
	return s
}

func (s *server) start() {
	s.t.Helper()
	input, driver := "imtcp", ""
	switch s.scheme {
	case "tls":
		driver = ` streamDriver.name="gtls" streamDriver.mode="1" streamDriver.authMode="anon"`
	case "udp":
		input = "imudp"
	}
	conf := filepath.Join(s.dir, "rsyslog.conf")
	if err := os.WriteFile(conf, fmt.Appendf(nil, configuration, s.dir, input, driver, s.port), 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.cmd = exec.Command("rsyslogd", "-n", "-f", conf, "-i", filepath.Join(s.dir, "pid"))
	s.cmd.Stdout, s.cmd.Stderr = os.Stderr, os.Stderr
	if err := child.Start(s.cmd); err != nil {
		s.t.Fatal(err)
	}
}

func (s *server) kill() {
	if s.cmd != nil {
		_ = s.cmd.Process.Kill()
		_ = s.cmd.Wait()
		s.cmd = nil
	}
}

func (s *server) lines() string {
	raw, err := os.ReadFile(filepath.Join(s.dir, "lines"))
	if err != nil {
		return "" // nothing came yet
	}
	return string(raw)
}

func (s *server) setting() syslog.Syslog {
	out := syslog.Syslog{Address: fmt.Sprintf("%s://127.0.0.1:%d", s.scheme, s.port), Private: []string{"127.0.0.1"}}
	if s.scheme == "tls" {
		cert, err := os.ReadFile(filepath.Join(s.dir, "cert.pem"))
		if err != nil {
			s.t.Fatal(err)
		}
		out.Trust = string(cert)
	}
	return out
}

// Each document has its lines, also those that came while the server was away, which all members say.
func TestSyslog_MissesNothing(t *testing.T) {
	t.Parallel()
	s := nodetest.Start(t, 1)
	m := s.Members[0]
	invoice, err := os.ReadFile("../../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	submit := func(n int) doc.ID {
		t.Helper()
		b := append(bytes.Clone(invoice), fmt.Sprintf("\n%% %d\n", n)...) // other bytes, the same invoice
		r, err := m.Submit(t.Context(), fmt.Sprintf("%d.pdf", n), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return r.ID
	}
	logs := map[string]*server{}
	for _, scheme := range []string{"tls", "tcp", "udp"} {
		l := newServer(t, scheme)
		logs[scheme] = l
		l.start()
		at := "/api/v1/syslog/" + scheme
		if err := m.Call(t.Context(), http.MethodPut, at, l.setting(), nil); err != nil {
			t.Fatal(err)
		}
		s.Until(scheme+" takes a test", func(ctx context.Context) bool {
			return m.Call(ctx, http.MethodPost, at+"/test", nil, nil) == nil && strings.Contains(l.lines(), "recto.test")
		})
	}
	s.Until("what was done right after the setting is told", func(context.Context) bool {
		return strings.Contains(logs["tls"].lines(), "audit.syslog.test")
	})
	all := func(id doc.ID) func(context.Context) bool {
		return func(context.Context) bool {
			for _, l := range logs {
				if !strings.Contains(l.lines(), "local0.info recto document.") || !strings.Contains(l.lines(), " document="+string(id)+" ") {
					return false
				}
			}
			return true
		}
	}
	s.Until("a document is told", all(submit(1)))
	if text := logs["tls"].lines(); strings.Contains(text, "Farnwerk Garten") || strings.Contains(text, "1.pdf") {
		t.Errorf("the log says what stands on documents: %s", text)
	}
	for _, l := range logs {
		l.kill()
	}
	began := time.Now()
	if err := m.Call(t.Context(), http.MethodDelete, "/api/v1/types/none", nil, nil); err == nil {
		t.Error("a type that is not there was deleted")
	}
	second := submit(2)
	s.Until("all are named", func(ctx context.Context) bool {
		list, err := m.Connections(ctx)
		broken := 0
		for _, c := range list {
			if c.Kind == "syslog" && c.IsFailing() && c.Cause != nil && c.Waits != nil {
				broken++
			}
		}
		return err == nil && broken == len(logs)
	})
	t.Logf("named after %v", time.Since(began))
	for _, l := range logs {
		l.start()
	}
	s.Until("what came meanwhile is told", all(second))
	s.Until("so is who did what meanwhile", func(context.Context) bool {
		return strings.Contains(logs["tls"].lines(), "audit.type.delete") && strings.Contains(logs["tls"].lines(), `about="none"`)
	})
	s.Until("all is well", func(ctx context.Context) bool {
		list, err := m.Connections(ctx)
		for _, c := range list {
			if c.IsFailing() {
				return false
			}
		}
		return err == nil
	})
}
