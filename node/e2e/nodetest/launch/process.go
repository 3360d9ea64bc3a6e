package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"

	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// Process is a node that has been started.
type Process struct {
	process *os.Process
	data    string // empty after StartCommand
	exited  chan struct{}
	err     error // set before exited is closed

	paysNothing bool // see Node.Pays
}

// StartCommand starts cmd by calling start, which may place it in a network namespace, and must make it end with this
// process. It appends the command line and the output to logFile. The Process does not support WaitReady.
func StartCommand(cmd *exec.Cmd, logFile string, start func(*exec.Cmd) error) (*Process, error) {
	log, err := openLogFile(logFile)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	fmt.Fprintf(log, "\n== start: %v\n", cmd.Args)
	return supervise(cmd, log, start)
}

func openLogFile(path string) (*os.File, error) {
	return os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
}

func supervise(cmd *exec.Cmd, output io.Writer, start func(*exec.Cmd) error) (*Process, error) {
	cmd.Stdout, cmd.Stderr = output, output
	if err := start(cmd); err != nil {
		return nil, err
	}
	p := &Process{process: cmd.Process, exited: make(chan struct{})}
	go func() {
		p.err = cmd.Wait()
		close(p.exited)
	}()
	return p, nil
}

// Pid returns the process ID.
func (p *Process) Pid() int { return p.process.Pid }

// HasExited reports whether the process has ended.
func (p *Process) HasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// Wait waits until the process has ended, and returns an error unless its exit code is 0.
func (p *Process) Wait() error {
	<-p.exited
	return p.err
}

// Kill sends SIGKILL and waits until the process has ended. It does nothing if p is nil or has ended.
func (p *Process) Kill() {
	if p != nil {
		_ = p.process.Kill() // fails only if the process has ended
		<-p.exited
	}
}

// Stop shuts the node down gracefully, and waits until it has ended. After deadline.Event, it kills the node.
func (p *Process) Stop() error {
	defer time.AfterFunc(deadline.Event, p.Kill).Stop()
	return errors.Join(p.process.Signal(syscall.SIGTERM), p.Wait())
}

// Signal sends s to the process. It does nothing if p is nil or has ended.
func (p *Process) Signal(s syscall.Signal) error {
	if p == nil {
		return nil
	}
	if err := p.process.Signal(s); !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	return nil
}

// ErrHangs is the error of a process that had to be killed.
var ErrHangs = errors.New("the process did not stop")

// End sends s to the process, even if it is paused, and waits until it has ended, whatever its exit code. If ctx ends
// first, End kills the process and returns ErrHangs. It does nothing if p is nil or has ended.
func (p *Process) End(ctx context.Context, s syscall.Signal) error {
	if p == nil || p.HasExited() {
		return nil
	}
	if err := errors.Join(p.Signal(s), p.Signal(syscall.SIGCONT)); err != nil {
		return err
	}
	select {
	case <-p.exited:
		return nil
	case <-ctx.Done():
		p.Kill()
		return fmt.Errorf("%w: %w", ErrHangs, context.Cause(ctx))
	}
}
