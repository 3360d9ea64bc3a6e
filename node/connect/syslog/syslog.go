// Package syslog sends document events and the audit log to syslog servers in RFC 5424 format, over TLS (RFC 5425)
// or, on private networks, over TCP or UDP.
//
// Syslog has no acknowledgements, so a message counts as delivered once the connection has stayed up for 30
// seconds after it. Later messages are resent on the next connection. No message is lost in an outage, though some
// may arrive twice. Messages never include document contents.
package syslog

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

// Kind is the connection kind for syslog servers.
var Kind = connect.Named[Syslog]{
	Name: "syslog", Summary: "send document events and the audit log to syslog servers", Texts: texts,
	Listing: connect.Listing{Group: connect.Outputs, Icon: "types", Manual: "operate.md#send-logs-and-traces"},
	Fields: []connect.Field{
		{Name: "address", Example: "tls://logs.example:6514", Form: connect.Text, About: "URL of the syslog server"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
}.Kind()

const (
	confirmDelay    = 30 * time.Second // longer than the dialler's limit for unacknowledged TCP data
	writeTimeout    = 10 * time.Second // for one message
	testWait        = 300 * time.Millisecond
	facility        = 16 // local0
	severityWarning = 4
	severityInfo    = 6
)

// reportedStates are the document states for which a message is sent.
var reportedStates = []doc.State{doc.StateReview, doc.StateDone, doc.StateFailed, doc.StateHeld, doc.StateErased}

var errEnded = doc.NewCause("connection_ended", "the log server ended the connection", "see its own log")

// Syslog holds the settings of a connection to one syslog server.
type Syslog struct {
	Address string   `json:"address"`           // tls://HOST:PORT or, on a private network, tcp:// or udp://
	Private []string `json:"private,omitempty"` // allowed private addresses
	Trust   string   `json:"trust,omitempty"`   // PEM of the trusted CA
}

// DisplayAddress returns the address of the syslog server. It implements connect.System.
func (s Syslog) DisplayAddress() string { return s.Address }

// Check returns Invalid if the syslog address or network settings are malformed, or if an unencrypted protocol is
// used without listing the server's private address.
func (s Syslog) Check() error {
	u, err := url.Parse(s.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" || u.User != nil || !slices.Contains([]string{"tls", "tcp", "udp"}, u.Scheme) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form tls://logs.example:6514")
	}
	if u.Scheme != "tls" && len(s.Private) == 0 {
		return outbound.PrivateAddressRequired(u.Scheme + " works only inside your network: use tls, or also enter the server's IP address")
	}
	return outbound.Target{Private: s.Private, CA: s.Trust}.Check()
}

// dial connects to the syslog server over TLS, TCP or UDP, as its address specifies.
func (s Syslog) dial(ctx context.Context) (*syslogConn, error) {
	u, err := url.Parse(s.Address)
	if err != nil {
		return nil, err
	}
	network := u.Scheme
	if network == "tls" {
		network = "tcp"
	}
	c, err := outbound.Target{Private: s.Private, CA: s.Trust, Plain: u.Scheme != "tls"}.Dial(ctx, network, u.Host)
	if err != nil {
		return nil, err
	}
	host, err := os.Hostname()
	if err != nil {
		host = "-"
	}
	return &syslogConn{Conn: c, host: host, framed: network == "tcp"}, nil
}

// Test sends a test message to the syslog server and checks that the server does not disconnect.
func (s Syslog) Test(ctx context.Context) error {
	c, err := s.dial(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := c.writeMessage(time.Now(), severityInfo, "recto.test", "this is a test"); err != nil {
		return err
	}
	if err := c.SetReadDeadline(time.Now().Add(testWait)); err != nil { // a server that rejects us disconnects within this time
		return err
	}
	var timeout interface{ Timeout() bool }
	if _, err := c.Read(make([]byte, 1)); err != nil && !(errors.As(err, &timeout) && timeout.Timeout()) {
		return explainDisconnect(err)
	}
	return nil
}

// Run forwards audit events and document state changes to the syslog server until ctx ends or the connection
// fails.
func (s Syslog) Run(ctx context.Context, t *connect.Task) error {
	c, err := s.dial(ctx)
	if err != nil {
		return err
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	reading := background.New()
	defer reading.Stop()
	defer c.Close() // stops the reader
	reading.Go(func(context.Context) {
		_, err := io.Copy(io.Discard, c) // only detects a disconnect
		end(explainDisconnect(err))
	})
	type sent struct {
		confirm func()
		at      time.Time
	}
	var unconfirmed []sent // may be lost if this connection fails
	for {
		events, cursor, err := t.NextAuditEvents(ctx)
		if err != nil {
			return err
		}
		for _, d := range events {
			if err := c.writeAuditEvent(d); err != nil {
				return outbound.Explain(err)
			}
		}
		if len(events) > 0 {
			unconfirmed = append(unconfirmed, sent{func() { t.AckAuditEvents(cursor) }, time.Now()})
		}
		rev, ok, err := t.Next(ctx, time.Second)
		if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		for len(unconfirmed) > 0 && time.Since(unconfirmed[0].at) > confirmDelay {
			unconfirmed[0].confirm()
			unconfirmed = unconfirmed[1:]
		}
		if !ok {
			continue
		}
		if r := rev.Record; slices.Contains(reportedStates, r.State) {
			if err := c.writeMessage(r.UpdatedAt, severityOf(r.State), "document."+string(r.State), formatDocumentEvent(r)); err != nil {
				return outbound.Explain(err)
			}
		}
		unconfirmed = append(unconfirmed, sent{func() { t.Ack(rev.Seq) }, time.Now()})
	}
}

// explainDisconnect converts a read error to a doc.Cause. It returns errEnded for nil and for a normal close.
func explainDisconnect(err error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, net.ErrClosed) {
		return errEnded
	}
	return outbound.Explain(err)
}

// severityOf returns the syslog severity for a document state.
func severityOf(s doc.State) int {
	if s == doc.StateFailed || s == doc.StateHeld {
		return severityWarning
	}
	return severityInfo
}

// formatDocumentEvent returns the message text for a revision, without document contents. User-chosen names are
// quoted to prevent log injection.
func formatDocumentEvent(r doc.Record) string {
	typ := r.Type
	if r.Result != nil {
		typ = r.Result.Type
	}
	return fmt.Sprintf("document=%s revision=%d type=%+q by=%+q", r.ID, r.Revision, typ, r.By)
}

// maxMsgIDLen is the maximum length of the MSGID field in RFC 5424.
const maxMsgIDLen = 32

// writeAuditEvent sends an audit event as a syslog message.
func (l *syslogConn) writeAuditEvent(event doc.AuditEvent) error {
	severity, id := severityInfo, "audit."+event.Action
	if event.Status >= 400 {
		severity = severityWarning
	}
	text := fmt.Sprintf("name=%+q by=%+q status=%d from=%+q", event.Name, event.By, event.Status, event.From)
	if event.Status == http.StatusProcessing { // not under the action's own ID, which receivers count as done
		id, text = "audit.started", "action="+event.Action+" "+text
	}
	if event.Document != "" {
		text += " document=" + string(event.Document)
	}
	if event.About != "" {
		text += fmt.Sprintf(" about=%+q", event.About)
	}
	if event.Detail != "" {
		text += fmt.Sprintf(" detail=%+q", event.Detail)
	}
	return l.writeMessage(event.At, severity, id[:min(len(id), maxMsgIDLen)], text)
}

// syslogConn is a connection to a syslog server.
type syslogConn struct {
	net.Conn
	host   string
	framed bool // prefix each message with its length (not for UDP)
}

// writeMessage sends one RFC 5424 message with the MSGID id.
func (l *syslogConn) writeMessage(at time.Time, severity int, id, text string) error {
	m := fmt.Sprintf("<%d>1 %s %s recto - %s - %s", facility*8+severity, at.UTC().Format("2006-01-02T15:04:05.000000Z"), l.host, id, text)
	if l.framed {
		m = fmt.Sprintf("%d %s", len(m), m)
	}
	if err := l.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
		return err
	}
	_, err := io.WriteString(l.Conn, m)
	return err
}
