//go:build !core

package mailbox_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/mail"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/connect/alerts"
	"github.com/recto-edge/recto/node/connect/mailbox"
	"github.com/recto-edge/recto/node/connect/station"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
)

// exim is a mail server that puts what it is sent where Dovecot finds it.
const exim = `keep_environment =
primary_hostname = mail.site.example
local_interfaces = 127.0.0.1
daemon_smtp_ports = %[2]d
spool_directory = %[1]s/spool
log_file_path = %[1]s/exim-%%slog
tls_advertise_hosts =
deliver_drop_privilege
smtp_accept_max_per_connection = 0
acl_smtp_rcpt = all
begin acl
all:
  accept
begin routers
all:
  driver = accept
  local_parts = lsearch;%[1]s/people
  transport = folder
begin transports
folder:
  driver = appendfile
  maildir_format
  directory = %[1]s/mail/$local_part_data
  create_directory
  return_path_add
  mode = 0666
  directory_mode = 0777
  mode_fail_narrower = false
`

// mailServer starts one that delivers into a folder.
func mailServer(t *testing.T, dir string) (port string) {
	t.Helper()
	testenv.Program(t, "exim4")
	testenv.Program(t, "swaks")
	testenv.Root(t)
	number := porttest.Port(t)
	people := ""
	for _, name := range []string{"anna", "bert", "carla", "fine", "lists", "robot"} {
		people += name + ": " + name + "\n"
		for _, part := range []string{"", "cur", "new", "tmp"} { // both servers write here
			at := filepath.Join(dir, "mail", name, part)
			if err := errors.Join(os.MkdirAll(at, 0o777), os.Chmod(at, 0o777)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for name, text := range map[string]string{"people": people, "exim.conf": fmt.Sprintf(exim, dir, number)} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("exim4", "-C", dir+"/exim.conf", "-bdf", "-oX", fmt.Sprintf("127.0.0.1:%d", number), "-oP", dir+"/exim.pid")
	cmd.Stderr = os.Stderr
	if err := child.Start(cmd); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
		if log, err := os.ReadFile(dir + "/exim-mainlog"); err == nil && t.Failed() {
			t.Logf("%s", log)
		}
	})
	return fmt.Sprint(number)
}

// letters gives the mails that somebody has.
func letters(t *testing.T, dir, who string) (out []string) {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(dir, "mail", who, "new", "*"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range all {
		raw, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, string(raw))
	}
	return out
}

// Who sends a file that cannot be read hears it once, from the site's own mail server: people, and no programs and lists.
func TestAnswer_SendersHearWhatCouldNotBeRead(t *testing.T) {
	box, dir := mailbox.NewDovecot(t)
	port := mailServer(t, dir)
	s := nodetest.New(t, func(c *config.Config) { c.Station.SMTP = "127.0.0.1:0" })
	m := s.Add()
	s.Until("the mail server listens", func(context.Context) bool {
		c, err := net.Dial("tcp", "127.0.0.1:"+port)
		return err == nil && c.Close() == nil
	})
	set := func(kind, name string, v any) {
		t.Helper()
		if err := m.Call(t.Context(), http.MethodPut, "/api/v1/"+kind+"/"+name, v, nil); err != nil {
			t.Fatal(err)
		}
	}
	set("alerts", "house", alerts.Recipients{Address: "smtp://127.0.0.1:" + port, From: "Rechnungen <anna@site.example>", Answer: []string{"in", "smtp"}, Language: "de", Private: []string{"127.0.0.1"}})
	send := func(way, from, file string, more ...string) {
		t.Helper()
		args := append([]string{"--server", "127.0.0.1", "--port", way, "--helo", "mail.customer.example", "--from", from, "--h-From", from, "--body", "Guten Tag", "--attach-type", "application/pdf", "--attach-name", "Rechnung <b>7.pdf", "--attach", "@" + file}, more...)
		if out, err := exec.Command("swaks", args...).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	broken := filepath.Join(t.TempDir(), "broken.pdf")
	damage := func(n int) {
		t.Helper()
		if err := os.WriteFile(broken, fmt.Appendf(nil, "%%PDF-1.4\n%% %d %s\n", n, strings.Repeat("nothing ", 100)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	damage(1)
	to := []string{"--to", "anna@site.example"}
	send(port, "lists@customer.example", broken, append(to, "--header", "List-Id: <news.customer.example>")...)
	damage(2)
	send(port, "robot@customer.example", broken, append(to, "--header", "Auto-Submitted: auto-generated")...)
	damage(3)
	send(port, "fine@customer.example", "../../../packaging/samples/e-invoice.pdf", to...)
	send(port, "bert@customer.example", broken, append(to, "--header", "Subject: Rechnung <script>7</script>", "--header", "Message-Id: <7@customer.example>")...)
	s.Until("they are in the mailbox", func(context.Context) bool { return len(letters(t, dir, "anna")) == 4 })
	set("mailbox", "in", box) // it looks at once, and then not for 20 seconds
	s.Until("the sender has an answer", func(context.Context) bool { return len(letters(t, dir, "bert")) > 0 })
	checkAnswer(t, letters(t, dir, "bert")[0])

	m.Stop() // what was said is remembered
	damage(4)
	send(port, "bert@customer.example", broken, to...) // within the hour
	s.Until("it is in the mailbox", func(context.Context) bool { return len(letters(t, dir, "anna")) == 1 })
	m.Start()
	var v station.StationsView
	s.Until("it takes mail", func(ctx context.Context) bool {
		return m.Call(ctx, http.MethodGet, "/api/v1/stations", nil, &v) == nil && len(v.Ways) == 1 && v.Ways[0].Port != 0
	})
	key, err := m.NewKey(t.Context(), client.KeyRequest{Name: "Forwarder", Role: "station"})
	if err != nil {
		t.Fatal(err)
	}
	damage(5)
	send(fmt.Sprint(v.Ways[0].Port), "carla@customer.example", broken, "--to", "scan@recto", "--auth", "LOGIN", "--auth-user", key.Login, "--auth-password", key.Password)
	s.Until("all are read, and who sent straight to Recto has an answer", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{State: doc.StateFailed})
		return err == nil && len(list.Documents) == 5 && len(letters(t, dir, "carla")) == 1
	})
	for who, want := range map[string]int{"bert": 1, "carla": 1, "fine": 0, "lists": 0, "robot": 0} {
		if got := letters(t, dir, who); len(got) != want {
			t.Errorf("%s has %d answers: %s", who, len(got), got)
		}
	}
}

func checkAnswer(t *testing.T, raw string) {
	t.Helper()
	answer, err := mail.ReadMessage(strings.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(quotedprintable.NewReader(answer.Body))
	if err != nil {
		t.Fatal(err)
	}
	subject, err := new(mime.WordDecoder).DecodeHeader(answer.Header.Get("Subject"))
	if err != nil || subject != "Automatische Antwort: Rechnung <script>7</script>" {
		t.Errorf("subject %q %v", subject, err)
	}
	for key, want := range map[string]string{"Return-Path": "<>", "Auto-Submitted": "auto-replied", "In-Reply-To": "<7@customer.example>", "Content-Type": "text/plain; charset=utf-8", "To": "<bert@customer.example>"} {
		if got := answer.Header.Get(key); got != want {
			t.Errorf("%s is %q, not %q", key, got, want)
		}
	}
	if text := string(body); !strings.Contains(text, "konnten nicht gelesen werden") || !strings.Contains(text, "Rechnung <b>7.pdf") || strings.Contains(text, "Technische Meldung") {
		t.Errorf("it says %s", text)
	}
	t.Logf("%s", body)
}
