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

var errOld = &doc.Error{Code: doc.Forbidden, Message: "the device knows no encryption that Recto offers: update its firmware, or set old_ciphers = true in Recto"}

// certificate is how a server encrypts, for old devices also as they can. Of a device that shares no encryption with it, it
// leaves a note: such a device cannot be told anything.
func (s *Stations) certificate(ctx context.Context, w *way) (*tls.Config, error) {
	s.opening.Lock()
	defer s.opening.Unlock()
	c, err := s.site.Deliver.TLS()
	if err != nil {
		return nil, err
	}
	old := s.site.Deliver.Listen.OldCiphers
	if old {
		c.MinVersion = tls.VersionTLS10
		for _, suite := range append(tls.CipherSuites(), tls.InsecureCipherSuites()...) {
			c.CipherSuites = append(c.CipherSuites, suite.ID)
		}
	}
	c.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if fits(c, hello) {
			return c, nil
		}
		if old {
			other, err := s.withRSA(ctx, c)
			if err != nil || fits(other, hello) {
				return other, err
			}
		}
		_ = s.turnedAway(w, hello.Conn.RemoteAddr(), errOld) // the library sends the alert
		return c, nil
	}
	return c, nil
}

// fits says whether a device can use the certificate, with a version and a cipher that both know.
func fits(c *tls.Config, hello *tls.ClientHelloInfo) bool {
	nameless := *hello
	nameless.ServerName = "" // whether the name is right is for the device to say
	if c.GetCertificate == nil {
		return len(c.Certificates) > 0 && nameless.SupportsCertificate(&c.Certificates[0]) == nil
	}
	own, err := c.GetCertificate(hello)
	return err != nil || own == nil || nameless.SupportsCertificate(own) == nil
}

// withRSA gives the same for devices that know no elliptic keys: with a certificate that all members share.
func (s *Stations) withRSA(ctx context.Context, c *tls.Config) (*tls.Config, error) {
	s.opening.Lock()
	defer s.opening.Unlock()
	raw, err := s.shared(ctx, "tls-rsa", func() ([]byte, error) {
		key, err := rsa.GenerateKey(rand.Reader, 2048) // they know no longer one
		if err != nil {
			return nil, err
		}
		says := &x509.Certificate{
			Subject: pkix.Name{CommonName: "Recto"}, NotBefore: time.Unix(0, 0), NotAfter: time.Now().AddDate(10, 0, 0), // their clocks are seldom set
			KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		}
		der, err := x509.CreateCertificate(rand.Reader, says, says, key.Public(), key)
		if err != nil {
			return nil, err
		}
		private, err := keyText(key)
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

const hostKeys = "station_host_key"

// shared gives a key that all members have, so that an address can move. The first to need it makes it.
func (s *Stations) shared(ctx context.Context, name string, generate func() ([]byte, error)) ([]byte, error) {
	raw, version, ok := s.site.State.Get(hostKeys, name)
	if ok {
		return raw, nil
	}
	raw, err := generate()
	if err != nil {
		return nil, fmt.Errorf("make host key: %w", err)
	}
	err = s.site.State.Put(ctx, hostKeys, name, raw, version)
	if doc.CodeOf(err) == doc.Conflict { // another member was first
		raw, _, _ = s.site.State.Get(hostKeys, name)
	} else if err != nil {
		return nil, fmt.Errorf("keep host key: %w", err)
	}
	return raw, nil
}

func keyText(key any) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), err
}
