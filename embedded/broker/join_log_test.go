package broker

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
	"time"
)

func TestLogger_JoinIsNoErrorButLastingFailuresAre(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	l := newLogger(slog.New(slog.NewTextHandler(&out, &slog.HandlerOptions{Level: slog.LevelWarn})))
	l.Errorf("TLS route handshake error: x509: certificate signed by unknown authority")
	l.Errorf("Error trying to connect to route (attempt 1): connection refused")
	l.Warnf("JetStream is not current with the meta leader")
	if out.Len() > 0 {
		t.Errorf("a join logs %s", strings.TrimSpace(out.String()))
	}
	began := time.Now().Add(time.Hour)
	for second := range 8 {
		if got := l.handshakesKeepFailing(began.Add(time.Duration(second) * time.Second)); got != (second > 5) {
			t.Errorf("after %d seconds of failures: %v", second, got)
		}
	}
}
