package outbound

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// reservedPrefixes are the non-public networks that package netip does not classify as private.
var reservedPrefixes = mustParsePrefixes("0.0.0.0/8", "100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "240.0.0.0/4",
	"2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20")

// globalIPv6 is the range of public IPv6 addresses. Prefixes that translate to IPv4 lie outside it.
var globalIPv6 = netip.MustParsePrefix("2000::/3")

// mustParsePrefixes parses IP networks in CIDR notation, and panics if one is malformed.
func mustParsePrefixes(list ...string) []netip.Prefix {
	var out []netip.Prefix
	for _, s := range list {
		out = append(out, netip.MustParsePrefix(s))
	}
	return out
}

// Codes of the errors that an administrator solves with a setting of the connection.
const (
	CodeAddressNotAllowed  = "address_not_allowed" // the private address must be entered
	CodeCertificateUnknown = "certificate_unknown" // the certificate authority must be added
	codeNotEncrypted       = "not_encrypted"
)

// PrivateAddressRequired returns the Invalid error for settings that work only with a private address, but name none.
func PrivateAddressRequired(message string) error {
	return &doc.Error{Code: doc.Invalid, Detail: CodeAddressNotAllowed, Message: message}
}

// Kind selects the addresses that a Target may reach. Every kind needs TLS outside the organisation's network.
type Kind int

// The kinds of targets.
const (
	Service       Kind = iota // public addresses, and those in Target.Private
	Storage                   // any address: storage buckets, import buckets and databases
	ExternalModel             // any address that is not link-local, multicast or unspecified
	LocalModel                // internal addresses, and never through a proxy
)

// checkAddress returns an error if t must not connect to addr, or else the code of a warning, or "".
func (p *policy) checkAddress(t Target, addr netip.Addr) (warning string, err error) {
	addr = addr.WithZone("").Unmap()
	isInternal := p.isInternal(t.Kind, addr)
	switch {
	case t.lists(addr):
	case t.Kind == Service && isInternal:
		return "", doc.NewCause(CodeAddressNotAllowed, "%[1]s is not a public address, and the settings do not allow it", "if this is intended, configure the connection again and allow the address %[1]s", addr.String())
	case t.Kind != Storage && (addr.IsLinkLocalUnicast() || addr.IsMulticast() || addr.IsUnspecified()):
		return "", doc.NewCause("address_reserved", "%[1]s is a kind of address that is not allowed for a model", "correct the address", addr.String())
	case t.Kind == LocalModel && !isInternal:
		return "", doc.NewCause("address_not_local", "%[1]s is outside the local network", "correct the address, or add the provider without --lan", addr.String())
	case t.Plain && !isInternal:
		return p.checkPublicPlainText(t, addr.String())
	}
	return "", nil
}

// checkPublicPlainText refuses an unencrypted connection to a public host. For the exceptions in docs/network.md, it
// only returns a warning, unless TLS is required.
func (p *policy) checkPublicPlainText(t Target, host string) (warning string, err error) {
	if !p.requireTLS && (t.Kind == Storage || t.Proxy != "") {
		return WarnPlainText, nil
	}
	return "", doc.NewCause(codeNotEncrypted, "%[1]s is a public address", "document data may be sent there only over https", host)
}

// isInternal reports whether addr belongs to the organisation's network. For a model, shared ranges such as
// 100.64.0.0/10 do not, because a local model receives documents without a disclosure policy.
func (p *policy) isInternal(kind Kind, addr netip.Addr) bool {
	isModel := kind == LocalModel || kind == ExternalModel
	return addr.IsLoopback() || addr.IsPrivate() || contains(p.internal, addr) || !isModel && !isPublic(addr)
}

// lists reports whether addr is in t.Private.
func (t Target) lists(addr netip.Addr) bool {
	allowed, _ := parsePrefixes(t.Private) // Check reports an error
	return contains(allowed, addr)
}

func contains(networks []netip.Prefix, addr netip.Addr) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(addr.WithZone("").Unmap()) })
}

// isPublic reports whether a is routable on the public Internet.
func isPublic(a netip.Addr) bool {
	return a.IsGlobalUnicast() && !a.IsPrivate() && (a.Is4() || globalIPv6.Contains(a)) &&
		!slices.ContainsFunc(reservedPrefixes, func(p netip.Prefix) bool { return p.Contains(a) })
}

// parsePrefixes parses a list of IP addresses and CIDR networks.
func parsePrefixes(list []string) ([]netip.Prefix, error) {
	var out []netip.Prefix
	for _, s := range list {
		p, err := netip.ParsePrefix(s)
		if a, addrErr := netip.ParseAddr(s); addrErr == nil {
			p, err = netip.PrefixFrom(a, a.BitLen()), nil
		}
		if err != nil {
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid address: use the form 10.0.0.5 or 10.0.0.0/24", s)
		}
		out = append(out, p.Masked())
	}
	return out, nil
}

// IsLoopbackHost reports whether a host name or address without a port refers to this machine. It resolves no name.
func IsLoopbackHost(host string) bool {
	addr, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || err == nil && addr.Unmap().IsLoopback()
}
