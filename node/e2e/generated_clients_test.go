package e2e_test

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// clientProject is a folder with a node's OpenAPI document, two invoices and the scripts of testdata/clients.
type clientProject struct {
	t   *testing.T
	dir string
	env []string
}

// requireClientTool returns the path of a file that make client-generators installs.
func requireClientTool(t *testing.T, name string) string {
	t.Helper()
	root := os.Getenv("RECTO_CLIENT_GENERATORS")
	if root == "" {
		root = "../../.cache/clients"
	}
	path, err := filepath.Abs(filepath.Join(root, name))
	if err == nil {
		_, err = os.Stat(path)
	}
	testenv.Require(t, "client generators", err)
	return path
}

// newClientProject starts a node and prepares a project for it.
func newClientProject(t *testing.T) clientProject {
	t.Helper()
	m := nodetest.Start(t, 1).Members[0]
	openapitest.ValidateResponses(t, m.Node())
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	key, err := m.NewKey(t.Context(), client.KeyRequest{Name: "erp", Role: "reviewer"})
	if err != nil {
		t.Fatal(err)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, access.URL+"/api/v1/openapi.json", nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	spec, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	p := clientProject{t, t.TempDir(), append(os.Environ(), "RECTO_URL="+access.URL, "RECTO_KEY="+key.Secret, "PYTHONDONTWRITEBYTECODE=1")}
	if err := os.CopyFS(p.dir, os.DirFS("testdata/clients")); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{"openapi.json": spec, "first.xml": nodetest.Invoice("R-1"), "second.xml": nodetest.Invoice("R-2")} {
		if err := os.WriteFile(filepath.Join(p.dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

// run runs a program in the project's folder, with space-separated arguments.
func (p clientProject) run(program, args string) {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), program, strings.Fields(args)...)
	cmd.Dir, cmd.Env = p.dir, p.env
	if out, err := cmd.CombinedOutput(); err != nil {
		p.t.Fatalf("%s %s: %v\n%s", filepath.Base(program), args, err, out)
	}
}

func TestGeneratedClient_Python(t *testing.T) {
	testenv.Slow(t)
	python := requireClientTool(t, "python/bin/python")
	t.Parallel()
	p := newClientProject(t)
	p.run(python, "-m openapi_python_client generate --path openapi.json --config python.yaml --meta none --output-path recto_client --fail-on-warning")
	p.run(python, "workflow.py")
}

func TestGeneratedClient_TypeScript(t *testing.T) {
	testenv.Slow(t)
	nodeJS, modules := testenv.Program(t, "node"), requireClientTool(t, "typescript/node_modules")
	t.Parallel()
	p := newClientProject(t)
	if err := os.Symlink(modules, filepath.Join(p.dir, "node_modules")); err != nil {
		t.Fatal(err)
	}
	p.run(nodeJS, "node_modules/.bin/openapi-typescript openapi.json --output recto.d.mts")
	p.run(nodeJS, "node_modules/.bin/tsc --strict --skipLibCheck --target esnext --module nodenext --types node workflow.mts")
	p.run(nodeJS, "workflow.mjs")
}
