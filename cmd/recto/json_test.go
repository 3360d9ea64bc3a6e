package main

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// withoutJSON lists the commands and subcommands that have no --json, with the reason.
var withoutJSON = map[string]string{
	"up": "runs until it is stopped", "tools mcp": "speaks its own protocol", "nodes worker": "runs until it is stopped", "llm local serve": "runs until it is stopped",
	"connect smb": "prints a script", "tools completion": "prints a script", "tools man": "prints roff", "audit procedure": "prints an HTML file",
	"nodes ready": "its result is the exit code", "learning": "only contains other commands", "tools": "only contains other commands",
}

// notRun lists the commands whose --json TestJSONEverywhere does not run, with the reason.
var notRun = map[string]string{
	"extract": "loads the models", "learning eval": "loads the models", "learning train": "loads the models", "doctor": "loads the models",
	"nodes rebuild": "needs a node's data folder", "nodes recover": "needs a node's data folder",
	"llm local install": "changes the system", "llm local uninstall": "changes the system",
}

// exampleArguments holds the arguments of the commands that need more than a word for each placeholder.
var exampleArguments = map[string]string{
	"export": "out.csv", "backup": "backup.tar", "backup restore": "backup.tar", "submit": "in/type.json", "types add": "in/type.json",
	"lists import":     "patients in/type.json",
	"suppliers import": "in/type.json --yes", "export batches preview": "--format csv", "export batches create": "--format csv",
	"connect postgres set": "dsn", "users role": "1 reader", "connect webhook set": "1 --withdrawals",
	"export templates add": "in/type.json",
	"keys add":             "1 --role reader",
	"llm setup":            "--send unredacted", "llm models confirms": "1 on",
	"tools bundle new-key": "new", "tools bundle create": "in bundle.tar --key key", "tools bundle verify": "signed.tar --key key.pub",
}

// cannedResponses maps requests to the responses that commands need; all other requests get "null".
var cannedResponses = map[string]string{
	"GET /api/v1/documents": `{"documents":[{"id":"1"}]}`,
	"GET /api/v1/health":    `{"status":"ok"}`,
	"GET /api/v1/llm":       `{"settings":{"providers":[{"name":"1"}]}}`,
	"GET /api/v1/stations":  `{"stations":[{"name":"1","key":"1"}]}`,
	"GET /api/v1/suppliers": `{"lists":[{"digest":"1"}]}`,
	"GET /api/v1/companies": `{"companies":[{"name":"1"}]}`,

	"POST /api/v1/documents/1/join": `{"id":"joined"}`,
	"GET /api/v1/documents/joined":  `{"id":"joined","state":"done","children":["joined"]}`,
	"GET /api/v1/events":            "event: hello\n\n",
}

// startFakeNode starts a server that accepts every request, and returns the flags that select it.
func startFakeNode(t *testing.T) []string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		response, known := cannedResponses[r.Method+" "+r.URL.Path]
		switch {
		case r.URL.Path == "/api/v1/backup":
			response = fakeBackup(t)
		case !known:
			response = "null"
		}
		_, _ = io.WriteString(w, response)
	}))
	t.Cleanup(server.Close)
	return []string{"--url", server.URL, "--key", "rk_x"}
}

// fakeBackup returns a backup with bytes that a terminal filter would change.
func fakeBackup(t *testing.T) string {
	t.Helper()
	var out strings.Builder
	w := tar.NewWriter(&out)
	for _, file := range [][2]string{{"objects/a", "\x1b\r\n\xff"}, {"end.json", `{"objects":1,"at":"2026-01-01T00:00:00Z"}`}} {
		if err := w.WriteHeader(&tar.Header{Name: file[0], Size: int64(len(file[1]))}); err != nil {
			t.Error(err)
		}
		_, _ = io.WriteString(w, file[1])
	}
	if err := w.Close(); err != nil {
		t.Error(err)
	}
	return out.String()
}

// TestJSONEverywhere runs every command and subcommand with --json. Those that print one line per document, namely
// ls, submit and extract, get one document.
func TestJSONEverywhere(t *testing.T) {
	t.Chdir(t.TempDir())
	selectNode := startFakeNode(t)
	writeFiles(t, map[string]string{"in/type.json": `{"name":"a"}`})
	for _, commandLine := range []string{"tools bundle new-key key", "tools bundle create in signed.tar --key key"} {
		if code, output := runCommandLine(strings.Fields(commandLine)...); code != cli.ExitOK {
			t.Fatalf("recto %s: %s", commandLine, output)
		}
	}
	placeholder := regexp.MustCompile(`\[.*|\b[A-Z]+\b…?|\S+\|\S+`)
	check := func(c cli.Command, sub *cli.Subcommand, name string) {
		hasFlag := slices.ContainsFunc(c.Flags(sub), func(f cli.Flag) bool { return f.Name == "json" })
		if isException := withoutJSON[name] != "" || withoutJSON[c.Name] != ""; hasFlag == isException {
			t.Errorf("recto %s must either have --json or be listed in withoutJSON", name)
		}
		if !hasFlag || notRun[name] != "" {
			return
		}
		args := strings.Fields(placeholder.ReplaceAllStringFunc(c.UsageLine(sub), func(text string) string {
			if text[0] == '[' {
				return ""
			}
			return "1"
		}))[1:]
		if example, ok := exampleArguments[name]; ok {
			args = strings.Fields(name + " " + example)
		}
		if slices.ContainsFunc(c.Flags(sub), func(f cli.Flag) bool { return f.Remote }) {
			args = append(args, selectNode...)
		}
		if code, stdout, stderr := runWithInput("", append(args, "--json")...); code != cli.ExitOK || !json.Valid([]byte(stdout)) {
			t.Errorf("recto %q --json: exit code %d, stdout %q, stderr %q", args, code, stdout, stderr)
		}
	}
	for _, c := range cli.Commands(commands()) {
		if len(c.Subcommands) == 0 || strings.Contains(c.Args, "[SUBCOMMAND]") {
			check(c, nil, c.Name)
		}
		for _, sub := range c.Subcommands {
			check(c, &sub, fmt.Sprint(c.Name, " ", sub.Name()))
		}
	}
}

// writeFiles creates files with the given paths and contents, and their folders.
func writeFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for path, content := range files {
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
}
