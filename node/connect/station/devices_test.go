package station

import (
	"crypto/tls"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/intake"
)

// told waits until the page on which a device is set up would say something about it.
func (r *rig) told(way, want string) {
	r.t.Helper()
	r.until("Test says "+want, func() bool {
		a, err := r.latestArrival(r.t.Context(), r.key, way)
		return err == nil && a != nil && strings.Contains(a.Refused, want)
	})
}

// Names as old devices write them, and files that come each over a connection of its own.
func TestFiles_NamesOfOldDevices(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	invoice := "<?xml version=\"1.0\"?><!--" + strings.Repeat("licence ", 1000) + "--><rsm:CrossIndustryInvoice></rsm:CrossIndustryInvoice>"
	for _, f := range []struct {
		path string
		body []byte
	}{
		{"M%E4rz%80.pdf", pdf(1, 10)}, {"%5Cinvoice%5Cwindows.pdf", pdf(2, 10)}, {"25.12.2026/day.pdf", pdf(3, 10)},
		{"hp.pdf", pdf(4, 10)}, {"hp.xml", []byte("<job/>")}, {"both.pdf", pdf(5, 10)}, {"both.xml", []byte(invoice)}, {"never.tmp", pdf(6, 10)},
	} {
		if said, ok := program(t, "curl", "-sS", "--user", r.user+":"+r.pass, "--ftp-create-dirs", "-T", write(t, "file", f.body), "ftp://127.0.0.1:"+r.port("ftp")+"/"+f.path); !ok {
			t.Errorf("%s: %s", f.path, said)
		}
	}
	var got []string
	for _, d := range r.all() {
		got = append(got, strings.TrimSpace(d.Name+" "+d.Type))
	}
	if want := []string{"März€.pdf", "both.pdf", "both.xml", "day.pdf", "hp.pdf", "windows.pdf invoice"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	r.told("ftp", "temporary name")
}

func TestFiles_HiddenScanIsReported(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	if said, ok := program(t, "curl", "-sS", "--user", r.user+":"+r.pass, "-T", write(t, "file", pdf(1, 10)), "ftp://127.0.0.1:"+r.port("ftp")+"/.scan.pdf"); !ok {
		t.Fatal(said)
	}
	r.told("ftp", "temporary name")
}

// Whoever presses Test hears why a device was turned away, and is not sent to look at the firewall.
func TestSetUp_SaysWhyNothingArrives(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	mail := func(more ...string) {
		program(t, "curl", append([]string{"-sS", "smtp://127.0.0.1:" + r.port("smtp"), "--mail-from", "a@b.example", "-T", write(t, "scan.eml", scan(1, 10))}, more...)...)
	}
	mail("--mail-rcpt", "scan@recto")
	r.told("smtp", "sign in with")
	mail("--mail-rcpt", "scan@recto", "--user", r.user+":wrong")
	r.told("smtp", "password is wrong")
	if r.asIn2012() == nil {
		t.Error("old encryption is taken though nobody allowed it")
	}
	r.told("smtp", "old_ciphers")
	if c, err := ssh.Dial("tcp", "127.0.0.1:"+r.port("sftp"), &ssh.ClientConfig{Config: ssh.Config{KeyExchanges: []string{ssh.InsecureKeyExchangeDH1SHA1}}, HostKeyCallback: ssh.InsecureIgnoreHostKey()}); err == nil {
		c.Close()
	}
	r.told("sftp", "old_ciphers")
	mail("--mail-rcpt", "anna@site.example", "--user", r.user+":"+r.pass)
	r.told("smtp", "forwards no mail")
	c := dial(t, r.port("ftp"))
	fmt.Fprintf(c, "USER %s\r\nPASS %s\r\nPORT 127,0,0,1,0,0\r\n", r.user, r.pass)
	if err := c.(*net.TCPConn).CloseWrite(); err != nil {
		t.Fatal(err)
	}
	r.told("ftp", "passive mode")
}

// asIn2012 begins to encrypt mail with TLS 1.0 and RSA alone.
func (r *rig) asIn2012() error {
	c := dial(r.t, r.port("smtp"))
	defer c.Close()
	talk(r.t, c, "EHLO copier", "STARTTLS")
	return tls.Client(c, &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS10, CipherSuites: []uint16{tls.TLS_RSA_WITH_AES_128_CBC_SHA}}).Handshake()
}

func TestOldCiphers_NeedNoOtherCertificate(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(d *connect.Intake, _ *intake.Config) { d.Listen.OldCiphers = true })
	if err := r.asIn2012(); err != nil {
		t.Error(err)
	}
	c := dial(t, r.port("smtp"))
	talk(t, c, "EHLO copier", "STARTTLS")
	today := tls.Client(c, &tls.Config{InsecureSkipVerify: true, ServerName: "recto.site.example"})
	if err := today.Handshake(); err != nil || today.ConnectionState().PeerCertificates[0].Subject.CommonName != "localhost" {
		t.Errorf("a device of today does not get the certificate of the node: %v", err)
	}
}
