package outbound

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"
)

// startMutualTLSServer returns a server that requires a client certificate, and a Config with which it can be reached.
func startMutualTLSServer(t *testing.T) (*httptest.Server, Config) {
	t.Helper()
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert}
	server.StartTLS()
	t.Cleanup(server.Close)
	write := func(kind string, der []byte) string {
		path := filepath.Join(t.TempDir(), "file.pem")
		if err := os.WriteFile(path, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	key, _ := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	certificate := write("CERTIFICATE", server.Certificate().Raw)
	return server, Config{Proxy: "none", CAFile: certificate, ClientCert: certificate, ClientKey: write("PRIVATE KEY", key)}
}

// startProxy returns the URL of a proxy that requires credentials and tunnels only to server, and its count of tunnels.
func startProxy(t *testing.T, server *httptest.Server) (*url.URL, *atomic.Int32) {
	t.Helper()
	tunnels := new(atomic.Int32)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Proxy-Authorization") == "" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		upstream, err := net.Dial("tcp", server.Listener.Addr().String())
		if err != nil {
			t.Error(err)
			return
		}
		defer upstream.Close()
		client, _, _ := http.NewResponseController(w).Hijack()
		defer client.Close()
		tunnels.Add(1)
		io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
		go io.Copy(upstream, client)
		io.Copy(client, upstream)
	}))
	t.Cleanup(proxy.Close)
	return &url.URL{Scheme: "http", User: url.UserPassword("svc", "pass"), Host: proxy.Listener.Addr().String()}, tunnels
}

// get requests address under the policy p. It sets the policy of the process, so its callers cannot be parallel.
func get(p *policy, target Target, address string) error {
	defer configured.Store(configured.Swap(p))
	client, err := target.Client(0)
	if err != nil {
		return err
	}
	response, err := client.Get(address)
	if err != nil {
		return err
	}
	return response.Body.Close()
}

func TestEveryKindUsesTheCertificates(t *testing.T) {
	server, complete := startMutualTLSServer(t)
	untrusting := complete
	untrusting.CAFile = ""
	for _, target := range []Target{{Private: []string{"127.0.0.1"}}, {Kind: Storage}, {Kind: ExternalModel}, {Kind: LocalModel}} {
		for i, c := range []Config{complete, untrusting, {Proxy: "none", CAFile: complete.CAFile}} {
			if err := get(mustPolicy(t, c), target, server.URL); (err == nil) != (i == 0) {
				t.Errorf("kind %d with %+v: got %v", target.Kind, c, err)
			}
		}
	}
}

func TestProxy(t *testing.T) {
	server, c := startMutualTLSServer(t)
	proxy, tunnels := startProxy(t, server)
	p := mustPolicy(t, c)
	p.proxy = func(*url.URL) (*url.URL, error) { return proxy, nil } // a configured proxy would exempt loopback
	for _, c := range []struct {
		isImplicit bool
		kind       Kind
		tunnels    int32
		warnings   []Warning
	}{
		{false, Storage, 1, nil}, {false, ExternalModel, 1, nil}, {false, LocalModel, 0, nil}, {true, ExternalModel, 0, nil},
		{true, Storage, 1, []Warning{{WarnImplicitProxy, server.Listener.Addr().String()}}},
	} {
		p.isProxyImplicit = c.isImplicit
		err := get(p, Target{Kind: c.kind}, server.URL)
		if n, warnings := tunnels.Swap(0), p.warnings.list(time.Now()); err != nil || n != c.tunnels || !slices.Equal(warnings, c.warnings) {
			t.Errorf("%+v: got %d tunnels, the warnings %v and %v", c, n, warnings, err)
		}
	}
	proxy.User = nil
	if err := get(p, Target{Kind: Storage}, server.URL); outcome("", err) != CodeProxyFailed {
		t.Errorf("without the proxy's password, got %v", err)
	}
}
