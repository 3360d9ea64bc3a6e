package mcpserver

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
)

// TestInspector runs the recto binary under the MCP Inspector, a client that shares no code with the Go SDK.
func TestInspector(t *testing.T) {
	t.Parallel()
	root, err := filepath.Abs(repository)
	check(t, err)
	inspector, home := testenv.Program(t, root+"/.cache/bin/mcp-inspector"), t.TempDir()
	binary := testenv.Program(t, cmp.Or(os.Getenv("RECTO_BIN"), root+"/bin/recto"))
	f := newFixture(t)
	key, err := f.admin.NewKey(t.Context(), client.KeyRequest{Name: "inspector", Role: "integration"})
	check(t, err)
	inspect := func(want string, method ...string) string {
		t.Helper()
		args := []string{"--cli", binary, "tools", "mcp", "--url", f.url, "--folder", f.folder, "--", "-e", "RECTO_KEY=" + key.Secret, "--method"}
		cmd := exec.CommandContext(t.Context(), inspector, append(args, method...)...)
		cmd.Env = append(os.Environ(), "HOME="+home) // the Inspector keeps its settings there
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), want) || strings.Contains(string(out), `"isError": true`) {
			t.Fatalf("%v: %v, want %q in:\n%.2000s", method, err, want, out)
		}
		return string(out)
	}
	call := func(want, tool string, args ...string) string {
		t.Helper()
		return inspect(want, append([]string{"tools/call", "--tool-name", tool, "--tool-arg"}, args...)...)
	}
	inspect(`"readOnlyHint": true`, "tools/list")
	call("Example Bakery Ltd", "extract_file", "path=lease.pdf", `schema={"type":"object","properties":{"tenant":{"type":"string"}}}`)
	id := regexp.MustCompile(`\b[0-9a-z]{26}\b`).FindString(call("is stored", "submit_document", "path=lease.pdf", "no_wait=true"))
	call("Mill Lane", "get_document_markdown", "id="+id, "wait_seconds=50")
	call(id, "search_documents", "query=lease")
}
