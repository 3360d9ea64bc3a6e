package e2e_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The script of the API guide and the command line find the documents of a stack, also after a part was split.
func TestManual_FollowsAStack(t *testing.T) {
	t.Parallel()
	python := testenv.Tool(t, "python3")
	bin, err := launch.Binary()
	s := startScopedSite(t)
	s.must(nil, err)
	guide, err := os.ReadFile(filepath.Join(readmeRoot, "docs/api.md"))
	s.must(nil, err)
	_, section, _ := strings.Cut(string(guide), "## Follow a stack")
	_, code, _ := strings.Cut(section, "```python\n")
	script, _, _ := strings.Cut(code, "```")
	run := func(name string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Env = []string{"RECTO_KEY=" + s.admin, "RECTO_API=" + s.url + "/api/v1", "RECTO_URL=" + s.url, "no_proxy=*", "HOME=" + t.TempDir()}
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", name, err, out)
		}
		return string(out)
	}
	file := filepath.Join(t.TempDir(), "stack.pdf")
	s.must(nil, os.WriteFile(file, batchPDF(glazierInvoice(1), glazierInvoice(2), secrecyAgreement()), 0o600))

	out := run(bin, "submit", "--wait", file)
	if !strings.Contains(out, "contains 2 documents (2 invoice), ") || strings.Count(out, "(may contain several documents)") != 1 {
		t.Fatalf("recto submit prints:\n%s", out)
	}
	id := doc.ID(strings.Fields(out[strings.Index(out, "stack.pdf  "):])[1])
	line := func(id doc.ID) string {
		r := s.settled(id)
		return string(id) + " " + r.Kind() + " " + string(r.State) + "\n"
	}
	parts := s.settled(id).Children
	if got, want := run(python, "-c", script, string(id)), line(parts[0])+line(parts[1]); got != want {
		t.Errorf("the script prints:\n%swant:\n%s", got, want)
	}

	s.send(s.admin, "POST", documentPath(parts[1])+"/split", `{"documents":[{"pages":[1]},{"pages":[2]}]}`, http.StatusOK)
	got := run(python, "-c", script, string(id)) // it must wait for the split
	later := s.settled(parts[1]).Children
	if want := line(parts[0]) + line(later[0]) + line(later[1]); got != want {
		t.Errorf("after the split, the script prints:\n%swant:\n%s", got, want)
	}
	if out := run(bin, "show", string(id)); !strings.Contains(out, "contains 3 documents (2 invoice, 1 contract)") || strings.Contains(out, string(parts[1])) {
		t.Errorf("recto show prints:\n%s", out)
	}
}
