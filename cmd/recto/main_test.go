package main

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

func TestVersionAndLicences(t *testing.T) {
	for args, want := range map[string]string{"version": "recto " + version, "--version": "recto " + version, "version --licences": "Apache License"} {
		var out bytes.Buffer
		if code := run(cli.Session{Out: &out, Err: &out}, strings.Fields(args)); code != cli.ExitOK || !strings.Contains(out.String(), want) {
			t.Errorf("recto %s: exit %d, %.200q", args, code, out.String())
		}
	}
}

func TestHelpOfACommand(t *testing.T) {
	var out bytes.Buffer
	if code := run(cli.Session{Out: &out, Err: &out}, []string{"help", "up"}); code != cli.ExitOK || !strings.Contains(out.String(), "Usage: recto up") {
		t.Errorf("recto help up: exit %d, %.200q", code, out.String())
	}
}

// Delivered is delivered, and programs rely on 0 for it; people are told that
// nothing will come of it.
func TestSubmitOfWhatCouldNotBeRead(t *testing.T) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.WriteHeader(http.StatusAccepted)
		_ = json.NewEncoder(w).Encode(doc.Receipt{ID: "d1", Name: "a.txt", State: doc.StateFailed, Duplicate: true})
	}))
	defer srv.Close()
	file := filepath.Join(t.TempDir(), "a.txt")
	if err := os.WriteFile(file, []byte("a"), 0o600); err != nil {
		t.Fatal(err)
	}
	var out, told bytes.Buffer
	code := run(cli.Session{Out: &out, Err: &told}, []string{"submit", file, "--url", srv.URL, "--key", "rk_x"})
	if code != cli.ExitOK || !strings.Contains(out.String(), "could not be read: recto show d1") {
		t.Errorf("exit %d, %q, %q", code, out.String(), told.String())
	}
}

func TestTrainWithoutRequiredFlagsKeepsItsExitCode(t *testing.T) {
	t.Parallel()
	if code, _, stderr := runWithInput("", "learning", "train", "folder"); code != cli.ExitUsage || !strings.Contains(stderr, "--type and --out are required") {
		t.Errorf("exit code %d: %s", code, stderr)
	}
}
