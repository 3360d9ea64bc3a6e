package alerts

import (
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/connect"
)

// provider imitates a hosted mail service: a token endpoint, and an SMTP server that requires STARTTLS and refuses
// the name "localhost", as Google's relay does.
type provider struct {
	mechanisms string // offered after STARTTLS; empty: no sign-in is required
	ownSender  bool   // refuses the empty envelope sender, after the message
	noTLS      bool

	mu       sync.Mutex
	helo     string
	attempts int      // to sign in
	senders  []string // of the delivered messages
}

// start starts the provider and returns settings for it, without credentials, and its token URL.
func (p *provider) start(t *testing.T) (Recipients, string) {
	t.Helper()
	tokens := httptest.NewTLSServer(http.HandlerFunc(issueToken))
	t.Cleanup(tokens.Close)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go p.serve(c, &tls.Config{Certificates: tokens.TLS.Certificates})
		}
	}()
	return Recipients{Address: "smtp://" + l.Addr().String(), From: "recto@site.example", To: []string{"it@site.example"}, Private: []string{"127.0.0.1"}, Trust: certificateOf(tokens)}, tokens.URL
}

// issueToken accepts the client secret "secret". It rotates a refresh token by appending "+".
func issueToken(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	switch refresh := r.FormValue("refresh_token"); {
	case r.FormValue("client_secret") == "outage":
		w.WriteHeader(http.StatusServiceUnavailable)
	case r.FormValue("client_secret") != "secret":
		w.WriteHeader(http.StatusUnauthorized)
		_, _ = io.WriteString(w, `{"error":"invalid_client","error_description":"AADSTS7000215: Invalid client secret provided.\r\nTrace ID: 1"}`)
	case refresh != "":
		_, _ = fmt.Fprintf(w, `{"access_token":"token","refresh_token":"%s+"}`, refresh)
	case r.FormValue("grant_type") == "client_credentials" && r.FormValue("scope") == "https://outlook.office365.com/.default":
		_, _ = io.WriteString(w, `{"access_token":"token"}`)
	default:
		w.WriteHeader(http.StatusBadRequest)
	}
}

func (p *provider) serve(conn net.Conn, cfg *tls.Config) {
	defer func() { _ = conn.Close() }()
	c := textproto.NewConn(conn)
	say := func(text string) { _ = c.PrintfLine("%s", text) }
	say("220 ready")
	offer, signedIn, sender := "STARTTLS", p.mechanisms == "", ""
	if p.noTLS {
		offer = "AUTH " + p.mechanisms
	}
	for line, err := c.ReadLine(); err == nil; line, err = c.ReadLine() {
		verb, rest, _ := strings.Cut(line, " ")
		p.mu.Lock()
		switch {
		case verb == "EHLO" && rest == "localhost":
			say("421 4.7.0 Try again later, closing connection. (EHLO)")
			_ = conn.Close()
		case verb == "EHLO":
			p.helo = rest
			say("250-hello\r\n250 " + offer)
		case verb == "STARTTLS":
			say("220 ready")
			c, offer = textproto.NewConn(tls.Server(conn, cfg)), "AUTH "+p.mechanisms
		case verb == "AUTH":
			reply := p.authenticate(c, rest)
			signedIn = strings.HasPrefix(reply, "235")
			say(reply)
		case verb == "QUIT":
			say("221 bye")
		case !signedIn:
			say("530 5.7.57 Client not authenticated to send mail")
		case verb == "MAIL":
			sender = strings.TrimPrefix(rest, "FROM:")
			say("250 OK")
		case verb == "DATA":
			say("354 go on")
			if _, err := c.ReadDotBytes(); err != nil || p.ownSender && sender == "<>" {
				say("554 5.2.252 SendAsDenied")
				break
			}
			p.senders = append(p.senders, sender)
			say("250 queued")
		default:
			say("250 OK")
		}
		p.mu.Unlock()
	}
}

// authenticate runs the AUTH command with the given arguments and returns the final reply.
func (p *provider) authenticate(c *textproto.Conn, args string) string {
	decode := func(s string) string {
		raw, _ := base64.StdEncoding.DecodeString(s)
		return string(raw)
	}
	prompt := func(text string) string {
		_ = c.PrintfLine("334 %s", base64.StdEncoding.EncodeToString([]byte(text)))
		line, _ := c.ReadLine()
		return decode(line)
	}
	mechanism, initial, _ := strings.Cut(args, " ")
	if !slices.Contains(strings.Fields(p.mechanisms), mechanism) {
		return "504 5.7.4 Unrecognized authentication type"
	}
	p.attempts++
	switch {
	case mechanism == "PLAIN" && decode(initial) == "\x00recto\x00secret",
		mechanism == "LOGIN" && prompt("Username:")+" "+prompt("Password:") == "recto secret",
		mechanism == "XOAUTH2" && decode(initial) == "user=recto\x01auth=Bearer token\x01\x01":
		return "235 2.7.0 Authentication successful"
	case mechanism == "XOAUTH2":
		prompt(`{"status":"400"}`) // as Google does
	}
	return "535 5.7.139 Authentication unsuccessful"
}

func TestMailProviders(t *testing.T) {
	t.Parallel()
	const microsoft, google = "LOGIN XOAUTH2", "LOGIN PLAIN XOAUTH2"
	for name, c := range map[string]struct {
		provider               *provider
		user, password, secret string
		err                    string
		refused                bool
		attempts               int
	}{
		"relay without sign-in":  {provider: &provider{}},
		"LOGIN":                  {provider: &provider{mechanisms: microsoft}, user: "recto", password: "secret", attempts: 1},
		"PLAIN":                  {provider: &provider{mechanisms: "PLAIN"}, user: "recto", password: "secret", attempts: 1},
		"XOAUTH2":                {provider: &provider{mechanisms: microsoft}, user: "recto", password: "former", secret: "secret", attempts: 1},
		"wrong password":         {provider: &provider{mechanisms: google}, user: "recto", password: "wrong", err: "5.7.139", refused: true, attempts: 1},
		"token for another user": {provider: &provider{mechanisms: google}, user: "anna", secret: "secret", err: "5.7.139", refused: true, attempts: 1},
		"wrong client secret":    {provider: &provider{mechanisms: microsoft}, user: "recto", secret: "wrong", err: "secret provided.: check", refused: true},
		"token endpoint is down": {provider: &provider{mechanisms: microsoft}, user: "recto", secret: "outage", err: "503"},
		"passwords are disabled": {provider: &provider{mechanisms: "XOAUTH2"}, user: "recto", password: "secret", err: "5.7.4"},
		"token without STARTTLS": {provider: &provider{mechanisms: microsoft, noTLS: true}, user: "recto", secret: "secret", err: "encryption"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a, tokenURL := c.provider.start(t)
			if a.User, a.Password = c.user, c.password; c.secret != "" {
				a.TokenURL, a.Client, a.ClientSecret = tokenURL, "client", c.secret
			}
			if err := a.Check(); err != nil {
				t.Fatal(err)
			}
			err := a.sendNotification(t.Context(), message{"subject", []string{"text"}})
			if (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) || errors.As(err, new(connect.CredentialsError)) != c.refused {
				t.Errorf("%#v, want %q with refused = %v", err, c.err, c.refused)
			}
			c.provider.mu.Lock()
			defer c.provider.mu.Unlock()
			if c.provider.attempts != c.attempts || (len(c.provider.senders) == 1) != (c.err == "") {
				t.Errorf("%d sign-ins, want %d; delivered from %q", c.provider.attempts, c.attempts, c.provider.senders)
			}
		})
	}
}

func TestAutoReplyEnvelopeSender(t *testing.T) {
	t.Parallel()
	for want, p := range map[string]*provider{"<>": {}, "<recto@site.example>": {ownSender: true}} {
		a, _ := p.start(t)
		a.Helo = "gateway.site.example"
		err := a.sendAutoReply(t.Context(), &mail.Address{Address: "bert@customer.example"}, mail.Header{}, []unreadableFile{{file: "7.pdf"}})
		p.mu.Lock()
		if err != nil || !slices.Equal(p.senders, []string{want}) || p.helo != a.Helo {
			t.Errorf("delivered from %q after EHLO %s, want %s: %v", p.senders, p.helo, want, err)
		}
		p.mu.Unlock()
	}
}

func TestDefaultHelo(t *testing.T) {
	t.Parallel()
	for _, c := range [][4]string{ // host name, sender's domain, local address, result
		{"recto.site.example", "mail.example", "10.0.0.1", "recto.site.example"},
		{"recto-0", "site.example", "10.0.0.1", "site.example"},
		{"localhost.localdomain", "site.example", "10.0.0.1", "site.example"},
		{"", "bücher.example", "10.0.0.1", "[10.0.0.1]"},
		{"localhost", "localhost", "fd00::1", "[IPv6:fd00::1]"},
	} {
		if got := defaultHelo(c[0], c[1], &net.TCPAddr{IP: net.ParseIP(c[2])}); got != c[3] {
			t.Errorf("%q: got %s", c, got)
		}
	}
}

func TestRefreshTokenIsKeptAndRenewed(t *testing.T) {
	t.Parallel()
	a, tokenURL := new(provider).start(t)
	a.TokenURL, a.ClientSecret = tokenURL, "secret"
	var stored rotatedToken
	var saved []string
	for _, a.RefreshToken = range []string{"first", "first", "second"} { // each is a restart of Run
		a.tokens = &tokenKeeper{stored: &stored, save: func() { saved = append(saved, stored.Refresh) }}
		if err := errors.Join(a.renewToken(t.Context()), a.renewToken(t.Context())); err != nil {
			t.Fatal(err)
		}
	}
	if want := []string{"first+", "first++", "second+"}; !slices.Equal(saved, want) {
		t.Errorf("saved %q, want %q", saved, want)
	}
}

func TestCheckRefusesBadProviderSettings(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*Recipients){
		"EHLO":             func(a *Recipients) { a.Helo = "x\r\nMAIL FROM:<>" },
		"chat format":      func(a *Recipients) { a.Format = "card" },
		"incomplete":       func(a *Recipients) { a.TokenURL, a.Client = "https://login.example", "client" },
		"begin with https": func(a *Recipients) { a.TokenURL, a.Client, a.User = "http://login.example", "client", "recto" },
		"does not use":     func(a *Recipients) { a.Address, a.TokenURL = "https://chat.example", "https://login.example" },
	} {
		a := Recipients{Address: "smtp://mail.example:587", From: "recto@site.example", To: []string{"it@site.example"}}
		change(&a)
		if err := a.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestChatFormatIsDetected(t *testing.T) {
	t.Parallel()
	for address, want := range map[string]string{
		"https://default1.2f.environment.api.powerplatform.com:443/powerautomate/automations/direct/workflows/1": formatTeams,
		"https://prod-1.westeurope.logic.azure.com/workflows/1":                                                  formatTeams,
		"https://chat.example/hooks/x.logic.azure.com":                                                           formatText,
	} {
		if got := (Recipients{Address: address}).chatFormat(); got != want {
			t.Errorf("%s: %s, want %s", address, got, want)
		}
	}
}

// A workflow responds with 202 to every request, and then posts only an Adaptive Card of at most 28 KB.
func TestTeamsWorkflow(t *testing.T) {
	t.Parallel()
	posted := make(chan []string, 1)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var in struct {
			Type        string
			Attachments []struct {
				ContentType string
				Content     struct {
					Type string
					Body []struct{ Inlines []struct{ Text string } }
				}
			}
		}
		var texts []string
		if json.NewDecoder(r.Body).Decode(&in) == nil && 2*r.ContentLength < 28_000 && in.Type == "message" {
			for _, a := range in.Attachments {
				for _, block := range a.Content.Body {
					if a.ContentType == "application/vnd.microsoft.card.adaptive" && a.Content.Type == "AdaptiveCard" {
						texts = append(texts, block.Inlines[0].Text)
					}
				}
			}
		}
		posted <- texts
		w.WriteHeader(http.StatusAccepted)
	}))
	defer server.Close()
	a := Recipients{Address: server.URL, Format: formatTeams, Private: []string{"127.0.0.1"}, Trust: certificateOf(server)}
	post := func(lines ...string) []string {
		t.Helper()
		if err := a.sendNotification(t.Context(), message{"Alert", lines}); err != nil {
			t.Fatal(err)
		}
		return <-posted
	}
	if got := post("[a](b) failed"); !slices.Equal(got, []string{"Recto: Alert", "[a](b) failed"}) {
		t.Errorf("posted %q", got)
	}
	if got := post(slices.Repeat([]string{strings.Repeat("<", 5000)}, 100)...); len(got) < 3 || got[len(got)-1] != "…" {
		t.Errorf("a long alert is posted as %d paragraphs", len(got))
	}
}
