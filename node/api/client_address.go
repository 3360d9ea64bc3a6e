package api

import (
	"bytes"
	"net/netip"
	"slices"
	"strings"

	"github.com/gofiber/fiber/v3"
)

// TrustedProxies holds the address ranges of the reverse proxies whose X-Forwarded headers count.
type TrustedProxies []netip.Prefix

func (t TrustedProxies) contains(ip netip.Addr) bool {
	return slices.ContainsFunc(t, func(p netip.Prefix) bool { return p.Contains(ip) })
}

// originRanges returns the address ranges of the peers that may forward the scheme and host. Without trusted proxies,
// every peer may; see Request.Origin.
func (t TrustedProxies) originRanges() (ranges []string) {
	if len(t) == 0 {
		return []string{"0.0.0.0/0", "::/0"}
	}
	for _, p := range t {
		ranges = append(ranges, p.String())
	}
	return ranges
}

// ResolveClient returns the client's address, given the connection's peer and the X-Forwarded-For list. Each proxy
// appends its own peer, so the list is read from the right, and only as far as trusted proxies wrote it.
func (t TrustedProxies) ResolveClient(peer netip.Addr, forwardedFor string) netip.Addr {
	client := peer
	for t.contains(client) {
		comma := strings.LastIndexByte(forwardedFor, ',')
		hop := strings.TrimSpace(forwardedFor[comma+1:])
		ip, err := netip.ParseAddr(strings.Trim(hop, "[]"))
		if withPort, portErr := netip.ParseAddrPort(hop); portErr == nil {
			ip, err = withPort.Addr(), nil
		}
		if err != nil {
			break
		}
		client, forwardedFor = ip.Unmap().WithZone(""), forwardedFor[:max(comma, 0)]
	}
	return client
}

// clientAddress returns the address that throttles, logs and audit events use for a request.
func (s *Server) clientAddress(c fiber.Ctx) string {
	peer, _ := netip.AddrFromSlice(c.RequestCtx().RemoteIP())
	peer = peer.Unmap()
	forwardedFor := string(bytes.Join(c.Request().Header.PeekAll(fiber.HeaderXForwardedFor), []byte(",")))
	if forwardedFor != "" && !s.cfg.TrustedProxies.contains(peer) {
		s.proxyWarning.Do(func() {
			s.log.Warn("ignoring X-Forwarded-For: if the sender is your proxy, add it to trusted_proxies", "from", peer.String())
		})
	}
	return s.cfg.TrustedProxies.ResolveClient(peer, forwardedFor).String()
}

// originScheme returns the scheme with which the client reached the server or its reverse proxy. Of several forwarding
// headers the last one counts. Fiber's Scheme ranks them instead, and would ignore X-Forwarded-Ssl from a site whose
// inner proxy sends "X-Forwarded-Proto: http".
func (c *call) originScheme() string {
	if c.RequestCtx().IsTLS() {
		return "https"
	}
	scheme := "http"
	if !c.IsProxyTrusted() {
		return scheme
	}
	for name, value := range c.Request().Header.All() {
		switch string(name) {
		case fiber.HeaderXForwardedProto, fiber.HeaderXForwardedProtocol:
			scheme, _, _ = strings.Cut(string(value), ",")
		case fiber.HeaderXUrlScheme:
			scheme = string(value)
		case fiber.HeaderXForwardedSsl:
			if string(value) == "on" {
				scheme = "https"
			}
		}
	}
	return scheme
}
