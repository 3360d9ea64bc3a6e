// Package child starts subprocesses for tests. It guarantees that no subprocess outlives the test process, even if
// that exits without cleanup, as it does on a test timeout.
package child

import (
	"os/exec"
	"runtime"
	"sync"
	"syscall"
)

var (
	once   sync.Once
	starts = make(chan func())
)

// Start starts cmd so that it is killed when this process exits. The kernel kills a child when the thread that
// started it ends, so all commands are started from one thread that lives as long as the process.
func Start(cmd *exec.Cmd) error {
	once.Do(func() {
		go func() {
			runtime.LockOSThread()
			for start := range starts { // never closed
				start()
			}
		}()
	})
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Pdeathsig = syscall.SIGKILL
	err := make(chan error)
	starts <- func() { err <- cmd.Start() }
	return <-err
}
