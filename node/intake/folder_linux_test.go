package intake

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// exitMountDenied is the exit code of a child that got its namespace but may not mount in it, as on Ubuntu 24.04.
const exitMountDenied = 77

// A service of systemd sees folders that are not named for it read-only: that is said
// before the first file comes. The test runs itself again where it may mount.
func TestFolderThatIsReadOnly(t *testing.T) {
	dir := os.Getenv("RECTO_READ_ONLY")
	if dir == "" {
		cmd := exec.Command(os.Args[0], "-test.run=^TestFolderThatIsReadOnly$")
		cmd.Env = append(os.Environ(), "RECTO_READ_ONLY="+t.TempDir())
		cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWUSER,
			UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}}, GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}}}
		out, err := cmd.CombinedOutput()
		if cmd.Process == nil {
			testenv.Permission(t, "a user namespace", err)
		}
		if cmd.ProcessState.ExitCode() == exitMountDenied {
			testenv.Permission(t, "a mount in a user namespace", errors.New(strings.TrimSpace(string(out))))
		}
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	if err := syscall.Mount("none", dir, "tmpfs", syscall.MS_RDONLY, ""); err != nil {
		fmt.Println(err)
		syscall.Exit(exitMountDenied)
	}
	told := ""
	b := newBox(t, func(c *FolderConfig) { c.Dir, c.Report = dir, func(s string) { told = s } })
	b.after(0)
	if !strings.Contains(told, "read-only") || !strings.Contains(told, "ReadWritePaths=") {
		t.Errorf("told %q", told)
	}
}
