//go:build linux

package chaos

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/recto-edge/recto/lab/chaos/wire"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// A member that does not stop when it is told to is ended, and breaks its run; one that
// stops, or a fault that failed otherwise, does not.
func TestHung(t *testing.T) {
	net := wire.Loopback()
	defer net.Close()
	host, err := net.Host()
	if err != nil {
		t.Fatal(err)
	}
	m := &Member{Name: "n1", Host: host, Log: filepath.Join(t.TempDir(), "log")}
	told := func(script string, grace time.Duration, isPaused bool) error {
		ready := filepath.Join(t.TempDir(), "ready")
		if err := m.Start(exec.Command("sh", "-c", script, "sh", ready)); err != nil {
			t.Fatal(err)
		}
		start, stop := context.WithTimeout(t.Context(), deadline.Event)
		defer stop()
		if !deadline.Poll(start, func() bool { _, err := os.Stat(ready); return err == nil }) {
			t.Fatal("the process does not begin")
		}
		if isPaused {
			if err := m.Pause(); err != nil {
				t.Fatal(err)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), grace)
		defer cancel()
		return m.Term(ctx)
	}
	if err := told(`touch "$1"; exec sleep 600`, deadline.Event, false); err != nil {
		t.Errorf("one that stops: %v", err)
	}
	if err := told(`trap exit TERM; touch "$1"; while :; do sleep 0.1; done`, deadline.Event, true); err != nil {
		t.Errorf("one that is paused: %v", err)
	}
	err = told(`trap "" TERM; touch "$1"; exec sleep 600`, time.Second, false)
	if !errors.Is(err, launch.ErrHangs) || m.Runs() {
		t.Errorf("one that does not: %v, runs %v", err, m.Runs())
	}
	found := hung([]Injected{{Members: []string{"n1"}, Error: "no room"}, {Members: []string{"n2"}, Error: err.Error(), Hung: true}})
	if len(found) != 1 || found[0].Member != "n2" {
		t.Errorf("blamed: %v, want n2 alone", found)
	}
}
