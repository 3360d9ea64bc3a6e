package alerts

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/mail"
	"net/netip"
	"net/textproto"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	gomail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// envelope is an e-mail with its SMTP sender and recipients.
type envelope struct {
	from string // address for bounces; empty: none
	to   []*mail.Address
	mail *gomail.Msg // nil: only check that the server accepts the addresses
}

// recipientRejectedError indicates that the mail server permanently rejected a recipient address.
type recipientRejectedError struct{ error }

// Unwrap returns the underlying error.
func (e recipientRejectedError) Unwrap() error { return e.error }

// sendSMTP delivers env to the mail server. The connection must be encrypted, unless mayOmitTLS
// allows plain text. A password or token is never sent over an unencrypted connection.
//
// It uses go-mail's SMTP client directly, because gomail.Client cannot send with an empty envelope sender.
func (a Recipients) sendSMTP(ctx context.Context, env envelope) error {
	u, err := url.Parse(a.Address)
	if err != nil {
		return err
	}
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	token, err := a.accessToken(ctx)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	conn, tlsConfig, isListed, err := a.dialSMTP(ctx, u)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	until, _ := ctx.Deadline()
	if err := conn.SetDeadline(until); err != nil {
		return err
	}
	c, err := smtp.NewClient(conn, u.Hostname())
	if err != nil {
		return explainSMTPError(err)
	}
	hostname, _ := os.Hostname() // an empty name is not used
	if err := c.Hello(cmp.Or(a.Helo, defaultHelo(hostname, domainOf(from.Address), conn.LocalAddr()))); err != nil {
		return explainSMTPError(err)
	}
	wantsPlain := a.Encryption == encryptionNone && a.mayOmitTLS(isListed)
	if hasStartTLS, _ := c.Extension("STARTTLS"); hasStartTLS && tlsConfig != nil && !wantsPlain {
		if err := c.StartTLS(tlsConfig); err != nil {
			return explainSMTPError(err)
		}
	} else if tlsConfig != nil && !a.mayOmitTLS(isListed) {
		return doc.NewCause("not_encrypted", "the mail server does not offer encryption",
			"use one that does, or within your network set the encryption to none, and enter its IP address and no password")
	}
	if err := a.signIn(c, u.Hostname(), token); err != nil {
		return err
	}
	err = runMailTransaction(c, env)
	if env.from == "" && replyCode(err) >= 500 && !errors.As(err, new(recipientRejectedError)) && c.Reset() == nil {
		// Some servers let an account send only from its own address. A bounce gets no reply, so there is no loop.
		env.from = from.Address
		err = runMailTransaction(c, env)
	}
	if errors.As(err, new(recipientRejectedError)) {
		return recipientRejectedError{explainSMTPError(err)}
	}
	return explainSMTPError(err)
}

// dialSMTP connects to the mail server at u. tlsConfig is the configuration for STARTTLS, or nil if the connection
// already uses TLS. isListed reports whether a.Private lists the server.
func (a Recipients) dialSMTP(ctx context.Context, u *url.URL) (conn net.Conn, tlsConfig *tls.Config, isListed bool, err error) {
	if u.Scheme == "smtps" {
		conn, err = a.dialTarget().Dial(ctx, "tcp", u.Host)
		return conn, nil, false, err
	}
	return a.dialTarget().DialStartTLS(ctx, u.Host)
}

var hostNamePattern = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9-]{0,62}(\.[A-Za-z0-9][A-Za-z0-9-]{0,62}){0,15}$`)

// defaultHelo returns the name for the EHLO command: the node's host name if it is fully qualified, or else the
// sender's domain, or else the local IP address. Servers such as Google's relay refuse "localhost".
func defaultHelo(hostname, senderDomain string, local net.Addr) string {
	for _, name := range []string{hostname, senderDomain} {
		if hostNamePattern.MatchString(name) && strings.Contains(name, ".") && !strings.HasPrefix(strings.ToLower(name), "localhost.") {
			return name
		}
	}
	at, _ := netip.ParseAddrPort(local.String()) // always a TCP address
	ip := at.Addr().Unmap().WithZone("")
	if ip.Is6() {
		return "[IPv6:" + ip.String() + "]"
	}
	return "[" + ip.String() + "]"
}

// signIn authenticates with the OAuth 2 access token if there is one, and otherwise with the password if a user is
// configured. It makes one attempt only.
func (a Recipients) signIn(c *smtp.Client, host, token string) error {
	_, offered := c.Extension("AUTH")
	mechanisms := strings.Fields(strings.ToUpper(offered))
	var auth smtp.Auth
	switch {
	case a.User == "":
		return nil
	case token != "":
		auth = smtp.XOAuth2Auth(a.User, token)
	case slices.Contains(mechanisms, "LOGIN") && !slices.Contains(mechanisms, "PLAIN"):
		auth = smtp.LoginAuth(a.User, a.Password, host, false)
	default:
		auth = smtp.PlainAuth("", a.User, a.Password, host, false)
	}
	err := c.Auth(auth)
	if replyCode(err) >= 530 { // lower codes are temporary, or mean that the credentials were not checked
		return connect.CredentialsError{Cause: serverResponseCause(err)}
	}
	return explainSMTPError(err)
}

// runMailTransaction sends the SMTP commands MAIL, RCPT and DATA for env. If env has no e-mail, it resets the
// transaction after the recipients.
func runMailTransaction(c *smtp.Client, env envelope) error {
	if err := c.Mail(smtpPath(env.from)); err != nil {
		return err
	}
	for _, recipient := range env.to {
		if err := c.Rcpt(smtpPath(recipient.Address)); replyCode(err) >= 500 {
			return recipientRejectedError{err}
		} else if err != nil {
			return err
		}
	}
	if env.mail == nil {
		return c.Reset()
	}
	w, err := c.Data()
	if err != nil {
		return err
	}
	if _, err := env.mail.WriteTo(w); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	_ = c.Quit() // the server has accepted the mail, so a retry would deliver it twice
	return nil
}

// smtpPath returns an address, which may be empty, in angle brackets and with any necessary quoting.
func smtpPath(address string) string {
	if address == "" {
		return "<>"
	}
	return (&mail.Address{Address: address}).String()
}

// replyCode returns the code of the SMTP reply that err reports, or 0 if err is not a reply.
func replyCode(err error) int {
	var reply *textproto.Error
	if errors.As(err, &reply) {
		return reply.Code
	}
	return 0
}

// explainSMTPError converts an SMTP, TLS or network error to a cause with advice for the user. It returns nil for nil.
func explainSMTPError(err error) error {
	if explained := outbound.Explain(err); err == nil || errors.As(explained, new(*doc.Cause)) || errors.As(err, new(net.Error)) {
		return explained
	}
	return serverResponseCause(err)
}

// serverResponseCause returns a cause that quotes the mail server's reply.
func serverResponseCause(err error) *doc.Cause {
	text := err.Error()
	var reply *textproto.Error
	if errors.As(err, &reply) {
		text = reply.Error() // without the library's prefixes
	}
	return doc.NewCause("refused", "the mail server responded: %[1]s", "correct the setting, or allow the request on the mail server", text)
}
