package main

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

func TestUsers(t *testing.T) {
	t.Parallel()
	var asked []string
	var sent map[string]any
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := strings.TrimPrefix(r.URL.Path, "/api/v1/users")
		asked = append(asked, r.Method+" "+path)
		if r.Method != http.MethodGet && path != "/carla/link" {
			sent = map[string]any{}
			_ = json.NewDecoder(r.Body).Decode(&sent)
		}
		switch {
		case path == "/carla/link":
			w.WriteHeader(http.StatusCreated)
			_, _ = w.Write([]byte(`{"url":"http://127.0.0.1:8420/welcome?token=t&user=carla","expires":"2026-12-23T09:00:00Z"}`))
		case r.Method == http.MethodPost:
			w.WriteHeader(http.StatusCreated)
			_, _ = w.Write([]byte(`{"name":"carla","role":"reviewer","invited":true}`))
		case r.Method == http.MethodGet:
			_, _ = w.Write([]byte(`[{"name":"anna","role":"admin","seen_at":"2026-12-20T09:00:00Z"},{"name":"carla","role":"reviewer","invited":true},{"name":"stan","role":"station"}]`))
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	}))
	defer srv.Close()
	recto := func(args ...string) (int, string, string) {
		var o, e bytes.Buffer
		code := run(cli.Session{In: strings.NewReader(""), Out: &o, Err: &e}, append(args, "--url", srv.URL, "--key", "rk_x"))
		return code, o.String(), e.String()
	}

	code, out, errOut := recto("users", "add", "carla", "--role", "reviewer")
	if code != cli.ExitOK || out != "http://127.0.0.1:8420/welcome?token=t&user=carla\n" || !strings.Contains(errOut, "works once") || !strings.Contains(errOut, "replace http://127.0.0.1:8420 in the link") {
		t.Errorf("add: %d, %q, %q", code, out, errOut)
	}
	if _, typed := sent["password"]; typed || sent["role"] != "reviewer" {
		t.Errorf("sent %v", sent)
	}
	if code, out, _ = recto("users"); code != cli.ExitOK || !strings.Contains(out, "has not chosen a password yet") || !strings.Contains(out, "never") {
		t.Errorf("list: %d, %q", code, out)
	}
	if code, out, _ = recto("users", "role", "carla", "operator"); code != cli.ExitOK || sent["role"] != "operator" || !strings.Contains(out, "carla is operator now") {
		t.Errorf("role: %d, %q, sent %v", code, out, sent)
	}
	if code, out, _ = recto("users", "delete", "carla"); code != cli.ExitOK || out != "carla removed\n" {
		t.Errorf("delete: %d, %q", code, out)
	}
	if code, _, errOut = recto("users", "make", "x"); code != cli.ExitUsage || !strings.Contains(errOut, "add NAME") {
		t.Errorf("nonsense: %d, %q", code, errOut)
	}
	if want := "POST ,POST /carla/link,GET ,GET /api/v1/api-keys,PUT /carla,GET /api/v1/api-keys,GET /api/v1/api-keys,DELETE /carla,GET /api/v1/llm"; strings.Join(asked, ",") != want {
		t.Errorf("asked %q, want %q", strings.Join(asked, ","), want)
	}
}
