package alarm

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/mail"
	"net/smtp"
	"net/textproto"
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect/dial"
	"github.com/recto-edge/recto/node/doc"
)

// message is the subject and paragraphs of a notification.
type message struct {
	subject string
	lines   []string
}

const sendTimeout = 30 * time.Second // some mail servers delay unknown clients

// sendNotification delivers m to the chat webhook or, by e-mail, to all recipients.
func (a Recipients) sendNotification(ctx context.Context, m message) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	u, err := url.Parse(a.Address)
	if err != nil {
		return err
	}
	if u.Scheme == "https" {
		return a.postToChat(ctx, m)
	}
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	env := envelope{from: from.Address}
	for _, recipient := range a.To {
		x, err := mail.ParseAddress(recipient)
		if err != nil {
			return err
		}
		env.to = append(env.to, x)
	}
	m.subject = "Recto: " + m.subject
	env.text = formatMail(from, env.to, m, time.Now(), [2]string{"Auto-Submitted", "auto-generated"})
	return a.sendSMTP(ctx, u, env)
}

// envelope is an e-mail with its SMTP sender and recipients.
type envelope struct {
	from string // address for bounces; empty: none
	to   []*mail.Address
	text []byte // nil: only check that the server accepts the addresses
}

// probeMailServer tests the mail server without sending a message. It checks that the server accepts the
// configured From address as both sender and recipient. A real test message is avoided because Recto might import
// it from that mailbox as a document.
func (a Recipients) probeMailServer(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	u, err := url.Parse(a.Address)
	if err != nil {
		return err
	}
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	return a.sendSMTP(ctx, u, envelope{from: from.Address, to: []*mail.Address{from}})
}

// postToChat posts m in the webhook format that Slack, Mattermost, Rocket.Chat and Teams accept.
func (a Recipients) postToChat(ctx context.Context, m message) error {
	body, err := json.Marshal(map[string]string{"text": m.subject + "\n" + strings.Join(m.lines, "\n")})
	if err != nil {
		return fmt.Errorf("encode chat message: %w", err)
	}
	client, err := dial.Target{Private: a.Private, CA: a.Trust}.Client(1)
	if err != nil {
		return err
	}
	defer client.CloseIdleConnections()
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, a.Address, bytes.NewReader(body))
	if err != nil {
		return dial.Explain(err)
	}
	q.Header.Set("Content-Type", "application/json")
	resp, err := client.Do(q)
	if err != nil {
		return dial.Explain(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		return doc.NewCause("refused", "the chat server responded with %[1]s", "check the webhook address in the chat service", resp.Status)
	}
	return nil
}

// sendSMTP delivers the e-mail env to the mail server at u. The connection must be encrypted, unless the server's
// address is listed in a.Private. A password is never sent over an unencrypted connection.
func (a Recipients) sendSMTP(ctx context.Context, u *url.URL, env envelope) error {
	conn, tlsConfig, allowPlain, err := a.dialSMTP(ctx, u)
	if err != nil {
		return err
	}
	defer conn.Close()
	if until, ok := ctx.Deadline(); ok {
		if err := conn.SetDeadline(until); err != nil {
			return err
		}
	}
	c, err := smtp.NewClient(conn, u.Hostname())
	if err != nil {
		return explainSMTPError(err)
	}
	if hasStartTLS, _ := c.Extension("STARTTLS"); hasStartTLS && tlsConfig != nil {
		if err := c.StartTLS(tlsConfig); err != nil {
			return dial.Explain(err)
		}
	} else if tlsConfig != nil && (!allowPlain || a.Password != "") {
		return doc.NewCause("not_encrypted", "the mail server does not offer encryption", "use one that does, or within your network enter its IP address and no password")
	}
	if a.User != "" {
		if err := c.Auth(smtp.PlainAuth("", a.User, a.Password, u.Hostname())); err != nil {
			return explainSMTPError(err)
		}
	}
	return explainSMTPError(runMailTransaction(c, env))
}

// dialSMTP connects to the mail server at u. tlsConfig is the configuration for STARTTLS, or nil if the connection
// already uses TLS. allowPlain reports whether an unencrypted connection is acceptable.
func (a Recipients) dialSMTP(ctx context.Context, u *url.URL) (conn net.Conn, tlsConfig *tls.Config, allowPlain bool, err error) {
	to := dial.Target{Private: a.Private, CA: a.Trust}
	if u.Scheme == "smtps" {
		conn, err = to.Dial(ctx, "tcp", u.Host)
		return conn, nil, false, err
	}
	return to.DialStartTLS(ctx, u.Host)
}

// recipientRejectedError indicates that the mail server permanently rejected a recipient address.
type recipientRejectedError struct{ error }

// Unwrap returns the underlying error.
func (n recipientRejectedError) Unwrap() error { return n.error }

// runMailTransaction sends the SMTP commands MAIL, RCPT and DATA for env. If env has no text, it resets the
// transaction after the recipients.
func runMailTransaction(c *smtp.Client, env envelope) error {
	if err := c.Mail(env.from); err != nil {
		return err
	}
	for _, recipient := range env.to {
		var smtpErr *textproto.Error
		if err := c.Rcpt(recipient.Address); errors.As(err, &smtpErr) && smtpErr.Code/100 == 5 {
			return recipientRejectedError{err}
		} else if err != nil {
			return err
		}
	}
	if env.text == nil {
		return c.Reset()
	}
	w, err := c.Data()
	if err != nil {
		return err
	}
	if _, err := w.Write(env.text); err != nil {
		return err
	}
	if err := w.Close(); err != nil { // the server has now accepted the mail
		return err
	}
	_ = c.Quit() // ignore errors: a retry would deliver the mail twice
	return nil
}

// formatMail returns m as a MIME message with the given extra headers. The subject and body may contain
// user-supplied connection names, so they are encoded to prevent header injection.
func formatMail(from *mail.Address, to []*mail.Address, m message, at time.Time, extraHeaders ...[2]string) []byte {
	id := make([]byte, 12)
	_, _ = rand.Read(id) // never fails
	_, host, _ := strings.Cut(from.Address, "@")
	var all []string
	for _, recipient := range to {
		all = append(all, recipient.String())
	}
	var b bytes.Buffer
	for _, h := range append([][2]string{
		{"From", from.String()}, {"To", strings.Join(all, ", ")}, {"Subject", mime.QEncoding.Encode("utf-8", m.subject)},
		{"Date", at.Format(time.RFC1123Z)}, {"Message-ID", "<" + hex.EncodeToString(id) + "@" + host + ">"},
		{"MIME-Version", "1.0"}, {"Content-Type", "text/plain; charset=utf-8"}, {"Content-Transfer-Encoding", "quoted-printable"},
	}, extraHeaders...) {
		fmt.Fprintf(&b, "%s: %s\r\n", h[0], h[1])
	}
	b.WriteString("\r\n")
	body := quotedprintable.NewWriter(&b)
	_, _ = body.Write([]byte(strings.Join(m.lines, "\r\n\r\n") + "\r\n")) // writes to memory cannot fail
	_ = body.Close()
	return b.Bytes()
}

// explainSMTPError converts an SMTP or network error to a cause with advice for the user, preserving a
// recipientRejectedError. It returns nil for nil.
func explainSMTPError(err error) error {
	if err == nil {
		return nil
	}
	var network net.Error
	if errors.As(err, &network) {
		return dial.Explain(err)
	}
	cause := doc.NewCause("refused", "the mail server responded: %[1]s", "correct the setting, or allow the request on the mail server", err.Error())
	if errors.As(err, new(recipientRejectedError)) {
		return recipientRejectedError{cause}
	}
	return cause
}
