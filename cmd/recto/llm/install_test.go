package llm

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

// fakeNode implements the routes that install uses: those of a cluster with two nodes, and llama-server's model list.
type fakeNode struct {
	url        string
	mu         sync.Mutex
	settings   doc.LLMSettings
	testPasses bool
}

func newFakeNode(t *testing.T) *fakeNode {
	t.Helper()
	node := &fakeNode{settings: doc.LLMSettings{Providers: []doc.Provider{{Name: "other", On: true}}}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		node.mu.Lock()
		defer node.mu.Unlock()
		var response any
		switch {
		case r.URL.Path == "/v1/models":
			response = json.RawMessage(`{"data":[{"id":"granite-3.3-2b"},{"id":"custom-000000000000"}]}`)
		case r.URL.Path == "/v1/chat/completions":
			response = json.RawMessage(`{"timings":{"predicted_per_second":0.44}}`)
		case strings.HasSuffix(r.URL.Path, "/providers/recto-llm/test"):
			response = doc.LLMTestResult{Right: node.testPasses}
		case strings.HasSuffix(r.URL.Path, "/cluster"):
			response = doc.ClusterView{Members: make([]doc.Node, 2)}
		case r.Method == http.MethodPut:
			node.settings = doc.LLMSettings{}
			if err := json.NewDecoder(r.Body).Decode(&node.settings); err != nil {
				t.Error(err)
			}
		default:
			response = doc.LLMStatus{Settings: node.settings}
		}
		json.NewEncoder(w).Encode(response)
	}))
	t.Cleanup(server.Close)
	node.url = server.URL
	return node
}

// run runs "recto llm" against the node, and checks its exit code and that its output contains want.
func (n *fakeNode) run(t *testing.T, wantCode int, want string, args ...string) {
	t.Helper()
	var out strings.Builder
	code := cli.Run([]cli.Group{{Commands: []cli.Command{LLM}}}, cli.Session{Out: &out, Err: &out}, append([]string{"llm", "--url", n.url, "--key", "rk_x"}, args...))
	if code != wantCode || !strings.Contains(out.String(), want) {
		t.Fatalf("%q: got the exit code %d, want %d and %q in the output:\n%s", args, code, wantCode, want, &out)
	}
}

// wantProviders checks the name, model and state of each provider.
func (n *fakeNode) wantProviders(t *testing.T, want string) {
	t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	var got []string
	for _, p := range n.settings.Providers {
		got = append(got, fmt.Sprintf("%s:%s:%t", p.Name, p.Model, p.On))
	}
	if strings.Join(got, " ") != want {
		t.Fatalf("the providers are %q, want %q", got, want)
	}
}

func (n *fakeNode) setTestPasses(passes bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.testPasses = passes
}

func TestInstallEnablesOnlyATestedModel(t *testing.T) {
	node := newFakeNode(t)
	install := []string{"local", "install", "--dir", t.TempDir(), "--endpoint", node.url + "/v1"}
	node.run(t, cli.ExitFailed, "failed the connection test", install...)
	node.wantProviders(t, "other::true recto-llm:granite-3.3-2b:false")

	node.setTestPasses(true)
	for range 2 {
		node.run(t, cli.ExitOK, "recto-llm is enabled", install...)
	}
	node.run(t, cli.ExitOK, "writes only 0.4 tokens a second", install...)
	node.setTestPasses(false)
	node.run(t, cli.ExitFailed, "failed the connection test", install...)
	node.wantProviders(t, "other::true recto-llm:granite-3.3-2b:true")

	node.run(t, cli.ExitFailed, "failed the connection test", append(install, "--sha256", strings.Repeat("0", 64))...)
	node.wantProviders(t, "other::true recto-llm:custom-000000000000:false")

	for range 2 {
		node.run(t, cli.ExitOK, "on every other node", "local", "uninstall", "--no-service", "--dir", t.TempDir())
	}
	node.wantProviders(t, "other::true")
}

func TestInstallPreparesAnOwnModel(t *testing.T) {
	node, dir, file := newFakeNode(t), t.TempDir(), filepath.Join(t.TempDir(), "own.gguf")
	content := []byte("GGUF and weights")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	digest := fmt.Sprintf("%x", sha256.Sum256(content))
	install := []string{"local", "install", "--dir", dir, "--from", file}
	node.run(t, cli.ExitFailed, "cannot find llama-server", append(install, "--no-service", "--server", filepath.Join(dir, "missing"))...)
	node.run(t, cli.ExitFailed, "give its digest with --sha256", append(install, "--download-only")...)
	node.run(t, cli.ExitUsage, "cannot be combined", append(install, "--endpoint", node.url)...)
	node.run(t, cli.ExitOK, "custom-"+digest[:12]+".gguf", append(install, "--download-only", "--sha256", digest)...)
	node.wantProviders(t, "other::true")
	node.run(t, cli.ExitOK, "removed "+dir, "local", "uninstall", "--no-service", "--dir", dir)
}

func TestInstallRepeatsTheServeCommand(t *testing.T) {
	defer func(timeout time.Duration) { serverStartTimeout = timeout }(serverStartTimeout)
	serverStartTimeout = 0
	node, dir, content := newFakeNode(t), t.TempDir(), []byte("GGUF and weights")
	file, program := filepath.Join(dir, "own.gguf"), filepath.Join(dir, "llama-server")
	help := "#!/bin/sh\necho --model --alias --host --port -c -np -fa --cache-ram --reasoning --no-webui --offline\n"
	if err := errors.Join(os.WriteFile(file, content, 0o600), os.WriteFile(program, []byte(help), 0o700)); err != nil {
		t.Fatal(err)
	}
	node.run(t, cli.ExitFailed, "start it with recto llm local serve --sha256", "local", "install", "--dir", t.TempDir(), "--from", file,
		"--sha256", fmt.Sprintf("%x", sha256.Sum256(content)), "--no-service", "--server", program)
}
