package tesseract

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	maxMemory      = 1 << 30 // bytes of address space; a page takes about a fifth of this
	maxOutput      = 8 << 20 // bytes on each of the two output streams
	maxReasonBytes = 200
	busyFactor     = 4           // by which the elapsed time may exceed the limit on CPU time, because the machine may be busy
	pipeTimeout    = time.Second // for the output to end after the process has
)

var errOutputLimit = errors.New("tesseract exceeded its output limit")

// run runs program with input on its standard input, and returns its standard output and standard error. timeout
// limits the CPU time. If ctx ends, run kills the process and returns the context's error.
func run(ctx context.Context, program string, args []string, input []byte, timeout time.Duration) (out, diagnostics string, err error) {
	errTimeout := fmt.Errorf("tesseract exceeded its time limit of %s", timeout)
	limited, cancel := context.WithTimeoutCause(ctx, busyFactor*timeout, errTimeout)
	defer cancel()
	limited, abort := context.WithCancelCause(limited)
	defer abort(nil)
	stdout, stderr := &limitedBuffer{abort: abort}, &limitedBuffer{abort: abort}
	cmd := exec.CommandContext(limited, program, args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = "/", environment(), stdout, stderr, pipeTimeout
	// In a group of its own, the process survives the Ctrl+C after which a node finishes its documents.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return unix.Kill(-cmd.Process.Pid, unix.SIGKILL) }
	stdin, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err == nil {
		if err := limitResources(cmd.Process.Pid, timeout); err != nil {
			abort(err)
		} else {
			_, _ = stdin.Write(input) // Wait reports a process that ended early
		}
		_ = stdin.Close()
		err = cmd.Wait()
	}
	switch {
	case ctx.Err() != nil:
		return "", "", ctx.Err()
	case limited.Err() != nil:
		return "", "", context.Cause(limited)
	case err != nil && cmd.ProcessState != nil && cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime() >= timeout:
		return "", "", errTimeout
	case err != nil:
		return "", "", fmt.Errorf("tesseract failed: %w%s", err, lastMessage(stderr.buf.String()))
	}
	return stdout.buf.String(), stderr.buf.String(), nil
}

// environment returns the variables that Tesseract receives. The node's own may hold secrets.
func environment() []string {
	env := []string{"OMP_THREAD_LIMIT=1", "LC_ALL=C"}
	for _, name := range []string{"PATH", "TESSDATA_PREFIX"} {
		if value := os.Getenv(name); value != "" {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// limitResources limits a process that has not received its input yet. The limit on CPU time also ends a process that
// outlives Recto. Files and core dumps, which could hold document content, stay empty.
func limitResources(pid int, timeout time.Duration) error {
	limits := map[int]uint64{unix.RLIMIT_AS: maxMemory, unix.RLIMIT_CPU: uint64(timeout/time.Second) + 1, unix.RLIMIT_FSIZE: 0, unix.RLIMIT_CORE: 0}
	for resource, most := range limits {
		var inherited unix.Rlimit
		err := unix.Prlimit(pid, resource, nil, &inherited)
		if most = min(most, inherited.Cur); err == nil {
			err = unix.Prlimit(pid, resource, &unix.Rlimit{Cur: most, Max: most}, nil)
		}
		if err != nil && !errors.Is(err, unix.ESRCH) {
			return fmt.Errorf("limit the resources of tesseract: %w", err)
		}
	}
	return nil
}

// lastMessage returns a colon and the last line of Tesseract's diagnostics that is not a progress report, or "".
func lastMessage(diagnostics string) (last string) {
	for line := range strings.Lines(diagnostics) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "Page ") {
			last = ": " + strings.ToValidUTF8(line[:min(len(line), maxReasonBytes)], "")
		}
	}
	return last
}

// limitedBuffer collects the output of a process, and calls abort if there are more than maxOutput bytes.
type limitedBuffer struct {
	buf   bytes.Buffer
	abort context.CancelCauseFunc
}

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.buf.Len()+len(p) > maxOutput {
		b.abort(errOutputLimit)
		return 0, errOutputLimit
	}
	return b.buf.Write(p)
}
