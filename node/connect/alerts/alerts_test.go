package alerts

import (
	"bufio"
	"context"
	"encoding/pem"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect"
)

// Trouble is told once, and only when it lasts; so is its end.
func TestWatch_TellsOnce(t *testing.T) {
	t.Parallel()
	all, err := loadTranslations()
	if err != nil {
		t.Fatal(err)
	}
	w := problemTracker{in: translator{all.In("en")}, since: map[string]time.Time{}, quiet: map[string]time.Time{}}
	start := time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	down := []connect.Problem{{ID: "postgres/postgres", Name: "Postgres", Text: "connection refused"}}
	both := append([]connect.Problem{{ID: "disk", Name: "Node a", Text: "its disk is full"}}, down...)
	var told map[string]string
	for _, step := range []struct {
		after   time.Duration
		now     []connect.Problem
		subject string
	}{
		{0, down, ""},
		{10 * time.Second, nil, ""}, // it was a moment
		{20 * time.Second, down, ""},
		{51 * time.Second, down, "Postgres needs attention"},
		{60 * time.Second, down, ""},
		{70 * time.Second, both, ""},
		{101 * time.Second, both, "Node a needs attention"},
		{110 * time.Second, nil, ""},
		{120 * time.Second, down, ""}, // it came back too soon to say that it works
		{171 * time.Second, down, "Node a works again"},
		{180 * time.Second, nil, ""},
		{241 * time.Second, nil, "Postgres works again"},
		{400 * time.Second, nil, ""},
	} {
		m, next := w.diffProblems(step.now, told, start.Add(step.after))
		if m.subject != step.subject {
			t.Errorf("after %v: %q %q, want %q", step.after, m.subject, m.lines, step.subject)
		}
		told = next
	}
}

// The morning's mail says what waits, in the language that was chosen.
func TestSummary(t *testing.T) {
	t.Parallel()
	all, err := loadTranslations()
	if err != nil {
		t.Fatal(err)
	}
	monday := time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	trouble := []connect.Problem{{Kind: "postgres", Text: "connection refused"}, {Name: "box-2", Text: "clock 2 min late"}}
	for _, c := range []struct {
		language string
		waits    connect.ReviewBacklog
		trouble  []connect.Problem
		want     string
	}{
		{"en", connect.ReviewBacklog{Review: 14, Failed: 1, Oldest: monday}, nil, "14 documents to review|14 documents to review. The oldest has been waiting since Mon 21 Dec 2026.|1 document could not be processed."},
		{"de", connect.ReviewBacklog{Review: 1, Oldest: monday}, nil, "1 Dokument zu prüfen|1 Dokument zu prüfen. Das älteste wartet seit Mo 21.12.2026."},
		{"fr", connect.ReviewBacklog{Failed: 2}, nil, "2 documents n’ont pas pu être traités|2 documents n’ont pas pu être traités."},
		{"de", connect.ReviewBacklog{}, trouble, "2 Störungen|Postgres: connection refused|Knoten box-2: clock 2 min late"},
		{"en", connect.ReviewBacklog{}, nil, ""},
	} {
		in := translator{all.In(c.language)}
		m := in.composeSummary(c.waits, in.localiseProblems(slices.Clone(c.trouble)), time.UTC)
		if got := strings.Join(append([]string{m.subject}, m.lines...), "|"); len(m.lines) > 0 && got != c.want || len(m.lines) == 0 && c.want != "" {
			t.Errorf("%s: %q, want %q", c.language, got, c.want)
		}
	}
}

func TestAlarm_Check(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		a  Recipients
		ok bool
	}{
		{Recipients{Address: "smtp://mail.example:587", To: []string{"it@site.example"}, From: "Recto <recto@site.example>"}, true},
		{Recipients{Address: "https://chat.example/hooks/abc"}, true},
		{Recipients{Address: "http://chat.example/hooks/abc"}, false},
		{Recipients{Address: "smtp://mail.example", To: []string{"it@site.example"}, From: "recto@site.example"}, false},
		{Recipients{Address: "smtp://mail.example:587", From: "recto@site.example"}, false},
		{Recipients{Address: "smtp://mail.example:587", To: []string{"it@site.example\r\nBcc: x@y.example"}, From: "recto@site.example"}, false},
		{Recipients{Address: "https://chat.example/hooks/abc", Daily: "25:00"}, false},
	} {
		if err := c.a.Check(); (err == nil) != c.ok {
			t.Errorf("%+v: %v", c.a, err)
		}
	}
	if at := (Recipients{Address: "https://chat.example/hooks/secret"}).DisplayAddress(); strings.Contains(at, "secret") {
		t.Errorf("shown: %s", at)
	}
}

// mailbox is a mail server on loopback that offers no encryption. It refuses senders of other sites.
func mailbox(t *testing.T) (address string, got <-chan string) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	mails := make(chan string, 1)
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			serveMail(c, mails)
		}
	}()
	return "smtp://" + l.Addr().String(), mails
}

func serveMail(c net.Conn, mails chan<- string) {
	defer c.Close()
	in := bufio.NewReader(c)
	say := func(s string) { _, _ = io.WriteString(c, s+"\r\n") }
	say("220 mail.example ESMTP")
	for {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		switch verb, rest, _ := strings.Cut(strings.TrimSpace(line), " "); strings.ToUpper(verb) {
		case "EHLO":
			say("250-mail.example\r\n250 8BITMIME")
		case "MAIL":
			if !strings.Contains(rest, "@site.example") && !strings.Contains(rest, "<>") {
				say("550 5.7.1 Sender not allowed")
				continue
			}
			say("250 OK")
		case "RCPT":
			say("250 OK")
		case "DATA":
			say("354 Go on")
			var text strings.Builder
			for {
				l, err := in.ReadString('\n')
				if err != nil {
					return
				}
				if l == ".\r\n" {
					break
				}
				text.WriteString(strings.TrimPrefix(l, "."))
			}
			mails <- text.String()
			say("250 Queued")
		case "QUIT":
			say("221 Bye")
			return
		default:
			say("502 Not known")
		}
	}
}

func TestSend_Mail(t *testing.T) {
	t.Parallel()
	address, got := mailbox(t)
	a := Recipients{Address: address, To: []string{"Anna Müller <anna@site.example>"}, From: "recto@site.example", Private: []string{"127.0.0.1"}}
	if err := a.sendNotification(t.Context(), message{"Bücher\r\nBcc: x@y.example", []string{"Bücher: does not answer", "."}}); err != nil {
		t.Fatal(err)
	}
	m, err := mail.ReadMessage(strings.NewReader(<-got))
	if err != nil {
		t.Fatal(err)
	}
	subject, err := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if err != nil || !strings.Contains(subject, "Bücher") || m.Header.Get("Bcc") != "" {
		t.Errorf("subject %q, Bcc %q, %v", subject, m.Header.Get("Bcc"), err)
	}
	body, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil || !strings.Contains(string(body), "Bücher: does not answer\r\n\r\n.\r\n") {
		t.Errorf("body %q, %v", body, err)
	}
	a.From = "recto@elsewhere.example"
	if err := a.Test(t.Context()); err == nil || !strings.Contains(err.Error(), "Sender not allowed") {
		t.Errorf("a refused sender: %v", err)
	}
	a.Password, a.User = "secret", "recto"
	if err := a.Test(t.Context()); err == nil || !strings.Contains(err.Error(), "encryption") {
		t.Errorf("a password without encryption: %v", err)
	}
	a.Private = nil
	if err := a.Test(t.Context()); err == nil {
		t.Error("an address of the site was reached that the setting does not name")
	}
}

func certificateOf(s *httptest.Server) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
}

func TestSend_Chat(t *testing.T) {
	t.Parallel()
	var body string
	status := http.StatusOK
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		raw, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		body = string(raw)
		w.WriteHeader(status)
	}))
	defer server.Close()
	a := Recipients{Address: server.URL + "/hooks/abc", Private: []string{"127.0.0.1"}, Trust: certificateOf(server)}
	if err := a.sendNotification(context.Background(), message{"Postgres needs attention", []string{"connection refused"}}); err != nil || body != `{"text":"Postgres needs attention\nconnection refused"}` {
		t.Errorf("%v, sent %s", err, body)
	}
	status = http.StatusForbidden
	if err := a.Test(t.Context()); err == nil || !strings.Contains(err.Error(), "403") || strings.Contains(err.Error(), "abc") {
		t.Errorf("a chat that refuses: %v", err)
	}
}
