package e2e_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// This file reads results as other programs do: as plain JSON, through HTTP, commands and MCP. It works with any release.

// plainJSON is a JSON object whose numbers keep their digits.
type plainJSON map[string]any

func decodePlain[T any](t *testing.T, raw []byte) (out T) {
	t.Helper()
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	if err := decoder.Decode(&out); err != nil {
		t.Fatalf("%v in %.500s", err, raw)
	}
	return out
}

// text returns the value at path as text, or "" if there is none.
func (o plainJSON) text(path ...string) string {
	var v any = map[string]any(o)
	for _, name := range path {
		object, _ := v.(map[string]any)
		if v = object[name]; v == nil {
			return ""
		}
	}
	return fmt.Sprint(v)
}

// sharedMembers returns, as canonical JSON, the members that must be the same on every route.
func (o plainJSON) sharedMembers() string {
	raw, _ := json.Marshal([]any{o["verdict"], o["payment"], o["data_currency"], o["data_currencies"], o["data_units"], o["data"]}) // decoded from JSON
	return string(raw)
}

// resultSite is a node that runs as a process, and a folder for the files that are sent to it.
type resultSite struct {
	*process
	url, key, folder string
}

func startResultSite(t *testing.T) resultSite {
	t.Helper()
	_, p := startProcessSite(t)
	access, err := node.LocalAccess(p.data)
	if err != nil {
		t.Fatal(err)
	}
	return resultSite{p, access.URL, access.Key, t.TempDir()}
}

func (s resultSite) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// write saves a file in the site's folder, and returns its path.
func (s resultSite) write(name, content string) string {
	s.t.Helper()
	path := filepath.Join(s.folder, name)
	s.must(errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o600)))
	return path
}

// request sends a request to the API, and returns the status and the body of the response.
func (s resultSite) request(method, path, media, body string) (int, []byte) {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+"/api/v1"+path, strings.NewReader(body))
	s.must(err)
	req.Header.Set("Authorization", "Bearer "+s.key)
	if media != "" {
		req.Header.Set("Content-Type", media)
	}
	res, err := s.http.Do(req)
	s.must(err)
	defer res.Body.Close()
	raw, err := io.ReadAll(res.Body)
	s.must(err)
	return res.StatusCode, raw
}

func (s resultSite) get(path string) plainJSON {
	s.t.Helper()
	_, raw := s.request(http.MethodGet, path, "", "")
	return decodePlain[plainJSON](s.t, raw)
}

// put uploads a file, and waits for its result. query is empty, or begins with an ampersand.
func (s resultSite) put(name, content, query string) plainJSON {
	s.t.Helper()
	_, raw := s.request(http.MethodPut, "/documents/"+name+"?wait=120s"+query, "application/octet-stream", content)
	return decodePlain[plainJSON](s.t, raw)
}

// postFile sends a form with a file and, unless it is empty, the name of a type.
func (s resultSite) postFile(path, content, typeName string) (int, []byte) {
	s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	if typeName != "" {
		s.must(form.WriteField("type", typeName))
	}
	file, err := form.CreateFormFile("file", "file")
	s.must(err)
	_, err = io.WriteString(file, content)
	s.must(errors.Join(err, form.Close()))
	return s.request(http.MethodPost, path, form.FormDataContentType(), body.String())
}

func (s resultSite) extract(content, typeName, query string) plainJSON {
	s.t.Helper()
	_, raw := s.postFile("/extract"+query, content, typeName)
	return decodePlain[plainJSON](s.t, raw)
}

func (s resultSite) newCommand(args ...string) *exec.Cmd {
	s.t.Helper()
	bin, err := launch.Binary()
	s.must(err)
	cmd := exec.CommandContext(s.t.Context(), bin, args...)
	cmd.Env = append(os.Environ(), "RECTO_URL="+s.url, "RECTO_KEY="+s.key)
	return cmd
}

// runJSON returns the first JSON object that a command prints. If the command fails, the object has only its error.
func (s resultSite) runJSON(args ...string) plainJSON {
	s.t.Helper()
	cmd := s.newCommand(args...)
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok {
		s.must(err)
	} else if !isUnusableResult(cmd) {
		return plainJSON{"error": string(exit.Stderr)}
	}
	return decodePlain[plainJSON](s.t, out)
}

// isUnusableResult reports whether cmd is "recto extract", and has printed a doubtful or incomplete result.
func isUnusableResult(cmd *exec.Cmd) bool {
	return len(cmd.Args) > 1 && cmd.Args[1] == "extract" && cmd.ProcessState.ExitCode() == 3
}

// exported returns a document's object in a JSON Lines export, or nil. query is empty, or begins with an ampersand.
func (s resultSite) exported(id, query string) plainJSON {
	s.t.Helper()
	status, raw := s.request(http.MethodGet, "/export?format=jsonl"+query, "", "")
	if status != http.StatusOK {
		s.t.Fatalf("the export has the status %d: %s", status, raw)
	}
	for line := range bytes.Lines(raw) {
		if row := decodePlain[plainJSON](s.t, line); row.text("document") == id {
			return row
		}
	}
	return nil
}

// startAgent runs "recto tools mcp". It returns a function that calls a tool, and returns the summary and the JSON of
// its result. If the tool fails, the JSON has only the error.
func (s resultSite) startAgent() func(tool string, arguments plainJSON) (string, plainJSON) {
	s.t.Helper()
	cmd := s.newCommand("tools", "mcp", "--url", s.url, "--folder", s.folder)
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	s.must(errors.Join(inErr, outErr, cmd.Start()))
	s.t.Cleanup(func() { _ = cmd.Wait() }) // the test's context has killed it
	requests, responses, id := json.NewEncoder(in), json.NewDecoder(bufio.NewReader(out)), 0
	call := func(method string, params plainJSON) (texts []string) {
		id++
		s.must(requests.Encode(plainJSON{"jsonrpc": "2.0", "id": id, "method": method, "params": params}))
		var response struct {
			Result struct{ Content []struct{ Text string } }
		}
		s.must(responses.Decode(&response))
		for _, block := range response.Result.Content {
			texts = append(texts, block.Text)
		}
		return texts
	}
	call("initialize", plainJSON{"protocolVersion": "2025-06-18", "capabilities": plainJSON{}, "clientInfo": plainJSON{"name": "test", "version": "1"}})
	s.must(requests.Encode(plainJSON{"jsonrpc": "2.0", "method": "notifications/initialized"}))
	return func(tool string, arguments plainJSON) (string, plainJSON) {
		texts := call("tools/call", plainJSON{"name": tool, "arguments": arguments})
		if len(texts) < 2 {
			return "", plainJSON{"error": strings.Join(texts, "")}
		}
		return texts[0], decodePlain[plainJSON](s.t, []byte(texts[1]))
	}
}

// addWebhookForAllStates adds a webhook. It returns a function that waits for the message about a revision, and returns
// the message's member data.
func (s resultSite) addWebhookForAllStates() func(id, revision string) plainJSON {
	s.t.Helper()
	var messages sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var message struct{ Data plainJSON }
		decoder := json.NewDecoder(r.Body)
		if decoder.UseNumber(); decoder.Decode(&message) == nil {
			messages.Store(message.Data.text("document")+" "+message.Data.text("revision"), message.Data)
		}
	}))
	s.t.Cleanup(server.Close)
	setting := fmt.Sprintf(`{"name":"all","url":%q,"private":["127.0.0.1"],"states":["review","done","held","failed","erased"]}`, server.URL)
	if status, raw := s.request(http.MethodPost, "/webhooks", "application/json", setting); status >= http.StatusBadRequest {
		s.t.Fatalf("add the webhook: %s", raw)
	}
	return func(id, revision string) plainJSON {
		var message any
		s.until("the webhook has revision "+revision+" of "+id, func() (found bool) {
			message, found = messages.Load(id + " " + revision)
			return found
		})
		return message.(plainJSON)
	}
}
