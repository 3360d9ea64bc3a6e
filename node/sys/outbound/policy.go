// Package outbound implements the policy for connections to other systems: which addresses may be reached, when TLS is
// required, which certificates are trusted and presented, and which proxy is used. It also masks the secrets in URLs.
//
// A Target holds the settings of one connection. The rest of the policy applies to the whole process; see Configure.
package outbound

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/net/http/httpproxy"

	"github.com/recto-edge/recto/node/doc"
)

// Config holds the table [outbound] of a node's configuration. config.Outbound describes the fields.
type Config struct {
	Proxy            string
	NoProxy          []string
	CAFile           string
	ClientCert       string
	ClientKey        string
	RequireTLS       bool
	InternalNetworks []string
}

// policy is a parsed Config.
type policy struct {
	proxy func(*url.URL) (*url.URL, error) // nil: none
	// isProxyImplicit means that proxy comes from the environment, although the configuration does not select that.
	// Only storage then uses the proxy.
	isProxyImplicit bool
	authorities     []byte // PEM
	certificates    []tls.Certificate
	requireTLS      bool
	internal        []netip.Prefix
	warnings        warningLog
}

var configured atomic.Pointer[policy]

// Configure sets the policy of this process. Clients that already exist keep the earlier policy. Without a call, no
// proxy is used.
func Configure(c Config) error {
	p, err := newPolicy(c, *httpproxy.FromEnvironment())
	if err == nil {
		configured.Store(p)
	}
	return err
}

func currentPolicy() *policy {
	configured.CompareAndSwap(nil, &policy{})
	return configured.Load()
}

// newPolicy parses c and reads its files. proxies holds the proxy variables of the environment.
func newPolicy(c Config, proxies httpproxy.Config) (p *policy, err error) {
	p = &policy{isProxyImplicit: c.Proxy == "", requireTLS: c.RequireTLS}
	switch c.Proxy {
	case "", "environment":
	case "none":
		proxies = httpproxy.Config{}
	default:
		if _, err := ParseProxy(c.Proxy); err != nil {
			return nil, fmt.Errorf("outbound.proxy: %w", err)
		}
		proxies = httpproxy.Config{HTTPProxy: c.Proxy, HTTPSProxy: c.Proxy}
	}
	proxies.NoProxy += "," + strings.Join(c.NoProxy, ",")
	p.proxy = proxies.ProxyFunc()
	if p.internal, err = parsePrefixes(c.InternalNetworks); err != nil {
		return nil, fmt.Errorf("outbound.internal_networks: %w", err)
	}
	authorities, err := ReadCAFile(c.CAFile)
	if err != nil {
		return nil, fmt.Errorf("outbound.ca_file: %w", err)
	}
	p.authorities = []byte(authorities)
	if (c.ClientCert == "") != (c.ClientKey == "") {
		return nil, errors.New("outbound.client_cert and outbound.client_key: give both or neither")
	}
	if c.ClientCert != "" {
		certificate, err := tls.LoadX509KeyPair(c.ClientCert, c.ClientKey)
		if err != nil {
			return nil, fmt.Errorf("outbound.client_cert and outbound.client_key: %w", err)
		}
		p.certificates = []tls.Certificate{certificate}
	}
	return p, nil
}

// ParseProxy parses the URL of a proxy. Its error does not quote the URL, which may contain a password.
func ParseProxy(address string) (*url.URL, error) {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || !slices.Contains([]string{"http", "https", "socks5"}, u.Scheme) {
		return nil, doc.Errorf(doc.Invalid, "the proxy's address is invalid: use a URL such as http://proxy.example:3128")
	}
	return u, nil
}

// ReadCAFile returns the PEM certificates in the file at path, or "" if path is empty.
func ReadCAFile(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	pem, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("read CA file: %w", err)
	}
	if !x509.NewCertPool().AppendCertsFromPEM(pem) {
		return "", doc.Errorf(doc.Invalid, "CA file %s holds no PEM certificate", path)
	}
	return string(pem), nil
}

// rootsFor returns the certificate authorities that t trusts, or nil for those of the system.
func (p *policy) rootsFor(t Target) (*x509.CertPool, error) {
	if t.CA == "" && len(p.authorities) == 0 {
		return nil, nil
	}
	pool := x509.NewCertPool()
	if t.CA == "" || t.Kind == Storage {
		if system, err := x509.SystemCertPool(); err == nil {
			pool = system
		}
	}
	pool.AppendCertsFromPEM(p.authorities)
	if t.CA != "" && !pool.AppendCertsFromPEM([]byte(t.CA)) {
		return nil, doc.Errorf(doc.Invalid, "the certificate authority file contains no certificate")
	}
	return pool, nil
}
