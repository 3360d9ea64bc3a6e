//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/lab/chaos/volume"
	"github.com/recto-edge/recto/lab/chaos/wire"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// Ports of a member, on an address of its own.
const (
	apiPort  = 8420
	peerPort = 8421 // and the next one, for routes
)

// Member is one machine: an address, a disk and a process. Its methods may be
// called from many goroutines.
type Member struct {
	Name string
	Host *wire.Host
	Disk *volume.Volume
	Dir  string // its data folder
	API  string // host:port
	Peer string // host:port
	Log  string // file with what its processes wrote

	mu      sync.Mutex
	process *launch.Process // the latest; nil before the first start
	given   string          // why it was ended for good
	off     bool            // it stays down until whoever took it down starts it
	gone    bool            // it was taken away for good
}

func newMember(c *Cluster, name string) (*Member, error) {
	h, err := c.Net.Host()
	if err != nil {
		return nil, err
	}
	disk, err := volume.New(c.store, name, c.cfg.Volume, c.cfg.Size)
	if err != nil {
		return nil, err
	}
	return &Member{
		Name: name, Host: h, Disk: disk, Dir: filepath.Join(disk.Dir, "data"),
		API: fmt.Sprintf("%s:%d", h.Addr(), apiPort), Peer: fmt.Sprintf("%s:%d", h.Addr(), peerPort),
		Log: filepath.Join(c.base, name+".log"),
	}, nil
}

// Start starts cmd as the member's process.
func (m *Member) Start(cmd *exec.Cmd) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.gone {
		return fmt.Errorf("start member %s: %w", m.Name, errGone)
	}
	if m.off {
		return fmt.Errorf("start member %s: it is switched off", m.Name)
	}
	if m.alive() {
		return fmt.Errorf("start member %s: it runs", m.Name)
	}
	p, err := launch.StartCommand(cmd, m.Log, m.Host.Start)
	if err != nil {
		return fmt.Errorf("start member %s: %w", m.Name, err)
	}
	m.process = p
	return nil
}

func (m *Member) alive() bool { return m.process != nil && !m.process.HasExited() }

// Runs says whether the process is there, stopped or not.
func (m *Member) Runs() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.alive()
}

func (m *Member) latestProcess() *launch.Process {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.process
}

// Kill is SIGKILL; it waits until the process is gone.
func (m *Member) Kill() error { return m.end(context.Background(), syscall.SIGKILL) }

// Term is SIGTERM; it waits until the process is gone. If ctx ends first, it kills the process and returns
// launch.ErrHangs.
func (m *Member) Term(ctx context.Context) error { return m.end(ctx, syscall.SIGTERM) }

func (m *Member) end(ctx context.Context, s syscall.Signal) error {
	if err := m.latestProcess().End(ctx, s); err != nil {
		return fmt.Errorf("member %s: %w", m.Name, err)
	}
	return nil
}

// GiveUp ends a member that never came back, and remembers why. Its process writes
// what all its goroutines do to the log first: what it hangs in is worth more than
// an answer.
func (m *Member) GiveUp(ctx context.Context, why error) error {
	m.mu.Lock()
	m.given = why.Error()
	m.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if err := m.end(ctx, syscall.SIGQUIT); !errors.Is(err, launch.ErrHangs) {
		return err
	}
	return nil // it has been killed
}

// GivenUp says why the member was ended for good; empty: it was not.
func (m *Member) GivenUp() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.given
}

// SwitchOff says whether the member stays down until whoever took it down starts it
// again, whatever a service manager would do.
func (m *Member) SwitchOff(off bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.off = off
}

// IsOff says whether the member was switched off.
func (m *Member) IsOff() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.off
}

// errGone says that a member was taken away for good.
var errGone = errors.New("it was taken away for good")

// Gone says whether the member was taken away for good.
func (m *Member) Gone() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.gone
}

// Pause is SIGSTOP: the process stands still and its machine goes on.
func (m *Member) Pause() error { return m.latestProcess().Signal(syscall.SIGSTOP) }

// Resume is SIGCONT.
func (m *Member) Resume() error { return m.latestProcess().Signal(syscall.SIGCONT) }

// close ends everything of the member.
func (m *Member) close() error {
	m.mu.Lock()
	m.gone = true
	m.mu.Unlock()
	err := m.Kill()
	m.Host.Close()
	return errors.Join(err, m.Disk.Close())
}
