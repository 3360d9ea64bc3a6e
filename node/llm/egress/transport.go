package egress

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"syscall"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Timeouts for the phases of a request. The caller's context also applies.
const (
	dialTimeout       = 5 * time.Second
	tlsTimeout        = 10 * time.Second
	readIdleTimeout   = 30 * time.Second // between reads of a response
	minRequestTimeout = 5 * time.Minute  // for the whole request, such as the upload of a batch
)

// newTransport returns a single-use HTTP transport for a provider. Connections are not reused, because a kept
// connection could go on sending after an emergency stop, or lead to an outdated address.
func newTransport(p doc.Provider, proxy string) (*http.Transport, error) {
	plainHTTP := false
	if u, err := url.Parse(p.URL); err == nil {
		plainHTTP = u.Scheme == "http"
	}
	t := &http.Transport{
		DisableKeepAlives: true, TLSHandshakeTimeout: tlsTimeout, MaxResponseHeaderBytes: 64 << 10,
	}
	useProxy := proxy != "" && !p.LAN
	if useProxy {
		u, err := url.Parse(proxy)
		if err != nil {
			return nil, doc.Errorf(doc.Invalid, "the proxy %q is not a valid URL", proxy)
		}
		t.Proxy = http.ProxyURL(u)
	}
	d := net.Dialer{Timeout: dialTimeout, ControlContext: func(_ context.Context, _, address string, _ syscall.RawConn) error {
		at, err := netip.ParseAddrPort(address)
		if err != nil {
			return err
		}
		return checkResolvedAddress(p, at.Addr().Unmap(), plainHTTP && !useProxy)
	}}
	t.DialContext = d.DialContext
	return t, nil
}

// Ping checks that an LLM provider on the local network is reachable by opening and closing a TCP connection. It
// sends no data.
func (g *Gate) Ping(ctx context.Context, p doc.Provider) error {
	u, err := url.Parse(p.URL)
	if err != nil || !p.LAN {
		return refusalError(doc.DetailCloudPolicy, "%s is not on the local network", p.Name)
	}
	t, err := newTransport(p, "")
	if err != nil {
		return err
	}
	port := cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme])
	c, err := t.DialContext(ctx, "tcp", net.JoinHostPort(u.Hostname(), port))
	if err != nil {
		return err
	}
	return c.Close()
}

// checkResolvedAddress returns an error if the IP address is not allowed for the provider. LAN providers and plain
// HTTP require a private or loopback address; link-local, multicast and unspecified addresses are never allowed.
func checkResolvedAddress(p doc.Provider, ip netip.Addr, plainHTTP bool) error {
	private := ip.IsLoopback() || ip.IsPrivate()
	var reason string
	switch {
	case ip.IsLinkLocalUnicast(), ip.IsMulticast(), ip.IsUnspecified():
		reason = "this kind of address is not allowed for a model: correct it"
	case p.LAN && !private:
		reason = "this address is outside the local network: correct it, or add the provider without --lan"
	case plainHTTP && !private:
		reason = "https is required outside the local network: correct the URL"
	default:
		return nil
	}
	return refusalError(doc.DetailCloudPolicy, "%s is at %s, and %s", p.Name, ip, reason)
}

// refusalError returns a Forbidden error with the given detail code and message.
func refusalError(detail, format string, args ...any) error {
	e := doc.Errorf(doc.Forbidden, format, args...)
	e.Detail = detail
	return e
}
