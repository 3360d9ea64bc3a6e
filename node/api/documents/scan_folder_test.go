package documents_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// scanFolder is a PC's scan folder, with the script that the manual prints for it.
type scanFolder struct {
	t           *testing.T
	dir, script string
}

func newScanFolder(t *testing.T) scanFolder {
	t.Helper()
	testenv.Program(t, "curl")
	testenv.Program(t, "openssl")
	found := regexp.MustCompile("(?s)```sh\n(#!/bin/sh\n# Usage: send-scans.*?)```").FindSubmatch(readFixture(t, "docs/inputs.md"))
	if found == nil {
		t.Fatal("docs/inputs.md lacks the script send-scans")
	}
	f := scanFolder{t, filepath.Join(t.TempDir(), "My Scans"), filepath.Join(t.TempDir(), "send-scans")}
	os.Mkdir(f.dir, 0o700)
	os.WriteFile(f.script, found[1], 0o600)
	return f
}

// save writes a file that was last changed age ago.
func (f scanFolder) save(name string, data []byte, age time.Duration) {
	path, at := filepath.Join(f.dir, name), time.Now().Add(-age)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		f.t.Error(err)
	}
	os.Chtimes(path, at, at)
}

// run runs the script, and checks its exit code and the files that remain.
func (f scanFolder) run(what, address, key string, code int, remaining ...string) {
	f.t.Helper()
	cmd := exec.CommandContext(f.t.Context(), "sh", f.script, f.dir, address, "key")
	cmd.Dir, cmd.Env = f.t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}
	os.WriteFile(filepath.Join(cmd.Dir, "key"), []byte(key+"\n"), 0o600)
	out, _ := cmd.CombinedOutput()
	entries, _ := os.ReadDir(f.dir)
	var got []string
	for _, e := range entries {
		if !e.IsDir() {
			got = append(got, e.Name())
		}
	}
	if cmd.ProcessState.ExitCode() != code || !slices.Equal(got, remaining) {
		f.t.Fatalf("%s: exit code %d, and %q remain; want %d and %q\n%s", what, cmd.ProcessState.ExitCode(), got, code, remaining, out)
	}
}

func TestManual_ScanFolder(t *testing.T) {
	f, s := newScanFolder(t), startJoinSite(t)
	_, key, err := s.CreateKey(t.Context(), "scan PC", "station", time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	serve := func(h http.HandlerFunc) string {
		server := httptest.NewServer(h)
		t.Cleanup(server.Close)
		return server.URL
	}
	f.run("an empty folder", s.url, key, 0)

	f.save("scan.pdf", textPDF("First"), time.Hour)
	down := httptest.NewServer(nil)
	down.Close()
	f.run("the node is down", down.URL, key, 1, "scan.pdf")
	f.run("a wrong key", s.url, "wrong", 1, "scan.pdf")
	for what, status := range map[string]int{"a proxy's page": http.StatusOK, "a redirect": http.StatusFound, "an HTTP error": http.StatusBadGateway} {
		f.run(what, serve(func(w http.ResponseWriter, r *http.Request) {
			io.Copy(io.Discard, r.Body)
			w.Header().Set("Location", "/login")
			w.WriteHeader(status)
			fmt.Fprint(w, `<html>Sign in {"id":"x","sha256":""}</html>`)
		}), key, 1, "scan.pdf")
	}
	target, _ := url.Parse(s.url)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ModifyResponse = func(*http.Response) error { f.save("scan.pdf", textPDF("First Second"), time.Hour); return nil }
	f.run("the file changes during its upload", serve(func(w http.ResponseWriter, r *http.Request) {
		r.Host = target.Host
		proxy.ServeHTTP(w, r)
	}), key, 1, "scan.pdf")

	names := []string{"-v.pdf", "a b;c,\"d\".pdf", "[1-2]{x}.pdf", "100% ü#?.pdf", "$(false) `x` '.pdf", "line\nbreak.pdf", "*.pdf", "-"}
	for i, name := range names {
		f.save(name, textPDF(fmt.Sprint("Odd", i)), time.Hour)
	}
	f.save("growing.pdf", textPDF("Growing")[:300], time.Second)
	f.save("next.tmp", textPDF("Next"), time.Hour)
	f.run("the node is back", s.url+"/", key, 0, "growing.pdf", "next.tmp")
	for i, name := range names {
		rec, err := s.Get(t.Context(), doc.IDFromDigest(sha256.Sum256(textPDF(fmt.Sprint("Odd", i)))))
		if err != nil || rec.Name != name && name != "line\nbreak.pdf" {
			t.Errorf("%q arrived as %q: %v", name, rec.Name, err)
		}
	}

	f.save("scan.pdf", textPDF("Third"), time.Hour)
	f.save("copy.pdf", textPDF("Odd0"), time.Hour)
	f.save("empty.pdf", nil, time.Hour)
	f.run("a name is used again", s.url, key, 1, "empty.pdf", "growing.pdf", "next.tmp")
	if kept, _ := filepath.Glob(filepath.Join(f.dir, "sent", "*", "scan.pdf")); len(kept) != 2 {
		t.Errorf("sent/ has %q, want both files of that name", kept)
	}
}
