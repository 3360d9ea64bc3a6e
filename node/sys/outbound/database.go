package outbound

import (
	"crypto/tls"
	"net"
	"net/netip"

	"github.com/recto-edge/recto/node/doc"
)

// Database applies the policy to a database whose driver connects and negotiates TLS itself. It uses no proxy.
type Database struct {
	policy    *policy
	offersTLS bool
	verifies  bool // the driver verifies the server's certificate
}

// NewDatabase returns the policy for a driver that tries the given TLS configurations, where nil means plain text. It
// adds the process's authorities and client certificate to the configurations that have none.
func NewDatabase(attempts []*tls.Config) Database {
	d := Database{policy: currentPolicy(), verifies: true}
	for _, cfg := range attempts {
		if cfg == nil {
			continue
		}
		d.offersTLS = true
		d.verifies = d.verifies && VerifiesServer(cfg)
		cfg.MinVersion = max(cfg.MinVersion, tls.VersionTLS12)
		if cfg.RootCAs == nil {
			cfg.RootCAs, _ = d.policy.rootsFor(Target{}) // only a target's own CA can be invalid
		}
		if len(cfg.Certificates) == 0 {
			cfg.Certificates = d.policy.certificates
		}
	}
	return d
}

// VerifiesServer reports whether a client with cfg checks the server's certificate.
func VerifiesServer(cfg *tls.Config) bool {
	return !cfg.InsecureSkipVerify || cfg.VerifyPeerCertificate != nil || cfg.VerifyConnection != nil
}

// Check returns an error if nothing may be sent over c, and records or ends the warning about its server.
func (d Database) Check(c net.Conn) error {
	server, isTCP := c.RemoteAddr().(*net.TCPAddr)
	if !isTCP {
		return nil
	}
	_, hasTLS := c.(*tls.Conn)
	warning, err := d.checkAddress(server.AddrPort().Addr().Unmap(), hasTLS)
	d.policy.warnings.record(server.String(), warning)
	return err
}

func (d Database) checkAddress(addr netip.Addr, hasTLS bool) (warning string, err error) {
	switch isInternal := d.policy.isInternal(Storage, addr); {
	case addr.IsLoopback(), hasTLS && (d.verifies || isInternal), isInternal && !d.offersTLS:
		return "", nil
	case d.policy.requireTLS:
		return "", doc.NewCause(codeNotEncrypted, "outbound.require_tls forbids this connection to %[1]s",
			"enable TLS on the server, and add sslmode=verify-full to the address", addr.String())
	case hasTLS:
		return WarnUnverified, nil
	case isInternal:
		return WarnTLSFallback, nil
	}
	return WarnPlainText, nil
}
