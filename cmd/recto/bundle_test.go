package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// TestBundle_OlderIsRefused: a bundle of before this program was made is taken only when somebody says so.
func TestBundle_OlderIsRefused(t *testing.T) {
	dir, before, whose := t.TempDir(), built, maker
	defer func() { built, maker = before, whose }()
	at := func(name string) string { return filepath.Join(dir, name) }
	if err := os.MkdirAll(at("files"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(at("files/recto.deb"), []byte("package"), 0o600); err != nil {
		t.Fatal(err)
	}
	bundle := func(args ...string) (int, string) {
		var out, errs bytes.Buffer
		code := run(cli.Session{In: strings.NewReader(""), Out: &out, Err: &errs}, append([]string{"tools", "bundle"}, args...))
		return code, out.String() + errs.String()
	}
	if code, said := bundle("new-key", at("key")); code != cli.ExitOK {
		t.Fatal(said)
	}
	built = "2026-06-01T12:00:00Z"
	if code, said := bundle("create", at("files"), at("b"), "--key", at("key")); code != cli.ExitOK {
		t.Fatal(said)
	}
	raw, err := os.ReadFile(at("key.pub"))
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(raw)), "\n")
	maker = lines[len(lines)-1] // as the linker sets it
	for now, want := range map[string]int{"2026-06-01T12:00:00Z": cli.ExitOK, "2026-05-01T12:00:00Z": cli.ExitOK, "2026-07-01T12:00:00Z": cli.ExitFailed} {
		built = now
		if code, said := bundle("verify", at("b")); code != want || want == cli.ExitFailed && !strings.Contains(said, "is older than the Recto that runs here") {
			t.Errorf("on a Recto of %s: %d, %s", now, code, said)
		}
		if code, said := bundle("verify", at("b"), "--older"); code != cli.ExitOK {
			t.Errorf("on a Recto of %s with --older: %d, %s", now, code, said)
		}
	}
}
