package e2e_test

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
)

const sambaConfig = `[global]
interfaces = 127.0.0.1
bind interfaces only = yes
smb ports = PORT
disable netbios = yes
load printers = no
log file = HOME/log
private dir = HOME
lock directory = HOME
state directory = HOME
cache directory = HOME
pid directory = HOME
ncalrpc dir = HOME/rpc
passdb backend = tdbsam:HOME/users.tdb
[dms]
path = HOME/dms
read only = no
`

// mountSambaShare starts a Samba server, and returns the folder on which its share is mounted. The client is the kernel's
// if it has one, and otherwise rclone, which needs FUSE.
func mountSambaShare(t *testing.T) string {
	testenv.Root(t)
	const password = "recto-test-secret"
	address, mount := porttest.Addr(t), t.TempDir()
	_, port, _ := net.SplitHostPort(address)
	home, err := os.MkdirTemp("", "smb") // the names of Samba's sockets may not be long
	succeed(t, err)
	t.Cleanup(func() { os.RemoveAll(home) })
	config := filepath.Join(home, "smb.conf")
	succeed(t, os.Mkdir(filepath.Join(home, "dms"), 0o700))
	succeed(t, os.WriteFile(config, []byte(strings.NewReplacer("HOME", home, "PORT", port).Replace(sambaConfig)), 0o600))
	output := func(stdin, name string, args ...string) string {
		cmd := exec.Command(testenv.Program(t, name), args...)
		cmd.Stdin = strings.NewReader(stdin)
		out, err := cmd.Output()
		succeed(t, err)
		return strings.TrimSpace(string(out))
	}
	start := func(name string, args ...string) {
		cmd := exec.Command(testenv.Program(t, name), args...)
		cmd.Stderr = t.Output()
		succeed(t, child.Start(cmd))
		t.Cleanup(func() { _ = cmd.Process.Kill(); _, _ = cmd.Process.Wait() })
	}
	output(password+"\n"+password+"\n", "smbpasswd", "-c", config, "-s", "-a", "root")
	start("smbd", "--foreground", "--no-process-group", "--configfile="+config)
	buckettest.WaitUntil(t, "Samba listens", func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	})
	if err := syscall.Mount("//127.0.0.1/dms", mount, "cifs", 0, "ip=127.0.0.1,username=root,password="+password+",port="+port); err != nil {
		t.Logf("the kernel cannot mount the share (%v); using rclone", err)
		remote := fmt.Sprintf(":smb,host=127.0.0.1,port=%s,user=root,pass=%s:dms", port, output("", "rclone", "obscure", password))
		start("rclone", "mount", "--quiet", "--config", "", remote, mount)
	}
	t.Cleanup(func() { _ = syscall.Unmount(mount, syscall.MNT_DETACH) })
	buckettest.WaitUntil(t, "the share is mounted", func() bool {
		mounts, _ := os.ReadFile("/proc/self/mounts")
		return strings.Contains(string(mounts), mount)
	})
	return mount
}
