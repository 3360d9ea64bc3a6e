package doc

import (
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"
)

// Connection is the status of a connection to an external system, such as a webhook, the database, a bucket, an
// LLM or a watched folder. Pages, commands, metrics and alerts all report from this type.
type Connection struct {
	Kind   string          `json:"kind"`             // webhook, postgres, bucket …
	Name   string          `json:"name"`             // erp
	Member string          `json:"member,omitempty"` // the node, for a per-node connection
	At     string          `json:"at,omitempty"`     // address or path, without secrets
	State  ConnectionState `json:"state"`
	Since  *time.Time      `json:"since,omitempty"` // start of this state, if known
	Cause  *Cause          `json:"cause,omitempty"` // why the connection is in this state; for a healthy connection, what was rejected nevertheless
	Waits  *Backlog        `json:"waits,omitempty"` // work queued for the connection; nil if there is none
	Text   string          `json:"text"`            // result of String, for API clients
}

// The connection kinds that are implemented in top-level packages. The other kinds are subpackages of
// node/connect.
const (
	KindPostgres = "postgres"
	KindBucket   = "bucket"
	KindModel    = "model"
	KindFolder   = "folder"
)

// ConnectionState is the health of a connection.
type ConnectionState string

// The connection states.
const (
	ConnectionOK       ConnectionState = "ok"
	ConnectionTrouble  ConnectionState = "trouble"  // failing fully or partly; Recto keeps retrying
	ConnectionPaused   ConnectionState = "paused"   // paused by a user
	ConnectionOff      ConnectionState = "off"      // disabled after failures; a user must re-enable it
	ConnectionStarting ConnectionState = "starting" // not known yet
)

// Cause is an error that states why something fails and how to fix it. The web UI translates its message, like all
// messages from the node.
type Cause struct {
	Code string   `json:"code"`           // connection_refused
	Args []string `json:"args,omitempty"` // values of the message's placeholders
	Why  string   `json:"why"`            // in English
	Do   string   `json:"do,omitempty"`   // remedy in English; empty if no action is needed
}

// NewCause returns an error that states why something fails (reason) and how to fix it (remedy). code identifies
// the error for programs, such as "connection_refused". In reason and remedy, %[1]s is replaced by the first
// element of args, %[2]s by the second, and so on.
func NewCause(code, reason, remedy string, args ...string) *Cause {
	return &Cause{Code: code, Args: args, Why: expandPlaceholders(reason, args), Do: expandPlaceholders(remedy, args)}
}

// expandPlaceholders replaces each %[n]s in text with the nth element of args.
func expandPlaceholders(text string, args []string) string {
	var pairs []string
	for i, a := range args {
		pairs = append(pairs, fmt.Sprintf("%%[%d]s", i+1), a)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// Error returns the reason, followed by the remedy if there is one.
func (c *Cause) Error() string {
	if c.Do == "" {
		return c.Why
	}
	return c.Why + ": " + c.Do
}

// Backlog is the work that is queued for a connection.
type Backlog struct {
	Count  int64      `json:"count"`            // -1: not known
	Of     string     `json:"of"`               // what is counted: messages, changes, files or documents
	Oldest *time.Time `json:"oldest,omitempty"` // when the oldest item was queued
}

// String describes the size of the backlog in English.
func (b Backlog) String() string {
	switch of := b.Of; b.Count {
	case -1:
		return "unknown number of " + of + " waiting"
	case 1:
		return "1 " + strings.TrimSuffix(of, "s") + " waiting"
	default:
		return fmt.Sprintf("%d %s waiting", b.Count, of)
	}
}

// IsFailing reports whether the connection is failing or has been disabled after failures.
func (c Connection) IsFailing() bool {
	return c.State == ConnectionTrouble || c.State == ConnectionOff
}

// DisplayName returns the connection's display name on the node's status page. The name consists of the connection's kind
// and name, such as "webhook erp". For Postgres it is the kind alone.
func (c Connection) DisplayName() string {
	if c.Kind == KindPostgres {
		return c.Kind
	}
	return c.Kind + " " + c.Name
}

// ID returns an identifier that is unique among all connections of the cluster.
func (c Connection) ID() string {
	return strings.TrimSuffix(c.Kind+"/"+c.Name+"@"+c.Member, "@")
}

// String describes the connection in English: its state or error with the remedy, when the failure began, and the
// backlog.
func (c Connection) String() string {
	var parts []string
	switch {
	case c.Cause != nil:
		parts = append(parts, c.Cause.Error())
	case c.State == ConnectionOK:
		parts = append(parts, "works")
	case c.State == ConnectionOff:
		parts = append(parts, "switched off")
	default:
		parts = append(parts, string(c.State))
	}
	if c.IsFailing() && c.Since != nil {
		parts = append(parts, "since "+c.Since.UTC().Format("2006-01-02 15:04:05 UTC"))
	}
	if c.Waits != nil {
		parts = append(parts, c.Waits.String())
	}
	return strings.Join(parts, "; ")
}

// Listen configures the SMTP, SFTP and FTPS servers that scanners and copiers deliver to. A server is disabled if
// its address is empty.
type Listen struct {
	SMTP string `toml:"smtp"` // host:port
	SFTP string `toml:"sftp"`
	FTPS string `toml:"ftps"`
	// Plain allows unencrypted deliveries from private addresses. Loopback connections never require encryption.
	Plain bool `toml:"plain"`
	// OldCiphers also accepts TLS 1.0 and SSH with SHA-1, for legacy devices.
	OldCiphers bool `toml:"old_ciphers"`
	// Host is the host name or address advertised to devices, such as one that moves between nodes.
	Host string `toml:"host"`
	// PassivePorts is the port range for passive FTP, such as 2122-2171. If it is empty, any port is used.
	PassivePorts string `toml:"passive_ports"`
}

// Validate returns an error for an invalid address or port range. The message starts with the configuration key.
func (l Listen) Validate() error {
	for _, server := range []struct{ name, at string }{{"smtp", l.SMTP}, {"sftp", l.SFTP}, {"ftps", l.FTPS}} {
		if _, _, err := net.SplitHostPort(server.at); server.at != "" && err != nil {
			return Errorf(Invalid, "station.%s: %q is not host:port", server.name, server.at)
		}
	}
	if from, _ := l.PassivePortRange(); from == 0 && l.PassivePorts != "" {
		return Errorf(Invalid, "station.passive_ports: %q is not a range of ports: use the form 2122-2171", l.PassivePorts)
	}
	return nil
}

// PassivePortRange returns the first and last port of PassivePorts, or zeros if the range is empty or invalid.
func (l Listen) PassivePortRange() (from, to int) {
	first, last, _ := strings.Cut(l.PassivePorts, "-")
	from, err1 := strconv.Atoi(strings.TrimSpace(first))
	to, err2 := strconv.Atoi(strings.TrimSpace(last))
	if err1 != nil || err2 != nil || from < 1 || to < from || to > 65535 {
		return 0, 0
	}
	return from, to
}
