package station

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/smtp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake"
)

// scan is a message as copiers write it.
func scan(n, size int) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "From: copier@site.example\r\nTo: scan@recto\r\nSubject: Scan %d\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: application/pdf; name=scan.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n", n)
	text := base64.StdEncoding.EncodeToString(pdf(n, size))
	for len(text) > 76 {
		b.WriteString(text[:76] + "\r\n")
		text = text[76:]
	}
	b.WriteString(text + "\r\n--b--\r\n")
	return b.Bytes()
}

func TestMail_RealClientsDeliver(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	file := write(t, "scan.pdf", pdf(1, 100_000))
	swaks := func(more ...string) (string, bool) {
		return program(t, "swaks", append([]string{"--server", "127.0.0.1", "--port", r.port("smtp"), "--from", "copier@site.example", "--helo", "copier"}, more...)...)
	}
	signed := []string{"--auth-user", r.user, "--auth-password", r.pass}
	for _, c := range []struct {
		what, says string
		args       []string
	}{
		{"a copier that encrypts", "250 2.0.0 received as document", append([]string{"--auth", "LOGIN", "--tls", "--to", "scan@recto", "--header", "Subject: a/b =?utf-8?Q?=C3=84rger?= <b>", "--attach", "@" + file}, signed...)},
		{"one that does not, on this machine", "250 2.0.0 received as document", append([]string{"--auth", "PLAIN", "--to", "invoices+last@recto.site.example", "--header", "Subject: to invoices", "--attach", "@" + file}, signed...)},
		{"no sign-in", "530 5.7.0", []string{"--to", "scan@recto"}},
		{"a wrong password", "535 5.7.8", []string{"--auth", "LOGIN", "--auth-user", r.user, "--auth-password", "0000000000", "--to", "scan@recto"}},
		{"mail for others", "550 5.7.1 Recto forwards no mail", append([]string{"--auth", "LOGIN", "--to", "anna@elsewhere.example"}, signed...)},
		{"an unknown type", "550 5.1.1 there is no document type", append([]string{"--auth", "LOGIN", "--to", "anna@recto"}, signed...)},
	} {
		said, ok := swaks(c.args...)
		if !strings.Contains(said, c.says) || ok != strings.HasPrefix(c.says, "250") {
			t.Errorf("%s: %v, says\n%s", c.what, ok, said)
		}
	}
	all := r.all()
	if len(all) != 2 || all[0].Name != "a-b Ärger <b>.eml" || all[0].Type != "" || all[0].Channel != "email" || all[0].Sender != "key:"+r.key {
		t.Errorf("%d documents: %+v", len(all), all)
	}
	if len(all) == 2 && (all[1].Name != "to invoices.eml" || all[1].Type != "invoice" || all[1].Priority != doc.Batch) {
		t.Errorf("to invoices+last: %+v", all[1])
	}
}

// The device does not hear that its message arrived, and sends it again.
func TestMail_SentAgainIsOneDocument(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	letter := write(t, "scan.eml", scan(1, 3_000_000))
	c := dial(t, r.port("smtp"))
	talk(t, c, "EHLO copier", "AUTH PLAIN "+base64.StdEncoding.EncodeToString([]byte("\x00"+r.user+"\x00"+strings.ToUpper(r.pass))), "MAIL FROM:<a@b.example>", "RCPT TO:<scan@recto>", "DATA")
	if _, err := fmt.Fprintf(c, "%s.\r\n", scan(1, 3_000_000)); err != nil {
		t.Fatal(err)
	}
	r.until("it has arrived", func() bool { return len(r.all()) == 1 })
	c.Close()
	args := []string{"-sS", "-v", "--url", "smtp://127.0.0.1:" + r.port("smtp"), "--user", r.user + ":" + r.pass, "--mail-from", "a@b.example", "--mail-rcpt", "scan@recto", "--upload-file", letter}
	for _, more := range [][]string{nil, {"--ssl-reqd", "--insecure"}} {
		if said, ok := program(t, "curl", append(args, more...)...); !ok || !strings.Contains(said, "received as document "+string(r.all()[0].ID)) {
			t.Errorf("curl %v: %s", more, said)
		}
	}
	if all := r.all(); len(all) != 1 {
		t.Errorf("%d documents", len(all))
	}
}

// talk says lines to a mail server, and expects each to be taken.
func talk(t *testing.T, c net.Conn, lines ...string) *bufio.Reader {
	t.Helper()
	in := bufio.NewReader(c)
	for _, line := range append([]string{""}, lines...) {
		if line != "" {
			if _, err := fmt.Fprintf(c, "%s\r\n", line); err != nil {
				t.Fatal(err)
			}
		}
		for more := true; more; {
			answer, err := in.ReadString('\n')
			if err != nil || answer[0] > '3' {
				t.Fatalf("%s: %s %v", line, answer, err)
			}
			more = answer[3] == '-'
		}
	}
	return in
}

func TestMail_NothingStaysOfWhatBrokeOff(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	sign := "AUTH PLAIN " + base64.StdEncoding.EncodeToString([]byte("\x00"+r.user+"\x00"+r.pass))
	half := scan(1, 5_000_000)[:3_000_000]
	for _, begin := range []string{"DATA", ""} {
		c := dial(t, r.port("smtp"))
		lines := []string{"EHLO copier", sign, "MAIL FROM:<a@b.example>", "RCPT TO:<scan@recto>"}
		if begin != "" {
			lines = append(lines, begin)
		}
		talk(t, c, lines...)
		if begin == "" {
			fmt.Fprintf(c, "BDAT 5000000 LAST\r\n")
		}
		if _, err := c.Write(half); err != nil {
			t.Fatal(err)
		}
		c.Close()
	}
	r.until("both are given up", func() bool { w := r.serverFor("smtp"); w.mu.Lock(); defer w.mu.Unlock(); return w.refused == 2 })
	r.nothing()
}

func TestMail_RefusesWithAReason(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		what, says string
		size       int
		change     func(*connect.Intake, *intake.Config)
	}{
		{"too large", "552 5.3.4", 4_000_000, func(d *connect.Intake, in *intake.Config) { d.MaxBytes, in.MaxBytes = 2_000_000, 2_000_000 }},
		{"a full disk", "452 4.3.1", 1000, func(_ *connect.Intake, in *intake.Config) { in.MinFree = 1 << 60 }},
		{"a disk that fills up meanwhile", "452 4.3.1", 1000, func(d *connect.Intake, in *intake.Config) {
			in.MinFree = 1 << 60
			d.Room = func() (int64, error) { return 1 << 40, nil }
		}},
		{"no type of that name any more", "554 5.6.0", 1000, func(_ *connect.Intake, in *intake.Config) { in.KnownType = func(string) bool { return false } }},
	} {
		r := newRig(t, c.change)
		letter := write(t, "scan.eml", scan(1, c.size))
		// The first client says how large the message is, the second does not.
		said, ok := program(t, "curl", "-sS", "-v", "--url", "smtp://127.0.0.1:"+r.port("smtp"), "--user", r.user+":"+r.pass, "--mail-from", "a@b.example", "--mail-rcpt", "invoice@recto", "--upload-file", letter)
		if ok || !strings.Contains(said, c.says) {
			t.Errorf("%s: curl says %s", c.what, said)
		}
		said, ok = program(t, "swaks", "--server", "127.0.0.1", "--port", r.port("smtp"), "--auth", "LOGIN", "--auth-user", r.user, "--auth-password", r.pass, "--from", "a@b.example", "--to", "invoice@recto", "--data", "@"+letter)
		if ok || !strings.Contains(said, c.says) {
			t.Errorf("%s: swaks says %.3000s", c.what, said)
		}
		r.nothing()
		r.Stop()
	}
}

// A device that cannot sign in is known by its address. Others of the site have to encrypt.
func TestMail_ByAddress(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	if _, _, err := r.deliver.Auth.IssueStationLogin(t.Context(), r.key, []string{"127.0.0.0/8"}); err != nil {
		t.Fatal(err)
	}
	send := func(n int) (string, bool) {
		return program(t, "curl", "-sS", "-v", "--url", "smtp://127.0.0.1:"+r.port("smtp"), "--mail-from", "a@b.example", "--mail-rcpt", "scan@recto", "--upload-file", write(t, "scan.eml", scan(n, 10)))
	}
	if said, ok := send(1); !ok {
		t.Errorf("known by its address: %s", said)
	}
	if err := r.deliver.Auth.DeleteKey(t.Context(), r.key); err != nil {
		t.Fatal(err)
	}
	if said, ok := send(2); ok || !strings.Contains(said, "530 5.7.0 sign in") {
		t.Errorf("a station that was removed: %s", said)
	}
	lan, far := &net.TCPAddr{IP: net.IPv4(10, 0, 0, 7), Port: 1}, &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 1}
	if r.allowsPlaintext(lan) || r.allowsPlaintext(far) {
		t.Error("plain text is allowed though nobody allowed it")
	}
	r.site.Deliver.Listen.Plain = true
	if !r.allowsPlaintext(lan) || r.allowsPlaintext(far) {
		t.Error("where it is allowed, plain text is for addresses of the site alone")
	}
}

// Fifty stations are in the middle of a large message at the same moment, and one of them is slow.
func TestMail_FiftyAtOnce(t *testing.T) {
	const stations, size, most = 50, 4_000_000, 64 << 20
	r := newRig(t, nil)
	heap := func() uint64 {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapInuse + m.StackInuse
	}
	letter := scan(0, size) // shared: only what the server needs is counted
	before := heap()
	var half, all sync.WaitGroup
	goOn := make(chan struct{})
	half.Add(stations)
	for n := range stations {
		all.Go(func() {
			c, err := smtp.Dial("127.0.0.1:" + r.port("smtp"))
			if err != nil {
				t.Error(err)
				half.Done()
				return
			}
			defer c.Close()
			tell := func() (io.WriteCloser, error) {
				for _, step := range []func() error{
					func() error { return c.Auth(smtp.PlainAuth("", r.user, r.pass, "127.0.0.1")) },
					func() error { return c.Mail("a@b.example") },
					func() error { return c.Rcpt("scan@recto") },
				} {
					if err := step(); err != nil {
						return nil, err
					}
				}
				return c.Data()
			}
			w, err := tell()
			if err == nil {
				_, err = w.Write(append(fmt.Appendf(nil, "X-Station: %d\r\n", n), letter[:size/2]...))
			}
			half.Done()
			if err != nil {
				t.Error(err)
				return
			}
			<-goOn
			if n == 0 { // the slowest gets its turn
				r.until("the others are done", func() bool { return len(r.all()) == stations-1 })
			}
			if _, err := w.Write(letter[size/2:]); err != nil {
				t.Error(err)
			}
			if err := w.Close(); err != nil {
				t.Error(err)
			}
		})
	}
	half.Wait()
	used := int64(heap()) - int64(before)
	t.Logf("%d messages of %d MB that are arriving need %.1f MB of memory", stations, len(letter)/1_000_000, float64(used)/1e6)
	if used > most {
		t.Errorf("more than %d MB", most>>20)
	}
	began := time.Now()
	close(goOn)
	all.Wait()
	t.Logf("the rest took %v", time.Since(began))
	if got := len(r.all()); got != stations {
		t.Errorf("%d documents", got)
	}
}
