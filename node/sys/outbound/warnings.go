package outbound

import (
	"maps"
	"slices"
	"sync"
	"time"
)

// Codes of warnings.
const (
	WarnImplicitProxy = "implicit_proxy" // a proxy from the environment is used, which the configuration does not select
	WarnPlainText     = "plain_text"     // no TLS outside the internal networks
	WarnTLSFallback   = "tls_fallback"   // TLS was optional, and is not used
	WarnUnverified    = "tls_unverified" // TLS without verification outside the internal networks
)

// warningLifetime is how long a warning outlasts the last use of its connection.
const warningLifetime = 15 * time.Minute

// Warning describes a connection that the policy allows only as an exception.
type Warning struct {
	Code   string `json:"code"`
	Server string `json:"server"` // host and optional port
}

// Warnings returns the warnings about the connections that this process has used recently, ordered by server.
func Warnings() []Warning { return currentPolicy().warnings.list(time.Now()) }

// warningLog holds the latest warning about each server. The zero value is ready for use.
type warningLog struct {
	mu       sync.Mutex
	byServer map[string]warningEntry
}

type warningEntry struct {
	code string
	at   time.Time
}

// record replaces the warning about a server. An empty code ends the warning.
func (l *warningLog) record(server, code string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if code == "" {
		delete(l.byServer, server)
		return
	}
	if l.byServer == nil {
		l.byServer = map[string]warningEntry{}
	}
	l.byServer[server] = warningEntry{code, time.Now()}
}

func (l *warningLog) list(now time.Time) (warnings []Warning) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.byServer, func(_ string, e warningEntry) bool { return now.Sub(e.at) > warningLifetime })
	for _, server := range slices.Sorted(maps.Keys(l.byServer)) {
		warnings = append(warnings, Warning{l.byServer[server].code, server})
	}
	return warnings
}
