package alerts

import (
	"context"
	"crypto/rand"
	"net/mail"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"

	"github.com/recto-edge/recto/node/sys/outbound"
)

// message is the subject and paragraphs of a notification.
type message struct {
	subject string
	lines   []string
}

const sendTimeout = 30 * time.Second // some mail servers delay unknown clients

// dialTarget returns the allowed private addresses and the trusted CA for connecting to the server.
func (a Recipients) dialTarget() outbound.Target {
	return outbound.Target{Private: a.Private, CA: a.Trust}
}

// sendNotification delivers m to the chat webhook or, by e-mail, to all recipients.
func (a Recipients) sendNotification(ctx context.Context, m message) error {
	if !strings.HasPrefix(strings.ToLower(a.Address), "smtp") {
		return a.postToChat(ctx, m)
	}
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	env := envelope{from: from.Address}
	for _, recipient := range a.To {
		to, err := mail.ParseAddress(recipient)
		if err != nil {
			return err
		}
		env.to = append(env.to, to)
	}
	m.subject = "Recto: " + m.subject
	env.mail = composeMail(from, env.to, m, "auto-generated")
	return a.sendSMTP(ctx, env)
}

// probeMailServer tests the mail server without sending a message. It checks that the server accepts the
// configured From address as both sender and recipient. A real test message is avoided because Recto might import
// it from that mailbox as a document.
func (a Recipients) probeMailServer(ctx context.Context) error {
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	return a.sendSMTP(ctx, envelope{from: from.Address, to: []*mail.Address{from}})
}

// composeMail returns m as a plain-text e-mail. autoSubmitted is the value of its Auto-Submitted header (RFC 3834).
func composeMail(from *mail.Address, to []*mail.Address, m message, autoSubmitted string) *gomail.Msg {
	msg := gomail.NewMsg(gomail.WithNoDefaultUserAgent(), gomail.WithCharset("utf-8"))
	msg.FromMailAddress(from)
	msg.ToMailAddress(to...)
	msg.Subject(m.subject)
	msg.SetMessageIDWithValue(rand.Text() + "@" + domainOf(from.Address)) // the default would reveal the node's host name
	msg.SetGenHeader("Auto-Submitted", autoSubmitted)
	msg.SetBodyString(gomail.TypeTextPlain, strings.Join(m.lines, "\r\n\r\n")+"\r\n")
	return msg
}

// domainOf returns the domain of an e-mail address.
func domainOf(address string) string { return address[strings.LastIndex(address, "@")+1:] }
