package dial

import (
	"net/netip"
	"slices"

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
)

// PrivateAddressRequired returns the Invalid error for settings that work only with a private address, but name none.
func PrivateAddressRequired(message string) error {
	return &doc.Error{Code: doc.Invalid, Detail: CodeAddressNotAllowed, Message: message}
}

// checkAddress returns an error if Recto must not connect to addr. allowed lists the private networks that the
// administrator has permitted. An address in those networks is accepted. Any other address must be public, and the
// connection must be encrypted. plain is true for an unencrypted connection.
func checkAddress(addr netip.Addr, allowed []netip.Prefix, plain bool) error {
	addr = addr.WithZone("").Unmap()
	within := func(p netip.Prefix) bool { return p.Contains(addr) }
	switch {
	case slices.ContainsFunc(allowed, within):
		return nil
	case !isPublic(addr):
		return doc.NewCause(CodeAddressNotAllowed, "%[1]s is not a public address, and the settings do not allow it", "if this is intended, configure the connection again and allow the address %[1]s", addr.String())
	case plain:
		return doc.NewCause("not_encrypted", "%[1]s is a public address", "document data may be sent there only over https", addr.String())
	}
	return nil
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
