package main

import (
	"bytes"
	"context"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
)

// Samba is set up as the script says, a client that others wrote puts a scan into the share, and it is a document.
func TestShare_ScansBecomeDocuments(t *testing.T) {
	smbdPath := testenv.Program(t, "smbd")
	testenv.Program(t, "smbclient")
	testenv.Root(t)
	if _, err := os.Stat("/run/systemd/system"); err == nil {
		t.Skip("needs a machine without systemd, because the set-up script would restart its Samba service")
	}
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	at := porttest.Addr(t)
	_, port, _ := net.SplitHostPort(at)
	home, err := os.MkdirTemp("", "smb") // the names of Samba's sockets may not be long
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(home) })
	folder := filepath.Join(home, "scans")
	var script, said bytes.Buffer
	if code := run(cli.Session{Out: &script, Err: &said}, []string{"connect", "smb", "setup", "--folder", folder, "--home", home + "/samba", "--user", me.Username, "--listen", at}); code != cli.ExitOK {
		t.Fatal(code, said.String())
	}
	sh := exec.CommandContext(t.Context(), "sh")
	sh.Stdin = &script
	out, err := sh.CombinedOutput()
	if err != nil {
		t.Fatalf("%v %s", err, out)
	}
	_, password, ok := strings.Cut(string(out), "password   ")
	if password = strings.TrimSpace(password); !ok || len(password) < 10 {
		t.Fatalf("no password:\n%s", out)
	}
	smbd := exec.Command(smbdPath, "--foreground", "--no-process-group", "--configfile="+home+"/samba/smb.conf")
	if err := child.Start(smbd); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = smbd.Process.Kill(); _ = smbd.Wait() })

	s := nodetest.New(t, func(c *config.Config) {
		c.Folder = []config.Folder{{Path: folder, Quiet: 200 * time.Millisecond, Delete: true}}
	})
	m := s.Add()
	const scan = "../../packaging/samples/e-invoice.pdf" // relative, because smbclient splits its commands at spaces
	client := func(who string, more ...string) (string, error) {
		args := append([]string{"//127.0.0.1/scans", "-p", port, "-U", who, "-c", "put " + scan + " scan.tmp; rename scan.tmp scan.pdf"}, more...)
		out, err := exec.CommandContext(t.Context(), "smbclient", args...).CombinedOutput()
		return string(out), err
	}
	s.Until("Samba answers", func(context.Context) bool {
		c, err := net.Dial("tcp", at)
		if err == nil {
			c.Close()
		}
		return err == nil
	})
	for _, refused := range [][]string{{me.Username + "%wrong"}, {"%"}, {me.Username + "%" + password, "--option=client max protocol=NT1", "--option=client min protocol=NT1"}} {
		if said, err := client(refused[0], refused[1:]...); err == nil {
			t.Errorf("%v was let in: %s", refused[1:], said)
		}
	}
	if said, err := client(me.Username + "%" + password); err != nil {
		t.Fatalf("%v %s", err, said)
	}
	s.Until("the scan is a document that was read", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{})
		return err == nil && len(list.Documents) == 1 && list.Documents[0].Name == "scan.pdf" && list.Documents[0].State.Settled()
	})
}

// What is typed into the command is text in the script, and nothing else.
func TestShare_RefusesWhatAShellWouldRun(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"--folder", "/srv/$(id)"}, {"--folder", "scans"}, {"--folder", "/srv/a b"}, {"--user", "a;id"}, {"--home", "/etc/x'y"}, {"--listen", "$(id):445"}, {"--listen", ":445 x"}, {"--listen", "445"}} {
		var out, said bytes.Buffer
		if code := run(cli.Session{Out: &out, Err: &said}, append([]string{"connect", "smb", "setup"}, args...)); code != cli.ExitUsage || out.Len() > 0 {
			t.Errorf("%v: %d %s", args, code, out.String())
		}
	}
}
