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
	maxLineLength = 64 << 10 // some devices send a whole page on one line
	maxRecipients = 20
	responseGrace = 2 * time.Second
)

var (
	errSignIn  = &doc.Error{Code: doc.Forbidden, Message: "sign in with the user name and password of this station"}
	errNoRelay = &doc.Error{Code: doc.Invalid, Message: "Recto forwards no mail: send documents to scan@recto"}
)

// serveSMTP serves SMTP on l until l is closed. Each message is submitted unchanged as a document; as with any
// e-mail, its attachments become separate documents.
func (s *Stations) serveSMTP(ctx context.Context, l *connListener) error {
	w := s.serverFor("smtp")
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &smtpSession{s: s, w: w, ctx: ctx, conn: c, line: unwrapConn(c.Conn())}, nil
	}))
	tlsCfg, err := s.serverTLSConfig(ctx, w)
	if err != nil {
		return err
	}
	server.TLSConfig = tlsCfg
	server.Domain, _ = os.Hostname() // used only in the greeting
	server.MaxMessageBytes, server.MaxLineLength, server.MaxRecipients = s.site.Deliver.MaxBytes, maxLineLength, maxRecipients
	server.AllowInsecureAuth = true // smtpSession enforces TLS itself
	server.ErrorLog = smtpLogger{s.site.Logger}
	err = server.Serve(l)
	shutdownCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownGrace+responseGrace)
	defer cancel()
	_ = server.Shutdown(shutdownCtx) // waits for open sessions
	return err
}

// serverFor returns the server for a protocol, or an inactive placeholder if the protocol is not enabled.
func (s *Stations) serverFor(name string) *protocolServer {
	for _, w := range s.servers {
		if w.name == name {
			return w
		}
	}
	return &protocolServer{name: name}
}

// unwrapConn returns the deviceConn that c is or that c wraps in TLS, or nil.
func unwrapConn(c any) *deviceConn {
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	out, _ := c.(*deviceConn)
	return out
}

// smtpSession is the state of one SMTP connection. It implements smtp.AuthSession.
type smtpSession struct {
	s    *Stations
	w    *protocolServer
	ctx  context.Context
	conn *smtp.Conn
	// line is the underlying network connection.
	line *deviceConn
	// who is the signed-in device.
	who auth.Principal

	mu   sync.Mutex // a connection may end while a message is arriving
	from string     // return path
	// to is the document type and priority that the recipient address selects.
	to           deliveryTarget
	hasRecipient bool
	done         func() // ends the last transfer once its reply is sent
}

// smtpReply builds an SMTP reply with the given text. code is the basic status code, such as 550. class, subject
// and detail are the three parts of the enhanced status code, such as 5.7.1.
func smtpReply(code int, class, subject, detail int, text string) *smtp.SMTPError {
	return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{class, subject, detail}, Message: text}
}

// toSMTPError converts err to an SMTP reply with the matching status codes.
func toSMTPError(err error) error {
	var smtpErr *smtp.SMTPError
	text := panelMessage(err)
	switch code := doc.CodeOf(err); {
	case errors.As(err, &smtpErr):
		return smtpErr
	case code == doc.Full:
		return smtpReply(452, 4, 3, 1, text)
	case code == doc.TooLarge:
		return smtpReply(552, 5, 3, 4, text)
	case code == doc.Unauthorized:
		return smtpReply(535, 5, 7, 8, text)
	case code == doc.Forbidden:
		return smtpReply(530, 5, 7, 0, text)
	case isRetryable(err):
		return smtpReply(451, 4, 3, 0, text)
	}
	return smtpReply(554, 5, 6, 0, text)
}

// isSecure reports whether the connection may carry passwords and documents: it uses TLS, or the peer may send
// plaintext.
func (l *smtpSession) isSecure() bool {
	_, encrypted := l.conn.TLSConnectionState()
	return encrypted || l.s.allowsPlaintext(l.line.RemoteAddr())
}

// AuthMechanisms returns the SASL mechanisms offered to the SMTP client: PLAIN and LOGIN, or none on an insecure
// connection.
func (l *smtpSession) AuthMechanisms() []string {
	if !l.isSecure() {
		return nil
	}
	return []string{sasl.Plain, sasl.Login}
}

// Auth returns a SASL server for mech that checks a scanner's or copier's user name and password. It refuses
// insecure connections.
func (l *smtpSession) Auth(mech string) (sasl.Server, error) {
	if !l.isSecure() {
		return nil, toSMTPError(l.s.recordRefusalFrom(l.w, l.line.RemoteAddr(), errTLSRequired))
	}
	check := func(name, password string) error {
		principal, err := l.s.signIn(l.ctx, l.w, name, password, l.line.RemoteAddr())
		if err != nil {
			return toSMTPError(err)
		}
		l.who = principal
		l.line.markAuthenticated()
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

// loginServer implements the SASL LOGIN mechanism, which most copiers use. It prompts for the user name and then
// the password.
type loginServer struct {
	check func(name, password string) error
	// asked is the last prompt sent: 0 for none, 1 for the user name, 2 for the password.
	asked int
	name  string
}

// Next performs one step of the SASL LOGIN exchange: it prompts for the user name, then for the password, and then
// checks them.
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

// Mail handles the SMTP command MAIL FROM. It requires a secure connection, free disk space, and a device that has
// signed in or is allowed by its IP address.
func (l *smtpSession) Mail(from string, o *smtp.MailOptions) error {
	if !l.isSecure() {
		return toSMTPError(l.s.recordRefusalFrom(l.w, l.line.RemoteAddr(), errTLSRequired))
	}
	if l.who.Kind == auth.Anonymous {
		principal, known := l.s.site.Deliver.Auth.StationByIP(peerHost(l.line.RemoteAddr()))
		if !known {
			return toSMTPError(l.s.recordRefusalFrom(l.w, l.line.RemoteAddr(), errSignIn))
		}
		l.who = principal
		l.line.markAuthenticated()
	}
	if free, err := l.s.site.Deliver.Room(); err == nil && free < max(1, o.Size) {
		return toSMTPError(l.s.recordRefusal(l.w, l.who, "", mapDiskFull(syscall.ENOSPC)))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.from = "<" + from + ">"
	return nil
}

// Rcpt handles the SMTP command RCPT TO. The local part of the address selects the document type and priority;
// addresses at other domains are refused.
func (l *smtpSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	name, domain := to, ""
	if i := strings.LastIndexByte(to, '@'); i >= 0 {
		name, domain = to[:i], to[i+1:]
	}
	if !l.s.isLocalDomain(domain) {
		return smtpReply(550, 5, 7, 1, panelMessage(l.s.recordRefusal(l.w, l.who, to, errNoRelay)))
	}
	p, err := l.s.parseTarget(l.ctx, name)
	if doc.CodeOf(err) == doc.Invalid {
		return smtpReply(550, 5, 1, 1, panelMessage(l.s.recordRefusal(l.w, l.who, to, err)))
	}
	if err != nil {
		return toSMTPError(err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.hasRecipient && p != l.to {
		return smtpReply(452, 4, 5, 3, "only one address per message: send the message again to this address")
	}
	l.to, l.hasRecipient = p, true
	return nil
}

// Data submits the message read from r as a document. On success it returns an SMTPError with code 250, the
// library's only way to customise the reply text.
func (l *smtpSession) Data(r io.Reader) error {
	l.mu.Lock()
	to, from := l.to, l.from
	l.done = l.line.beginTransfer()
	l.mu.Unlock()
	name, all, err := connect.PeekMessage(truncationReader{r, l.line})
	if err != nil {
		return toSMTPError(l.s.recordRefusal(l.w, l.who, "", err))
	}
	receipt, err := l.s.submitFile(l.ctx, l.w, l.who, all, doc.Delivery{
		Name: name, Channel: "email", Type: to.kind, Priority: to.priority, ReturnPath: from,
	})
	if err != nil {
		return toSMTPError(err)
	}
	return smtpReply(250, 2, 0, 0, fmt.Sprintf("received as document %s", receipt.ID))
}

// Reset clears the recipient and marks the transfer as finished. The SMTP library calls it after replying to a
// message.
func (l *smtpSession) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.to, l.hasRecipient = deliveryTarget{}, false
	if l.done != nil {
		l.done()
		l.done = nil
	}
}

// Logout releases the SMTP session's transfer when the connection ends.
func (l *smtpSession) Logout() error {
	l.Reset()
	return nil
}

// smtpLogger forwards the SMTP library's log, mostly dropped connections, to slog: panics as errors, everything
// else at debug level.
type smtpLogger struct{ log *slog.Logger }

// Printf implements smtp.Logger.
func (c smtpLogger) Printf(format string, v ...any) {
	level := slog.LevelDebug
	if strings.HasPrefix(format, "panic") {
		level = slog.LevelError
	}
	c.log.Log(context.Background(), level, "SMTP server log", "said", fmt.Sprintf(format, v...))
}

// Println implements smtp.Logger.
func (c smtpLogger) Println(v ...any) { c.Printf("%s", fmt.Sprint(v...)) }
