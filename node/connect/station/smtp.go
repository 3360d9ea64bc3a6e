package station

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const (
	mostLineLength = 64 << 10 // some devices write whole pages in one line
	mostRecipients = 20
	lastAnswers    = 2 * time.Second
)

var (
	errSignIn  = &doc.Error{Code: doc.Forbidden, Message: "sign in with the user name and password of this station"}
	errForward = &doc.Error{Code: doc.Invalid, Message: "Recto forwards no mail: send documents to scan@recto"}
)

// serveMail takes messages. Each is a document as it came; what is attached becomes documents of its own, as with
// every other message.
func (s *Stations) serveMail(ctx context.Context, l *lines) error {
	w := s.way("smtp")
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &letters{s: s, w: w, ctx: ctx, conn: c, line: lineOf(c.Conn())}, nil
	}))
	encrypted, err := s.certificate(ctx, w)
	if err != nil {
		return err
	}
	server.TLSConfig = encrypted
	server.Domain, _ = os.Hostname() // it greets with it: nothing hangs on it
	server.MaxMessageBytes, server.MaxLineLength, server.MaxRecipients = s.site.Deliver.MaxBytes, mostLineLength, mostRecipients
	server.AllowInsecureAuth = true // letters decides by itself
	server.ErrorLog = complaints{s.site.Logger}
	err = server.Serve(l)
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastFiles+lastAnswers)
	defer cancel()
	_ = server.Shutdown(last) // waits for those that are there
	return err
}

// way gives one of the servers by its name.
func (s *Stations) way(name string) *way {
	for _, w := range s.ways {
		if w.name == name {
			return w
		}
	}
	return &way{name: name}
}

// lineOf finds our connection under what encrypts it.
func lineOf(c any) *line {
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	out, _ := c.(*line)
	return out
}

// letters is a connection over which messages come.
type letters struct {
	s    *Stations
	w    *way
	ctx  context.Context
	conn *smtp.Conn
	line *line
	who  auth.Principal

	mu   sync.Mutex // a connection may end while a message is arriving
	from string     // return path
	to   place
	some bool   // a recipient was named
	done func() // of the message that was taken last, once its answer was sent
}

func refusal(code int, class, subject, detail int, text string) *smtp.SMTPError {
	return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{class, subject, detail}, Message: text}
}

// spoken gives an error as the protocol says it.
func spoken(err error) error {
	var said *smtp.SMTPError
	text := panel(err)
	switch code := doc.CodeOf(err); {
	case errors.As(err, &said):
		return said
	case code == doc.Full:
		return refusal(452, 4, 3, 1, text)
	case code == doc.TooLarge:
		return refusal(552, 5, 3, 4, text)
	case code == doc.Unauthorized:
		return refusal(535, 5, 7, 8, text)
	case code == doc.Forbidden:
		return refusal(530, 5, 7, 0, text)
	case again(err):
		return refusal(451, 4, 3, 0, text)
	}
	return refusal(554, 5, 6, 0, text)
}

// safe says whether passwords and documents may come as they do.
func (l *letters) safe() bool {
	_, encrypted := l.conn.TLSConnectionState()
	return encrypted || l.s.mayRead(l.line.RemoteAddr())
}

// AuthMechanisms implements smtp.AuthSession.
func (l *letters) AuthMechanisms() []string {
	if !l.safe() {
		return nil
	}
	return []string{sasl.Plain, sasl.Login}
}

// Auth implements smtp.AuthSession.
func (l *letters) Auth(mech string) (sasl.Server, error) {
	if !l.safe() {
		return nil, spoken(l.s.turnedAway(l.w, l.line.RemoteAddr(), errEncrypt))
	}
	check := func(name, password string) error {
		who, err := l.s.signIn(l.ctx, l.w, name, password, l.line.RemoteAddr())
		if err != nil {
			return spoken(err)
		}
		l.who = who
		l.line.known()
		return nil
	}
	switch mech {
	case sasl.Plain:
		return sasl.NewPlainServer(func(_, name, password string) error { return check(name, password) }), nil
	case sasl.Login:
		return &loginServer{check: check}, nil
	}
	return nil, smtp.ErrAuthUnknownMechanism
}

// loginServer asks for name and password one after the other, as most copiers want it.
type loginServer struct {
	check func(name, password string) error
	asked int
	name  string
}

// Next implements sasl.Server.
func (l *loginServer) Next(response []byte) (challenge []byte, done bool, err error) {
	if l.asked == 0 && response == nil {
		l.asked = 1
		return []byte("Username:"), false, nil
	}
	if l.asked < 2 {
		l.asked, l.name = 2, string(response)
		return []byte("Password:"), false, nil
	}
	return nil, true, l.check(l.name, string(response))
}

// Mail implements smtp.Session.
func (l *letters) Mail(from string, o *smtp.MailOptions) error {
	if !l.safe() {
		return spoken(l.s.turnedAway(l.w, l.line.RemoteAddr(), errEncrypt))
	}
	if l.who.Kind == auth.Anonymous {
		who, known := l.s.site.Deliver.Auth.StationAt(host(l.line.RemoteAddr()))
		if !known {
			return spoken(l.s.turnedAway(l.w, l.line.RemoteAddr(), errSignIn))
		}
		l.who = who
		l.line.known()
	}
	if room, err := l.s.site.Deliver.Room(); err == nil && room < max(1, o.Size) {
		return spoken(l.s.refused(l.w, l.who, "", full(syscall.ENOSPC)))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.from = "<" + from + ">"
	return nil
}

// Rcpt implements smtp.Session.
func (l *letters) Rcpt(to string, _ *smtp.RcptOptions) error {
	name, domain := to, ""
	if i := strings.LastIndexByte(to, '@'); i >= 0 {
		name, domain = to[:i], to[i+1:]
	}
	if !l.s.ours(domain) {
		return refusal(550, 5, 7, 1, panel(l.s.refused(l.w, l.who, to, errForward)))
	}
	p, err := l.s.placeOf(l.ctx, name)
	if doc.CodeOf(err) == doc.Invalid {
		return refusal(550, 5, 1, 1, panel(l.s.refused(l.w, l.who, to, err)))
	}
	if err != nil {
		return spoken(err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.some && p != l.to {
		return refusal(452, 4, 5, 3, "one address a message: send it once more to this one")
	}
	l.to, l.some = p, true
	return nil
}

// Data implements smtp.Session. An error with a code of success is how the library lets a server say more than OK.
func (l *letters) Data(r io.Reader) error {
	l.mu.Lock()
	to, from := l.to, l.from
	l.done = l.line.begin()
	l.mu.Unlock()
	name, all, err := connect.Message(whole{r, l.line})
	if err != nil {
		return spoken(l.s.refused(l.w, l.who, "", err))
	}
	receipt, err := l.s.take(l.ctx, l.w, l.who, all, doc.Delivery{
		Name: name, Channel: "email", Type: to.kind, Priority: to.priority, ReturnPath: from,
	})
	if err != nil {
		return spoken(err)
	}
	return refusal(250, 2, 0, 0, fmt.Sprintf("received as document %s", receipt.ID))
}

// Reset implements smtp.Session: the answer to a message was sent.
func (l *letters) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.to, l.some = place{}, false
	if l.done != nil {
		l.done()
		l.done = nil
	}
}

// Logout implements smtp.Session.
func (l *letters) Logout() error {
	l.Reset()
	return nil
}

// complaints is where the library writes what it cannot tell anybody else: devices that hang up, mostly.
type complaints struct{ log *slog.Logger }

// Printf implements smtp.Logger.
func (c complaints) Printf(format string, v ...any) {
	level := slog.LevelDebug
	if strings.HasPrefix(format, "panic") {
		level = slog.LevelError
	}
	c.log.Log(context.Background(), level, "mail from a device", "said", fmt.Sprintf(format, v...))
}

// Println implements smtp.Logger.
func (c complaints) Println(v ...any) { c.Printf("%s", fmt.Sprint(v...)) }
