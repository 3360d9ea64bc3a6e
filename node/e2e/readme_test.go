package e2e_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// readmeRoot is the repository root, relative to this package.
const readmeRoot = "../.."

// TestManualCommands runs the shell commands of each introductory page against a new node.
func TestManualCommands(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	testenv.Tool(t, "curl")
	pages := []struct {
		file string
		want []string // in the output, in this order
	}{
		{"README.md", []string{
			"✓ invoice_number", "VRG0541895", // extract
			`{"vendor":{"name":"WARDOW GmbH"},"invoiceNumber":"VRG0541895","date":"2018-11-12","total":110.26,"currency":"EUR"}`, // --schema
			"receipt-restaurant.pdf", "39.00 GBP", // submit
			`"state":"done"`, `"name":"gross_total","value":"110.26"`, // curl
		}},
		{"docs/quickstart.md", []string{
			"✓ invoice_number", "VRG0541895", // extract
			"review: missing_field company",           // submit
			"4gnqqx70rx1peavfy2bf32yj49  review",      // ls
			"4gnqqx70rx1peavfy2bf32yj49  done",        // review
			",Café Feiste,",                           // export
			`"state":"done"`, `"value":"Café Feiste"`, // curl
		}},
		{"docs/tutorial.md", []string{
			"review: missing_field net_weight",                                  // first ticket
			"j2zpqg7amwfg3f43xt59pt47r9  done",                                  // review
			"4rcpb3x2m3nqh6nazteqazc752  review  weighing", "net_weight  16920", // second ticket
			"4rcpb3x2m3nqh6nazteqazc752  done",          // review
			"ticket-3.pdf", "  done  weighing", "15350", // third ticket
			",WT-7764,2026-03-23,15350,", // export
		}},
		{"docs/api.md", []string{
			`"name":"gross_total","value":"110.26"`,    // PUT
			`"code":"missing_field","field":"company"`, // POST
			`"vendor":"WARDOW GmbH"`,                   // list
			`"state":"done"`, `"value":"Café Feiste"`,  // review
		}},
	}
	for _, page := range pages {
		t.Run(page.file, func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join(readmeRoot, page.file))
			if err != nil {
				t.Fatal(err)
			}
			out := runManualScript(t, manualScript(string(text)))
			if strings.Contains(out, `{"error":`) {
				t.Fatalf("an API request failed:\n%s", out)
			}
			rest := out
			for _, want := range page.want {
				var found bool
				if _, rest, found = strings.Cut(rest, want); !found {
					t.Fatalf("output lacks %q, or has it out of order:\n%s", want, out)
				}
			}
		})
	}
}

// manualScript returns the lines of a page's sh code blocks. It omits make and
// "recto up", because the test builds the binary and starts the node itself.
func manualScript(page string) string {
	var lines []string
	inBlock := false
	for _, line := range strings.Split(page, "\n") {
		if strings.HasPrefix(line, "```") {
			inBlock = line == "```sh"
		} else if inBlock && !strings.HasPrefix(line, "make ") && !strings.HasPrefix(line, "bin/recto up") {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "\n")
}

// runManualScript starts a node, runs script in a directory that resembles a
// checkout, and returns the script's output.
func runManualScript(t *testing.T, script string) string {
	t.Helper()
	bin, err := buildOnce()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "bin"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, target := range map[string]string{"bin/recto": bin, "packaging": filepath.Join(readmeRoot, "packaging")} {
		abs, err := filepath.Abs(target)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(abs, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	p := newProcess(t)
	p.start()
	p.ready()

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-euo", "pipefail", "-c", strings.ReplaceAll(script, "127.0.0.1:8420", p.addr))
	cmd.Dir = dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "RECTO_HOME=" + p.data}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("script failed: %v\n%s\noutput:\n%s", err, script, out)
	}
	return string(out)
}
