package broker

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"
)

// logger brings the server's log to slog: notices are for debugging, warnings and
// errors stay what they are, and a fatal message ends the start and not the
// process.
type logger struct {
	log   *slog.Logger
	fatal chan error

	mu   sync.Mutex
	last map[string]time.Time // of a notorious message
	// firstFailure and lastFailure delimit the present series of failed route handshakes.
	firstFailure, lastFailure time.Time
}

func newLogger(log *slog.Logger) *logger {
	return &logger{log: log, fatal: make(chan error, 1), last: map[string]time.Time{}}
}

// Errors that are part of every join: until its broker runs, a new node answers on the route port with a temporary
// certificate, and then not at all.
const (
	handshakeFailed = "TLS route handshake error"
	routeRefused    = "Error trying to connect to route"
)

// handshakeGrace is how long route handshakes must keep failing before that is an error.
const handshakeGrace = 5 * time.Second

// handshakesKeepFailing records a failed handshake, and reports whether handshakes have failed for handshakeGrace
// without a pause of that length.
func (l *logger) handshakesKeepFailing(now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.lastFailure) > handshakeGrace {
		l.firstFailure = now
	}
	l.lastFailure = now
	return now.Sub(l.firstFailure) > handshakeGrace
}

// notorious are errors that come several times a second while another member is
// away or kept out. Once a minute is enough.
var notorious = []string{
	handshakeFailed,
	routeRefused,
	"Error flushing",
}

func (l *logger) quiet(text string) bool {
	i := slices.IndexFunc(notorious, func(n string) bool { return strings.Contains(text, n) })
	if i < 0 {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.last[notorious[i]]) < time.Minute {
		return true
	}
	l.last[notorious[i]] = time.Now()
	return false
}

// normal are the warnings of a healthy start, stop or change in the number of replicas.
var normal = []string{
	"Plaintext passwords detected",
	"Waiting for routing to be established",
	"JetStream has not established contact with a meta leader",
	"JetStream is not current with the meta leader",
	"Did not receive all consumer info results", // a broker is starting or away
	"Stream state outdated",                     // after a kill: rebuilt from the blocks
	"Recovering stream state from index errored",
	"Metalayer blocking snapshot", // of a stop
	"JetStream cluster detected stream remapping",
	"JetStream cluster detected consumer remapping",
	"resetting first sequence", // a new replica catches up
}

func (l *logger) Noticef(format string, v ...any) {
	l.log.Debug("nats", "text", fmt.Sprintf(format, v...))
}
func (l *logger) Debugf(format string, v ...any) {
	l.log.Debug("nats", "text", fmt.Sprintf(format, v...))
}
func (l *logger) Tracef(string, ...any) {}

func (l *logger) Warnf(format string, v ...any) {
	text := fmt.Sprintf(format, v...)
	if slices.ContainsFunc(normal, func(n string) bool { return strings.Contains(text, n) }) {
		l.log.Debug("nats", "text", text)
		return
	}
	l.log.Warn("nats", "text", text)
}

func (l *logger) Errorf(format string, v ...any) {
	text := fmt.Sprintf(format, v...)
	switch {
	case strings.Contains(text, handshakeFailed) && !l.handshakesKeepFailing(time.Now()), l.quiet(text):
		l.log.Debug("nats", "text", text)
	case strings.Contains(text, routeRefused+" (attempt 1)"):
		l.log.Info("waiting for the broker of another node", "text", strings.TrimPrefix(text, routeRefused+" (attempt 1): "))
	default:
		l.log.Error("nats", "text", text)
	}
}

func (l *logger) Fatalf(format string, v ...any) {
	err := fmt.Errorf("nats: "+format, v...)
	l.log.Error("nats", "text", err.Error())
	select {
	case l.fatal <- err:
	default: // the first one is the cause
	}
}
