package station

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

var errNoCommonCipher = &doc.Error{Code: doc.Forbidden, Message: "the device supports none of the ciphers that Recto offers: update its firmware, or set old_ciphers = true in Recto"}

// serverTLSConfig returns the TLS configuration for w, a server to which scanners and copiers upload. It allows
// legacy TLS versions and ciphers if the OldCiphers setting is on. If a device shares no cipher with the server,
// the attempt is recorded as a refused upload, because no error message can reach that device.
func (s *Stations) serverTLSConfig(ctx context.Context, w *protocolServer) (*tls.Config, error) {
	s.certMu.Lock()
	defer s.certMu.Unlock()
	c, err := s.site.Deliver.TLS()
	if err != nil {
		return nil, err
	}
	legacy := s.site.Deliver.Listen.OldCiphers
	if legacy {
		c.MinVersion = tls.VersionTLS10
		for _, suite := range append(tls.CipherSuites(), tls.InsecureCipherSuites()...) {
			c.CipherSuites = append(c.CipherSuites, suite.ID)
		}
	}
	c.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if clientSupports(c, hello) {
			return c, nil
		}
		if legacy {
			other, err := s.withRSA(ctx, c)
			if err != nil || clientSupports(other, hello) {
				return other, err
			}
		}
		_ = s.recordRefusalFrom(w, hello.Conn.RemoteAddr(), errNoCommonCipher) // the library sends the alert
		return c, nil
	}
	return c, nil
}

// clientSupports reports whether the client supports the certificate of c with a common TLS version and cipher
// suite.
func clientSupports(c *tls.Config, hello *tls.ClientHelloInfo) bool {
	nameless := *hello
	nameless.ServerName = "" // verifying the name is up to the client
	if c.GetCertificate == nil {
		return len(c.Certificates) > 0 && nameless.SupportsCertificate(&c.Certificates[0]) == nil
	}
	cert, err := c.GetCertificate(hello)
	return err != nil || cert == nil || nameless.SupportsCertificate(cert) == nil
}

// withRSA returns a copy of c with a self-signed RSA certificate that all nodes share, for devices without
// elliptic curve support.
func (s *Stations) withRSA(ctx context.Context, c *tls.Config) (*tls.Config, error) {
	s.certMu.Lock()
	defer s.certMu.Unlock()
	raw, err := s.sharedHostKey(ctx, "tls-rsa", func() ([]byte, error) {
		key, err := rsa.GenerateKey(rand.Reader, 2048) // old devices support no longer keys
		if err != nil {
			return nil, err
		}
		template := &x509.Certificate{
			Subject: pkix.Name{CommonName: "Recto"}, NotBefore: time.Unix(0, 0), NotAfter: time.Now().AddDate(10, 0, 0), // device clocks are often unset
			KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		}
		der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
		if err != nil {
			return nil, err
		}
		private, err := encodePrivateKeyPEM(key)
		return slices.Concat(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), private), err
	})
	if err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair(raw, raw)
	if err != nil {
		return nil, fmt.Errorf("read the certificate for old devices: %w", err)
	}
	other := c.Clone()
	other.Certificates, other.GetCertificate = []tls.Certificate{pair}, nil
	return other, nil
}

const hostKeysKind = "station_host_key"

// sharedHostKey returns the server private key with the given name from the cluster's shared state. If none is
// stored yet, it calls generate and stores the result. All nodes use the same key, so that a device still trusts
// the server when its address moves to another node.
func (s *Stations) sharedHostKey(ctx context.Context, name string, generate func() ([]byte, error)) ([]byte, error) {
	raw, version, ok := s.site.State.Get(hostKeysKind, name)
	if ok {
		return raw, nil
	}
	raw, err := generate()
	if err != nil {
		return nil, fmt.Errorf("generate host key: %w", err)
	}
	err = s.site.State.Put(ctx, hostKeysKind, name, raw, version)
	if doc.CodeOf(err) == doc.Conflict { // another node stored one first
		raw, _, _ = s.site.State.Get(hostKeysKind, name)
	} else if err != nil {
		return nil, fmt.Errorf("store host key: %w", err)
	}
	return raw, nil
}

// encodePrivateKeyPEM encodes a private key as PKCS #8 in PEM format.
func encodePrivateKeyPEM(key any) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), err
}
