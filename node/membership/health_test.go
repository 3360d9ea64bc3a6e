package membership

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/recto-edge/recto/node/doc"
)

// Alarms quote this: nobody has to know what the log is made of.
func TestForPeople(t *testing.T) {
	t.Parallel()
	err := fmt.Errorf("ask the log: %w", &doc.Error{Code: doc.Unavailable, Message: "the document log does not answer", Err: errors.New("nats: no responders")})
	if got := userMessage(err); got != "the document log does not answer" {
		t.Errorf("people read %q", got)
	}
	if got := userMessage(errors.New("no room")); got != "no room" {
		t.Errorf("people read %q", got)
	}
}

// A broker that hangs while it is restarted ends the process; one that only fails does not.
func TestOrEnd(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ends := 0
		m := &Members{cfg: Config{End: func(error) { ends++ }}}
		failed := errors.New("no room")
		if err := m.runOrExit(func() error { return failed }); !errors.Is(err, failed) || ends > 0 {
			t.Errorf("a failure: got %v, and the process was ended %d times", err, ends)
		}
		release := make(chan struct{})
		defer close(release)
		if err := m.runOrExit(func() error { <-release; return nil }); err == nil || ends != 1 {
			t.Errorf("a hang: got %v, and the process was ended %d times, want once", err, ends)
		}
	})
}
