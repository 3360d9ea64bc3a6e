package mailbox

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// server is a Dovecot of a test's own, on loopback.
type server struct {
	t    *testing.T
	dir  string
	port int
	cert string
}

const configuration = `base_dir = %[1]s/run
log_path = %[1]s/log
protocols = imap
listen = 127.0.0.1
ssl = required
ssl_cert = <%[1]s/cert.pem
ssl_key = <%[1]s/key.pem
first_valid_uid = 1
mail_location = maildir:%[1]s/mail/%%u
auth_mechanisms = plain xoauth2
passdb {
  driver = oauth2
  mechanisms = xoauth2
  args = %[1]s/oauth2.conf
}
passdb {
  driver = static
  mechanisms = plain
  args = password=secret
}
userdb {
  driver = static
  args = uid=nobody gid=nogroup home=%[1]s/mail/%%u
}
service imap-login {
  inet_listener imap {
    port = 0
  }
  inet_listener imaps {
    address = 127.0.0.1
    port = %[2]d
    ssl = yes
  }
}
`

func newServer(t *testing.T) *server {
	t.Helper()
	testenv.Program(t, "dovecot")
	testenv.Root(t)
	dir, err := os.MkdirTemp("", "recto-mailbox-")
	if err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, dir: dir}
	t.Cleanup(func() {
		if t.Failed() {
			log, _ := os.ReadFile(dir + "/log")
			t.Logf("%s", log)
		}
		os.RemoveAll(dir)
	})
	out, err := exec.Command(testenv.Tool(t, "openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=localhost",
		"-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout", dir+"/key.pem", "-out", dir+"/cert.pem").CombinedOutput()
	if err != nil {
		t.Fatalf("make a certificate: %v %s", err, out)
	}
	cert, err := os.ReadFile(dir + "/cert.pem")
	if err != nil {
		t.Fatal(err)
	}
	s.cert = string(cert)
	s.port = porttest.Port(t)
	whose := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.String(), "good") {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		fmt.Fprint(w, `{"email":"anna"}`)
	}))
	t.Cleanup(whose.Close)
	for name, text := range map[string]string{
		"dovecot.conf": fmt.Sprintf(configuration, dir, s.port),
		"oauth2.conf":  "tokeninfo_url = " + whose.URL + "/?token=\nusername_attribute = email\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(dir+"/mail", 0o777); err != nil {
		t.Fatal(err)
	}
	for _, d := range []string{dir, dir + "/mail"} {
		if err := os.Chmod(d, 0o777); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("dovecot", "-F", "-c", dir+"/dovecot.conf")
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	if err := child.Start(cmd); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(os.Interrupt) // it ends those that it started
		_ = cmd.Wait()
	})
	s.until("it answers", func() bool {
		c, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", s.port))
		if err == nil {
			c.Close()
		}
		return err == nil
	})
	return s
}

func (s *server) until(what string, ok func() bool) {
	s.t.Helper()
	tick, late := time.NewTicker(20*time.Millisecond), time.After(time.Minute)
	defer tick.Stop()
	for !ok() {
		select {
		case <-tick.C:
		case <-late:
			s.t.Fatalf("waited in vain until %s", what)
		}
	}
}

func (s *server) setting() Mailbox {
	return Mailbox{Address: fmt.Sprintf("imaps://127.0.0.1:%d", s.port), User: "anna", Password: "secret", Private: []string{"127.0.0.1"}, Trust: s.cert}
}

func (s *server) client() *imapclient.Client {
	s.t.Helper()
	c, err := s.setting().dialIMAP(s.t.Context(), &importState{})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { c.Close() })
	return c
}

func (s *server) put(c *imapclient.Client, text string) {
	s.t.Helper()
	a := c.Append("INBOX", int64(len(text)), nil)
	if _, err := io.WriteString(a, text); err != nil {
		s.t.Fatal(err)
	}
	if err := a.Close(); err != nil {
		s.t.Fatal(err)
	}
	if _, err := a.Wait(); err != nil {
		s.t.Fatal(err)
	}
}

// count gives how many messages a folder has, and how many of them have a flag.
func (s *server) count(c *imapclient.Client, folder string, flag imap.Flag) (all, with int) {
	s.t.Helper()
	box, err := c.Select(folder, nil).Wait()
	if err != nil {
		return -1, -1
	}
	found, err := c.Search(&imap.SearchCriteria{Flag: []imap.Flag{flag}}, nil).Wait()
	if err != nil {
		s.t.Fatal(err)
	}
	return int(box.NumMessages), len(found.AllSeqNums())
}

// door takes messages, each once, and can be out of order.
type door struct {
	mu    sync.Mutex
	names map[[32]byte]string
	full  bool
	limit int // number of messages after which the disk is full; 0: no limit
	came  int
}

func (d *door) submit(_ context.Context, r io.Reader, x doc.Delivery) (doc.Receipt, error) {
	raw, err := io.ReadAll(r)
	if err != nil {
		return doc.Receipt{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch d.came++; {
	case d.full, d.limit > 0 && len(d.names) >= d.limit:
		return doc.Receipt{}, doc.Errorf(doc.Full, "the disk is full")
	case x.Type == unknownType:
		return doc.Receipt{}, doc.Unreadable(doc.DetailUnknownType, "there is no document type "+x.Type, nil)
	case len(raw) > 2_000_000:
		return doc.Receipt{}, doc.Errorf(doc.TooLarge, "too large")
	}
	d.names[sha256.Sum256(raw)] = x.Name + " " + x.Sender + " " + x.Type
	return doc.Receipt{}, nil
}

func (d *door) all() (out []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, n := range d.names {
		out = append(out, n)
	}
	slices.Sort(out)
	return out
}

// run works for a mailbox as a node does, until it is stopped.
func run(t *testing.T, d *door, kept *settingtest.Memory, m Mailbox) connect.Connection {
	t.Helper()
	return runSaved(t, d, kept, m, time.Time{})
}

// runSaved is run for a setting that was last edited at saved.
func runSaved(t *testing.T, d *door, kept *settingtest.Memory, m Mailbox, saved time.Time) connect.Connection {
	t.Helper()
	raw, err := json.Marshal(map[string]any{"setting": m, "made": time.Unix(1, 0).UTC(), "saved": map[string]any{"at": saved}})
	if err != nil {
		t.Fatal(err)
	}
	_, version, _ := kept.Get("mailbox", "in")
	if err := kept.Put(t.Context(), "mailbox", "in", raw, version); err != nil {
		t.Fatal(err)
	}
	c := Kind.Open(connect.Site{
		KnownType: func(name string) bool { return name != unknownType },
		State:     kept, Deliver: connect.Intake{Submit: d.submit}, Logger: slog.New(slog.NewTextHandler(t.Output(), nil)),
		OnDuty: func(ctx context.Context) (context.Context, func(), bool) { return ctx, func() {}, true },
	})
	c.Start()
	t.Cleanup(c.Stop)
	return c
}

func letter(n, size int) string {
	return fmt.Sprintf("From: a@b.example\r\nSubject: =?utf-8?Q?Rechnung_%d/=C3=84?=\r\n\r\n%s\r\n", n, strings.Repeat("x", size))
}

// All messages of the folder become documents, once, also when the disk was full and another member goes on.
func TestMailbox_TakesEachMessageOnce(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	c := s.client()
	for n := range 3 {
		s.put(c, letter(n, 100_000))
	}
	s.put(c, letter(3, 3_000_000)) // too large: it stops no other
	s.put(c, letter(4, 10))
	d, kept := &door{names: map[[32]byte]string{}, full: true}, settingtest.New()
	m := s.setting()
	m.Type = "invoice"
	one := run(t, d, kept, m)
	s.until("it says that the disk is full", func() bool {
		now := one.Statuses(t.Context())
		return len(now) == 1 && now[0].State == doc.ConnectionTrouble && strings.Contains(now[0].Cause.Why, "disk is full")
	})
	if all, seen := s.count(c, "INBOX", imap.FlagSeen); all != 5 || seen != 0 {
		t.Errorf("%d of %d messages are marked though nothing was kept", seen, all)
	}
	d.mu.Lock()
	d.full = false
	d.mu.Unlock()
	s.until("all are taken", func() bool { return len(d.all()) == 4 })
	if got := d.all()[0]; got != "Rechnung 0-Ä.eml mailbox:in invoice" {
		t.Errorf("the first one is %q", got)
	}
	s.until("they are marked, and the one that is too large is flagged", func() bool {
		_, seen := s.count(c, "INBOX", imap.FlagSeen)
		_, flagged := s.count(c, "INBOX", imap.FlagFlagged)
		return seen == 4 && flagged == 1
	})
	s.until("the position is saved", func() bool { return (&fixture{t: t, state: kept}).stored().Last == 5 })
	one.Stop()
	d.mu.Lock()
	before := d.came
	d.mu.Unlock()
	s.put(c, letter(5, 10))
	m.Move = "Done"
	run(t, d, kept, m)
	s.until("the new one is taken and moved", func() bool { all, _ := s.count(c, "Done", imap.FlagSeen); return all == 1 && len(d.all()) == 5 })
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.came != before+1 {
		t.Errorf("%d messages were fetched for one that is new", d.came-before)
	}
}

func TestMailbox_SignsInWithATokenAndSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	tokens := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.FormValue("client_id") != "recto" || r.FormValue("refresh_token") != "r1" {
			w.WriteHeader(http.StatusBadRequest)
			fmt.Fprint(w, `{"error":"invalid_grant","error_description":"the token has expired"}`)
			return
		}
		fmt.Fprintf(w, `{"access_token":%q,"refresh_token":"r2"}`, r.FormValue("client_secret"))
	}))
	t.Cleanup(tokens.Close)
	m := s.setting()
	m.Password, m.TokenURL, m.Client, m.ClientSecret, m.RefreshToken = "", tokens.URL, "recto", "good", "r1"
	m.Trust += string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: tokens.Certificate().Raw}))
	at := importState{}
	c, err := m.dialIMAP(t.Context(), &at)
	if err != nil || at.Refresh != "r2" {
		t.Fatalf("%v, the next token is %q", err, at.Refresh)
	}
	c.Close()
	change := func(f func(*Mailbox)) Mailbox { m := m; f(&m); return m }
	for want, m := range map[string]Mailbox{
		"":                          m,
		"the token has expired":     change(func(m *Mailbox) { m.RefreshToken = "old" }),
		"rejected the sign-in":      change(func(m *Mailbox) { m.ClientSecret = "bad" }),
		"check the user name":       change(func(m *Mailbox) { m.TokenURL, m.Password = "", "wrong" }),
		"Mailbox doesn't exist":     change(func(m *Mailbox) { m.Folder = "nowhere" }),
		"the settings do not allow": change(func(m *Mailbox) { m.Private = nil }),
	} {
		err := m.Test(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q: %v", want, err)
		}
	}
}
