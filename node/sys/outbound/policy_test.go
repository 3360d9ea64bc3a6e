package outbound

import (
	"crypto/tls"
	"errors"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/http/httpproxy"

	"github.com/recto-edge/recto/node/doc"
)

// The tests in this file only evaluate decisions. They neither dial nor resolve any address.
const public, private = "9.9.9.9", "10.0.0.8"

func mustPolicy(t *testing.T, c Config) *policy {
	t.Helper()
	p, err := newPolicy(c, httpproxy.Config{HTTPProxy: "env.invalid:3128", HTTPSProxy: "env.invalid:3128", NoProxy: "near.invalid"})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// outcome returns the code of a refusal, or else the warning.
func outcome(warning string, err error) string {
	if cause, ok := errors.AsType[*doc.Cause](err); ok {
		return cause.Code
	}
	return warning
}

func TestCheckAddress(t *testing.T) {
	t.Parallel()
	strict, campus := Config{RequireTLS: true}, Config{RequireTLS: true, InternalNetworks: []string{"9.9.0.0/16"}}
	for _, c := range []struct {
		config     Config
		kind       Kind
		plain      bool
		addr, want string
	}{
		{Config{}, Storage, true, public, WarnPlainText},
		{strict, Storage, true, public, codeNotEncrypted},
		{strict, Storage, false, public, ""},
		{strict, Storage, true, private, ""},
		{strict, Storage, true, "100.64.0.1", ""},
		{campus, Storage, true, public, ""},
		{campus, Service, false, public, CodeAddressNotAllowed},
		{Config{}, LocalModel, true, "192.168.1.9", ""},
		{Config{}, LocalModel, true, "fd00::1", ""},
		{Config{}, LocalModel, false, "203.0.113.7", "address_not_local"},
		{Config{}, LocalModel, true, "169.254.1.1", "address_reserved"},
		{Config{}, ExternalModel, false, "169.254.1.1", "address_reserved"},
		{Config{}, ExternalModel, false, "203.0.113.7", ""},
		{Config{}, ExternalModel, true, "203.0.113.7", codeNotEncrypted},
		{Config{}, ExternalModel, false, private, ""},
	} {
		target := Target{Kind: c.kind, Plain: c.plain}
		if got := outcome(mustPolicy(t, c.config).checkAddress(target, netip.MustParseAddr(c.addr))); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestRoute(t *testing.T) {
	t.Parallel()
	hosts := map[string][]netip.Addr{"far.invalid": {netip.MustParseAddr(public)}, "near.invalid": {netip.MustParseAddr(private)}}
	proxy := Config{Proxy: "http://proxy.invalid:3128", NoProxy: []string{".corp.invalid"}}
	bucket, model := Target{Kind: Storage}, Target{Kind: ExternalModel}
	for _, c := range []struct {
		config    Config
		target    Target
		url       string
		isProxied bool
		want      string
	}{
		{Config{}, bucket, "https://far.invalid", true, WarnImplicitProxy},
		{Config{}, bucket, "https://near.invalid", false, ""},
		{Config{}, Target{}, "https://far.invalid", false, ""},
		{Config{}, model, "https://far.invalid", false, ""},
		{Config{}, Target{Kind: ExternalModel, Proxy: proxy.Proxy}, "http://far.invalid", true, WarnPlainText},
		{Config{RequireTLS: true}, bucket, "http://far.invalid", false, codeNotEncrypted},
		{Config{Proxy: "none"}, bucket, "https://far.invalid", false, ""},
		{Config{Proxy: "environment"}, bucket, "https://far.invalid", true, ""},
		{Config{Proxy: "environment"}, Target{}, "https://far.invalid", true, ""},
		{proxy, model, "https://far.invalid", true, ""},
		{proxy, model, "http://far.invalid", false, codeNotEncrypted},
		{proxy, Target{Kind: LocalModel}, "http://near.invalid", false, ""},
		{proxy, bucket, "https://minio.corp.invalid", false, ""},
		{proxy, bucket, "http://far.invalid", true, WarnPlainText},
		{proxy, Target{}, "https://unknown.invalid", true, ""},
		{proxy, Target{}, "http://unknown.invalid", false, codeNotEncrypted},
		{proxy, Target{}, "https://near.invalid", false, CodeAddressNotAllowed},
		{proxy, Target{Private: []string{private}}, "http://near.invalid", false, ""},
	} {
		u, _ := url.Parse(c.url)
		isProxied, warning, err := mustPolicy(t, c.config).route(c.target, u, func(host string) []netip.Addr { return hosts[host] })
		if got := outcome(warning, err); isProxied != c.isProxied || got != c.want {
			t.Errorf("%+v: got %t and %q", c, isProxied, got)
		}
	}
}

func TestDatabase(t *testing.T) {
	t.Parallel()
	modes := map[string][]*tls.Config{"disable": {nil}, "prefer": {{InsecureSkipVerify: true}, nil}, "verify-full": {{}}}
	for _, c := range []struct {
		mode, addr string
		hasTLS     bool
		want       string
	}{
		{"prefer", "127.0.0.1", false, ""},
		{"prefer", private, false, WarnTLSFallback},
		{"prefer", private, true, ""},
		{"disable", private, false, ""},
		{"prefer", public, false, WarnPlainText},
		{"disable", public, false, WarnPlainText},
		{"prefer", public, true, WarnUnverified},
		{"verify-full", public, true, ""},
	} {
		d := NewDatabase(modes[c.mode])
		if got := outcome(d.checkAddress(netip.MustParseAddr(c.addr), c.hasTLS)); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
		d.policy = &policy{requireTLS: true}
		if _, err := d.checkAddress(netip.MustParseAddr(c.addr), c.hasTLS); (err != nil) != (c.want != "") {
			t.Errorf("%+v: with TLS required, got %v", c, err)
		}
	}
}

func TestWarningsEnd(t *testing.T) {
	t.Parallel()
	var log warningLog
	log.record("fixed", WarnTLSFallback)
	log.record("unused", WarnPlainText)
	log.record("fixed", "")
	if now, later := log.list(time.Now()), log.list(time.Now().Add(2*warningLifetime)); len(now) != 1 || len(later) != 0 {
		t.Errorf("got %v, and later %v", now, later)
	}
}

func TestInvalidConfigNamesItsKey(t *testing.T) {
	t.Parallel()
	for key, c := range map[string]Config{
		"proxy": {Proxy: "user:s3cret@proxy.invalid"}, "ca_file": {CAFile: "policy.go"},
		"client_key": {ClientCert: "policy.go"}, "internal_networks": {InternalNetworks: []string{"campus"}},
	} {
		_, err := newPolicy(c, httpproxy.Config{})
		if err == nil || !strings.Contains(err.Error(), "outbound."+key) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("%s: got %v", key, err)
		}
	}
}

func TestMask(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		mask         func(string) string
		stored, want string
	}{
		{MaskURL, "http://svc:p%40ss@h:3128", "http://svc:REDACTED@h:3128"},
		{MaskURL, "http://token@h", "http://REDACTED@h"},
		{MaskURL, "http://svc:p/ss@h", "http://REDACTED"},
		{MaskURL, "https://h/p?sig=s&dG9rZW4=", "https://h/p?sig=REDACTED&REDACTED"},
		{MaskURL, "HTTPS://h/Büro", "HTTPS://h/Büro"},
		{MaskURL, "/mnt/what?a=b", "/mnt/what?a=b"},
		{MaskWebhookURL, "https://h/v1/incoming-invoices/5f0c9a7e41d2b8c3", "https://h/v1/incoming-invoices/REDACTED"},
		{MaskChatURL, "https://h/hooks/x", "https://h/REDACTED/REDACTED"},
	} {
		shown := c.mask(c.stored)
		if saved, err := UnmaskURL(shown, c.stored, c.mask); shown != c.want || saved != c.stored || err != nil {
			t.Errorf("%s is shown as %s, and saved as %s, %v", c.stored, shown, saved, err)
		}
	}
	if saved, err := UnmaskURL("http://svc:REDACTED@other", "http://svc:pass@h", MaskURL); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("with another host, got %s, %v", saved, err)
	}
}
