package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// sample is a module whose packages both have a TestShared. With SECOND_RUN set, its skipped tests run.
var sample = map[string]string{
	"go.mod": "module sample\ngo 1.24\n",
	"a/a_test.go": `package a
import ("os"; "testing")
func later(t *testing.T) { if os.Getenv("SECOND_RUN") == "" { t.Skip("needs a server") } }
func TestShared(t *testing.T) { later(t) }
func TestPlain(t *testing.T) {}
func TestPlainToo(t *testing.T) { later(t) }
func TestTable(t *testing.T) { t.Run("in (memory)/1", func(*testing.T) {}); t.Run("server", later) }
`,
	"b/b_test.go": `package b
import "testing"
func TestShared(t *testing.T) {}
`,
	"broken/broken_test.go": `package broken
import "testing"
func TestPanics(t *testing.T) { go panic("the cause"); select {} }
`,
}

func TestRunsEachTestOnceAndReportsTheRest(t *testing.T) {
	dir := t.TempDir()
	for name, text := range sample {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	bin := filepath.Join(dir, "testrun")
	if out, err := exec.Command("go", "build", "-o", bin, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Chdir(dir)

	out, err := exec.Command(bin, "-log=first.json", "--", "-vet=off", "./...").CombinedOutput()
	if err == nil {
		t.Errorf("a panic did not fail the run:\n%s", out)
	}
	for _, want := range []string{"panic: the cause", "3  needs a server  (sample/a)", "3 passed, 1 failed, 2 skipped"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}

	t.Setenv("SECOND_RUN", "1")
	if out, err := exec.Command(bin, "-log=second.json", "-after=first.json", "--", "-vet=off", "./a", "./b").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	log, err := os.Open("second.json")
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	second, err := readResults(log, t.Output())
	if err != nil {
		t.Fatal(err)
	}
	var ran []string
	second.each(func(_, name string, _ *test) { ran = append(ran, name) })
	if got, want := strings.Join(ran, " "), "TestPlainToo TestShared TestTable TestTable/server"; got != want {
		t.Errorf("the second run had %s, want %s", got, want)
	}
}
