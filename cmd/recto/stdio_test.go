package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"strings"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// recordUploads runs a command line against a server, after an address that refuses connections. It returns the exit
// code, the name and body of each upload, and standard error.
func recordUploads(input, commandLine string) (code int, uploads, stderr string) {
	var log strings.Builder
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); r.Method != http.MethodGet {
			fmt.Fprintf(&log, "%s=%s ", path.Base(r.URL.Path), body)
		}
		_, _ = io.WriteString(w, "null")
	}))
	stopped := httptest.NewServer(nil)
	stopped.Close()
	code, _, stderr = runWithInput(input, append([]string{strings.Fields(commandLine)[0], "--url", stopped.URL + "," + server.URL, "--key", "rk_x"}, strings.Fields(commandLine)[1:]...)...)
	server.Close() // waits for the handlers
	return code, strings.TrimSpace(log.String()), stderr
}

func TestSubmitFoldersAndStandardInput(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{
		"in/b": "B", "in/a/z": "Z", "in/.hidden": "H", "in/.git/config": "G", "in/-": "dash", "-x": "X", "-y": "Y", "odd/c": "C", "empty/.keep": "",
	})
	if err := errors.Join(os.Symlink("..", "in/a/loop"), os.Symlink("b", "in/link"), os.Symlink("gone", "odd/broken"), syscall.Mkfifo("odd/pipe", 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		commandLine     string
		code            int
		uploads, stderr string
	}{
		{"submit in", cli.ExitOK, "-=dash z=Z b=B link=B", "in/a/loop: skipped, because it is a link to a folder"},
		{"submit odd", cli.ExitFailed, "c=C", "odd/broken: no such file or directory\nodd/pipe: not a regular file\n"},
		{"submit empty", cli.ExitFailed, "", "empty: the folder contains no files"},
		{"submit missing in/b", cli.ExitFailed, "b=B", "missing: no such file or directory"},
		{"submit - --name scan.pdf", cli.ExitOK, "scan.pdf=\x1b\r\n\xff", ""},
		{"submit -- -x -y --json", cli.ExitOK, "-x=X -y=Y", ""},
	} {
		if code, uploads, stderr := recordUploads("\x1b\r\n\xff", test.commandLine); code != test.code || uploads != test.uploads || !strings.Contains(stderr, test.stderr) {
			t.Errorf("recto %s: exit code %d, uploads %q, stderr %q", test.commandLine, code, uploads, stderr)
		}
	}
}

func TestBackupAndRestoreThroughPipes(t *testing.T) {
	t.Chdir(t.TempDir())
	selectNode := startFakeNode(t)
	recto := func(input string, args ...string) (stdout, stderr string) {
		t.Helper()
		code, stdout, stderr := runWithInput(input, append(args, selectNode...)...)
		if code != cli.ExitOK {
			t.Fatalf("recto %q: exit code %d: %s", args, code, stderr)
		}
		return stdout, stderr
	}
	if backup, _ := recto("", "backup", "-"); backup != fakeBackup(t) {
		t.Error("the backup was changed on its way to standard output")
	}
	private, public := recto("", "backup", "--new-key", "-")
	encrypted, _ := recto("", "backup", "-", "--to", strings.TrimSpace(public))
	writeFiles(t, map[string]string{"key": private, "backup.age": encrypted})
	for commandLine, input := range map[string]string{"backup restore - --identity key": encrypted, "backup restore backup.age --identity -": private} {
		if code, uploads, stderr := recordUploads(input, commandLine); code != cli.ExitOK || uploads != "restore="+fakeBackup(t) {
			t.Errorf("recto %s: exit code %d, %d bytes uploaded: %s", commandLine, code, len(uploads), stderr)
		}
	}
	if code, _, stderr := recordUploads("no backup", "backup restore -"); code != cli.ExitFailed || !strings.HasPrefix(stderr, "recto backup restore: -: ") {
		t.Errorf("restoring invalid input: exit code %d: %s", code, stderr)
	}
	if _, err := os.Stat("-"); err == nil {
		t.Error("a file named - was created")
	}
}

func TestUnsuitablePathsAreRefusedWithARemedy(t *testing.T) {
	t.Chdir(t.TempDir())
	selectNode := startFakeNode(t)
	if err := errors.Join(os.Mkdir("folder", 0o700), syscall.Mkfifo("pipe", 0o600)); err != nil {
		t.Fatal(err)
	}
	for commandLine, want := range map[string]string{
		"backup folder": "is a folder: name a file", "backup pipe": "use - to write", "backup missing/file": "cannot create missing/file (no such file",
		"export folder": "is a folder: name a file", "export pipe": "use - to write",
		"backup restore folder": "is a folder: name a file", "backup restore pipe": "use - to read",
		"suppliers import folder": "is a folder: name a file", "suppliers import pipe": "use - to read",
		"submit folder": "name a file, a folder that contains files",
	} {
		if code, _, stderr := runWithInput("", append(strings.Fields(commandLine), selectNode...)...); code != cli.ExitFailed || !strings.Contains(stderr, want) {
			t.Errorf("recto %s: exit code %d: %s", commandLine, code, stderr)
		}
	}
	if entries, err := os.ReadDir("."); err != nil || len(entries) != 2 || entries[1].Type() != os.ModeNamedPipe {
		t.Errorf("the pipe was replaced, or a temporary file was left: %v, %v", entries, err)
	}
}

func TestNewBackupKeyNeedsNoNode(t *testing.T) {
	t.Chdir(t.TempDir())
	if code, public, stderr := runWithInput("", "backup", "--new-key", "key", "--url", "", "--data", "missing"); code != cli.ExitOK || !strings.HasPrefix(public, "age1") {
		t.Errorf("exit code %d, output %q: %s", code, public, stderr)
	}
}

func TestSeparatorToStandardOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	runCommandLine("tools", "separator")
	want, err := os.ReadFile("separator.pdf")
	if code, got, stderr := runWithInput("", "tools", "separator", "--out", "-"); err != nil || code != cli.ExitOK || got != string(want) {
		t.Errorf("exit code %d, %d bytes instead of %d: %v %s", code, len(got), len(want), err, stderr)
	}
}

func TestBinaryOutputIsRefusedOnlyOnATerminal(t *testing.T) {
	t.Parallel()
	for device, want := range map[string]int{os.DevNull: cli.ExitOK, "/dev/ptmx": cli.ExitUsage} {
		out, err := os.OpenFile(device, os.O_RDWR|syscall.O_NOCTTY, 0)
		if err != nil {
			t.Skip(err)
		}
		if code := run(cli.Session{Out: out, Err: io.Discard}, []string{"tools", "separator", "--out", "-"}); code != want {
			t.Errorf("writing to %s: exit code %d, want %d", device, code, want)
		}
		_ = out.Close()
	}
}
