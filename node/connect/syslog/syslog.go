// Package syslog tells log servers what becomes of documents, and who did what, by RFC 5424: over TLS (RFC 5425) and, within
// the site, over TCP and UDP.
//
// These servers answer nothing. So a line counts as told when the connection has stood for half a minute
// after it; what came later is sent again on the next one. It guarantees that none is missing after an
// outage (one may come twice), and that nothing of what documents say is in them.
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

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json
var texts embed.FS

// Kind is syslog in the list of connections.
var Kind = connect.Named[Syslog]{
	Name: "syslog", Summary: "send document events and the audit log to log servers", Texts: texts,
	Fields: []connect.Field{
		{Name: "address", Example: "tls://logs.example:6514", Form: connect.Text},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "addresses inside your network that it may use, with commas between: 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the authority that signed the server's"},
	},
}.Kind()

const (
	sure     = 30 * time.Second // longer than reach leaves a connection open on which nothing is acknowledged
	patience = 10 * time.Second // for one line
	moment   = 300 * time.Millisecond
	facility = 16 // local0
	warning  = 4
	info     = 6
)

// told are the states that a line is sent for.
var told = []doc.State{doc.StateReview, doc.StateDone, doc.StateFailed, doc.StateHeld, doc.StateErased}

var errEnded = doc.NewCause("connection_ended", "the log server ended the connection", "see its own log")

// Syslog is one log server.
type Syslog struct {
	Address string   `json:"address"`           // tls://HOST:PORT or, within the site, tcp:// and udp://
	Private []string `json:"private,omitempty"` // addresses of the site that it may lead to
	Trust   string   `json:"trust,omitempty"`   // PEM of the authority of its certificate
}

// At implements connect.System.
func (s Syslog) At() string { return s.Address }

// Check implements connect.System.
func (s Syslog) Check() error {
	u, err := url.Parse(s.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" || u.User != nil || !slices.Contains([]string{"tls", "tcp", "udp"}, u.Scheme) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form tls://logs.example:6514")
	}
	if u.Scheme != "tls" && len(s.Private) == 0 {
		return doc.Errorf(doc.Invalid, "%s works only inside your network: use tls, or also enter the server's IP address", u.Scheme)
	}
	return reach.To{Private: s.Private, CA: s.Trust}.Check()
}

func (s Syslog) dial(ctx context.Context) (*line, error) {
	u, err := url.Parse(s.Address)
	if err != nil {
		return nil, err
	}
	network := u.Scheme
	if network == "tls" {
		network = "tcp"
	}
	c, err := reach.To{Private: s.Private, CA: s.Trust, Plain: u.Scheme != "tls"}.Dial(ctx, network, u.Host)
	if err != nil {
		return nil, err
	}
	host, err := os.Hostname()
	if err != nil {
		host = "-"
	}
	return &line{Conn: c, host: host, framed: network == "tcp"}, nil
}

// Test implements connect.System.
func (s Syslog) Test(ctx context.Context) error {
	c, err := s.dial(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := c.write(time.Now(), info, "recto.test", "this is a test"); err != nil {
		return err
	}
	if err := c.SetReadDeadline(time.Now().Add(moment)); err != nil { // one that minds us ends the connection now
		return err
	}
	var timeout interface{ Timeout() bool }
	if _, err := c.Read(make([]byte, 1)); err != nil && !(errors.As(err, &timeout) && timeout.Timeout()) {
		return ended(err)
	}
	return nil
}

// Run implements connect.System.
func (s Syslog) Run(ctx context.Context, t *connect.Task) error {
	c, err := s.dial(ctx)
	if err != nil {
		return err
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	reading := background.New()
	defer reading.Stop()
	defer c.Close() // ends the reading
	reading.Go(func(context.Context) {
		_, err := io.Copy(io.Discard, c) // it says nothing, but that it is gone
		end(ended(err))
	})
	type sent struct {
		told func()
		at   time.Time
	}
	var open []sent // that may be lost with this connection
	for {
		deeds, place, err := t.Deeds(ctx)
		if err != nil {
			return err
		}
		for _, d := range deeds {
			if err := c.deed(d); err != nil {
				return reach.Explain(err)
			}
		}
		if len(deeds) > 0 {
			open = append(open, sent{func() { t.ToldDeeds(place) }, time.Now()})
		}
		rev, some, err := t.Next(ctx, time.Second)
		if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		for len(open) > 0 && time.Since(open[0].at) > sure {
			open[0].told()
			open = open[1:]
		}
		if !some {
			continue
		}
		if r := rev.Record; slices.Contains(told, r.State) {
			if err := c.write(r.UpdatedAt, severity(r.State), "document."+string(r.State), text(r)); err != nil {
				return reach.Explain(err)
			}
		}
		open = append(open, sent{func() { t.Told(rev.Seq) }, time.Now()})
	}
}

func ended(err error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, net.ErrClosed) {
		return errEnded
	}
	return reach.Explain(err)
}

func severity(s doc.State) int {
	if s == doc.StateFailed || s == doc.StateHeld {
		return warning
	}
	return info
}

// text names a document and says nothing of what stands on it. Names that people chose are quoted, so that
// none can pass for a line of its own.
func text(r doc.Record) string {
	typ := r.Type
	if r.Result != nil {
		typ = r.Result.Type
	}
	return fmt.Sprintf("document=%s revision=%d type=%+q by=%+q", r.ID, r.Revision, typ, r.By)
}

// mostID bounds the name of a message, by RFC 5424.
const mostID = 32

// deed writes who did what.
func (l *line) deed(d doc.Deed) error {
	severity, id := info, "audit."+d.Action
	if d.Status >= 400 {
		severity = warning
	}
	text := fmt.Sprintf("name=%+q by=%+q status=%d from=%+q", d.Name, d.By, d.Status, d.From)
	if d.Status == http.StatusProcessing { // not under the action's own ID, which receivers count as done
		id, text = "audit.started", "action="+d.Action+" "+text
	}
	if d.Document != "" {
		text += " document=" + string(d.Document)
	}
	if d.About != "" {
		text += fmt.Sprintf(" about=%+q", d.About)
	}
	if d.Detail != "" {
		text += fmt.Sprintf(" detail=%+q", d.Detail)
	}
	return l.write(d.At, severity, id[:min(len(id), mostID)], text)
}

// line is a connection to a log server.
type line struct {
	net.Conn
	host   string
	framed bool // the length stands before each message; a datagram has its own
}

func (l *line) write(at time.Time, severity int, id, text string) error {
	m := fmt.Sprintf("<%d>1 %s %s recto - %s - %s", facility*8+severity, at.UTC().Format("2006-01-02T15:04:05.000000Z"), l.host, id, text)
	if l.framed {
		m = fmt.Sprintf("%d %s", len(m), m)
	}
	if err := l.SetWriteDeadline(time.Now().Add(patience)); err != nil {
		return err
	}
	_, err := io.WriteString(l.Conn, m)
	return err
}
