package makecheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// newScriptCheckout returns a checkout in which the scripts can delete, but not install.
func newScriptCheckout(t *testing.T) *checkout {
	t.Helper()
	c := newCheckout(t, awkwardDir, "packaging/remove.sh", "packaging/demo-stop.sh", "packaging/package/bare.sh", "lab/llm/install-server.sh")
	c.addProgram(t, "rm", "rm")
	c.addProgram(t, "readlink", "readlink")
	c.addProgram(t, "micromamba", "false")
	return c
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// The tests that run scripts are not parallel: a file cannot be executed while a forked process still has it open for writing.
func TestRemoveDeletesOnlyBuildOutput(t *testing.T) {
	c := newScriptCheckout(t)
	outside := filepath.Join(filepath.Dir(c.dir), "letters")
	kept := []string{filepath.Join(outside, "a"), filepath.Join(c.dir, "binary/a"), filepath.Join(c.dir, ".cache/kept")}
	for _, file := range append(kept, filepath.Join(c.dir, "bin/recto"), filepath.Join(c.dir, ".cache/a b/c")) {
		writeFile(t, file, "")
	}
	must(t, os.Symlink(outside, filepath.Join(c.dir, ".cache/link")))

	for _, path := range []string{"", ".", "binary", outside, "../letters", ".cache/..", ".cache/../../letters", ".cache/link/a", ".cache/link/."} {
		if _, messages, err := c.run(nil, "packaging/remove.sh", ".cache/kept", path); err == nil || !strings.Contains(messages, "Refusing") {
			t.Errorf("%q was not refused: %v %s", path, err, messages)
		}
	}
	deleted := []string{"bin", "dist", ".cache/a b", ".cache/link/"}
	if _, messages, err := c.run(nil, "packaging/remove.sh", deleted...); err != nil {
		t.Errorf("%v: %s", err, messages)
	}
	for _, path := range deleted {
		if exists(filepath.Join(c.dir, path)) {
			t.Errorf("%s still exists", path)
		}
	}
	for _, file := range kept {
		if !exists(file) {
			t.Errorf("%s was deleted", file)
		}
	}
}

func TestScriptsKeepTheUsersFolder(t *testing.T) {
	c, folder := newScriptCheckout(t), t.TempDir()
	files := []string{"env/conda-meta/history", "draft.tmp/letter", "server.pid", "pid"}
	for _, name := range files {
		writeFile(t, filepath.Join(folder, name), "")
	}
	must(t, os.Symlink(filepath.Join(folder, "env"), filepath.Join(folder, "postgres.tmp")))
	for script, args := range map[string][]string{
		"lab/llm/install-server.sh": {folder, "1"},
		"packaging/package/bare.sh": {"go.mod", "go.mod", "go.mod", folder},
	} {
		if _, messages, err := c.run(nil, script, args...); err == nil || !strings.Contains(messages, "nother folder") {
			t.Errorf("%s did not refuse the folder: %v %s", script, err, messages)
		}
	}
	if _, messages, err := c.run(nil, "packaging/demo-stop.sh", folder, ""); err != nil {
		t.Errorf("%v: %s", err, messages)
	}
	for _, name := range files {
		if !exists(filepath.Join(folder, name)) {
			t.Errorf("%s was deleted", name)
		}
	}
}

func TestDemoStopRemovesItsTemporaryFolder(t *testing.T) {
	c, folder, temporary := newScriptCheckout(t), t.TempDir(), filepath.Join(t.TempDir(), "recto-demo-1")
	writeFile(t, filepath.Join(folder, ".recto-demo"), "")
	writeFile(t, filepath.Join(temporary, "data"), "")
	must(t, os.Symlink(temporary, filepath.Join(folder, "postgres.tmp")))
	if _, messages, err := c.run(nil, "packaging/demo-stop.sh", folder); err != nil || exists(temporary) {
		t.Errorf("the folder was not removed: %v %s", err, messages)
	}
}
