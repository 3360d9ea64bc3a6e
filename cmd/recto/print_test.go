package main

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

func TestCommandsPrintUntrustedTextSafely(t *testing.T) {
	const text = `"x\u001b[2J\u009b\u202e\nforged"`
	for command, response := range map[string]string{
		"keys":      `[{"id":"k7","name":TEXT}]`,
		"retention": `{"holds":[{"document":"d","reason":TEXT}]}`,
		"ls":        `{"documents":[{"name":TEXT,"headline":TEXT}]}`,
		"show d":    `{"name":TEXT,"result":{"warnings":[TEXT],"flags":[{"code":"cancelled","value":TEXT}],"fields":[{"name":"a","rows":[[{"value":TEXT}]]}]}}`,
	} {
		srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Write([]byte(strings.ReplaceAll(response, "TEXT", text)))
		}))
		var out bytes.Buffer
		code := run(cli.Session{Out: &out, Err: &out}, append(strings.Fields(command), "--url", srv.URL, "--key", "rk_x"))
		srv.Close()
		if got := out.String(); code != cli.ExitOK || !strings.Contains(got, " forged") || strings.Contains(got, "\nforged") || strings.ContainsAny(got, "\x1b\u009b\u202e") {
			t.Errorf("recto %s: exit code %d, output %q", command, code, got)
		}
	}
}

func TestVerdictLinesAreUnchanged(t *testing.T) {
	t.Parallel()
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`{"deeds":2,"entries":2,"members":1}`))
	}))
	defer srv.Close()
	for command, verdict := range map[string]string{"audit": "\nthe audit log is whole\n", "llm egress": "\nthe ledger is whole\n"} {
		var out bytes.Buffer
		code := run(cli.Session{Out: &out, Err: &out}, append(strings.Fields(command), "check", "--url", srv.URL, "--key", "rk_x"))
		if got := out.String(); code != cli.ExitOK || !strings.HasPrefix(got, "2 entries of 1 node") || strings.Contains(got, "1 nodes") || !strings.Contains(got, verdict) {
			t.Errorf("recto %s check: exit code %d, output %q", command, code, got)
		}
	}
}
