package scanner

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http/httptest"
	"testing"
	"time"
)

func TestSensorThatAlwaysReportsAnEmptyFeeder(t *testing.T) {
	t.Parallel()
	device := newCopier(t, &copier{paper: 2, blind: true})
	r := newRig(t, device.URL)
	if err := r.pass(oneSide, scanPass{}); !errors.Is(err, errEmpty) {
		t.Fatalf("with the sensor: %v, want %v", err, errEmpty)
	}
	_, version, _ := r.site.State.Get(kindName, "copier")
	if err := r.site.State.Put(t.Context(), kindName, "copier", fmt.Appendf(nil, `{"setting":{"address":%q,"sensor":"ignore"}}`, device.URL), version); err != nil {
		t.Fatal(err)
	}
	if err := r.pass(oneSide, scanPass{}); err != nil || r.pages() != "1 2" {
		t.Errorf("without the sensor: pages %q, %v", r.pages(), err)
	}
}

// issueCertificate signs template with issuer, or with its own key if issuer is nil.
func issueCertificate(t *testing.T, template x509.Certificate, issuer *tls.Certificate) tls.Certificate {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if issuer == nil {
		issuer = &tls.Certificate{Leaf: &template, PrivateKey: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, &template, issuer.Leaf, key.Public(), issuer.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}
}

func TestHTTPSCertificates(t *testing.T) {
	t.Parallel()
	tomorrow := time.Now().Add(24 * time.Hour)
	factory := x509.Certificate{Subject: pkix.Name{CommonName: "NPI3A9F12"}, NotAfter: time.Unix(1e9, 0)}
	own := issueCertificate(t, factory, nil)
	ca := issueCertificate(t, x509.Certificate{Subject: pkix.Name{CommonName: "CA"}, NotAfter: tomorrow, IsCA: true, BasicConstraintsValid: true}, nil)
	issued := func(ip string) tls.Certificate {
		return issueCertificate(t, x509.Certificate{NotAfter: tomorrow, IPAddresses: []net.IP{net.ParseIP(ip)}}, &ca)
	}
	for name, c := range map[string]struct {
		served, trusted tls.Certificate
		ok              bool
	}{
		"own certificate":               {own, own, true},
		"another key with the name":     {issueCertificate(t, factory, nil), own, false},
		"issued for the address":        {issued("127.0.0.1"), ca, true},
		"issued for another address":    {issued("127.0.0.2"), ca, false},
		"issued by an untrusted issuer": {issued("127.0.0.1"), own, false},
	} {
		server := httptest.NewUnstartedServer(newCopier(t, &copier{}).Config.Handler)
		server.TLS, server.Config.ErrorLog = &tls.Config{Certificates: []tls.Certificate{c.served}}, log.New(t.Output(), "", 0)
		server.StartTLS()
		trust := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.trusted.Leaf.Raw})
		if err := (Scanner{Address: server.URL, Trust: string(trust)}).Test(t.Context()); (err == nil) != c.ok {
			t.Errorf("%s: %v", name, err)
		}
		server.Close()
	}
}
