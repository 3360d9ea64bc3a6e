package e2e_test

import (
	"context"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// readmeRoot is the repository root, relative to this package.
const readmeRoot = "../.."

// alarmingOutput matches a line of standard output or standard error that reports a problem or a doubt.
var alarmingOutput = regexp.MustCompile(`(?im)^[^{\n]*\b(?:note:|review:|waits:|needs review|warn|error|panic|fail|` +
	`cannot|unverified|unchecked|doubt|missing|incomplete|deprecated).*|"(?:warnings|holds|review_reasons)":\[[^]]+`)

// TestManualCommands runs the shell commands of each introductory page against a new node with the default
// settings, and compares their output with the output that the page shows.
func TestManualCommands(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	testenv.Tool(t, "curl")
	pages := []struct {
		file  string
		setup string   // the commands for what the page asks for in prose
		want  []string // in the output, in this order
	}{
		{"README.md", "", []string{
			"INV-48213", "proposed, not payable yet: 520.29 EUR", "Verdict: accepted, no review needed.", // extract
		}},
		{"docs/quickstart.md", "", []string{
			"✓ invoice_number", "INV-48213", // extract
			"review: missing_field company",                                 // submit
			"xsq0t5pbfyvdaq8c79ny8g5465  review",                            // ls
			"xsq0t5pbfyvdaq8c79ny8g5465  done",                              // review
			"review: unread_wording", "invoice-next.pdf", "  done  invoice", // a supplier's first two invoices
			",Café Zimtfink,",                             // export
			`"state":"done"`, `"company":"Café Zimtfink"`, // curl
		}},
		{"docs/tutorial.md", "", []string{
			"review: missing_field net_weight",                                  // first ticket
			"j2zpqg7amwfg3f43xt59pt47r9  done",                                  // review
			"4rcpb3x2m3nqh6nazteqazc752  review  weighing", "net_weight  16920", // second ticket
			"4rcpb3x2m3nqh6nazteqazc752  done",          // review
			"ticket-3.pdf", "  done  weighing", "15350", // third ticket
			",WT-7764,2026-03-23,15350,", // export
		}},
		{"docs/schemas.md", "PATH=$PWD/bin:$PATH; cd packaging/samples/lease; KEY=$(recto keys add schemas --role reviewer)", []string{
			`"monthlyRent":1850`, `"complete":true`, // POST /extract
			`"state":"done"`, `"data_statuses":`, // upload
		}},
		{"docs/api.md", "", []string{
			`"code":"unread_wording"`, `"gross_total":822.87`, // PUT
			`"code":"missing_field","field":"company"`,  // POST
			`"vendor":"Quillmere Packaging Ltd"`,        // list
			`"state":"done"`, `"value":"Café Zimtfink"`, // review
		}},
	}
	for _, page := range pages {
		t.Run(page.file, func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join(readmeRoot, page.file))
			if err != nil {
				t.Fatal(err)
			}
			script, shown := parseManualPage(string(text))
			out := runManualScript(t, page.setup+"\n"+script)
			if strings.Contains(out, `{"error":`) {
				t.Fatalf("an API request failed:\n%s", out)
			}
			checkShownOutput(t, shown, out)
			if alarm := alarmingOutput.FindString(out); page.file == "README.md" && alarm != "" {
				t.Errorf("a newcomer's first commands print %q:\n%s", alarm, out)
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

// parseManualPage returns the commands of a page's sh and console blocks, and the lines of output that the page shows:
// the rest of each console block, and each text or json block that directly follows an sh block. It omits make and
// "recto up", because the test builds the binary and starts the node itself.
func parseManualPage(page string) (script string, shown []string) {
	var commands []string
	language, followsCommands := "", false
	for _, line := range strings.Split(page, "\n") {
		trimmed := strings.TrimSpace(line)
		switch {
		case trimmed == "":
		case trimmed == "```":
			language, followsCommands = "", language == "sh"
		case strings.HasPrefix(trimmed, "```"):
			language = trimmed[3:]
		case language == "":
			followsCommands = false
		case language == "sh":
			if !strings.HasPrefix(line, "make ") && !strings.HasPrefix(line, "bin/recto up") {
				commands = append(commands, line)
			}
		case language == "console" && strings.HasPrefix(trimmed, "$ "):
			commands = append(commands, trimmed[2:])
		case language == "console", followsCommands && (language == "text" || language == "json"):
			shown = append(shown, trimmed)
		}
	}
	return strings.Join(commands, "\n"), shown
}

// checkShownOutput checks that out has the lines that a page shows, in their order.
func checkShownOutput(t *testing.T, shown []string, out string) {
	t.Helper()
	rest := strings.Split(out, "\n")
	for _, want := range shown {
		if want == "…" {
			continue
		}
		i := slices.IndexFunc(rest, func(line string) bool { return matchesShownLine(want, strings.TrimSpace(line)) })
		if i < 0 {
			t.Fatalf("the page shows %q, but the output lacks that line, or has it out of order:\n%s", want, out)
		}
		rest = rest[i+1:]
	}
}

// shownPercentage matches a percentage, also after regexp.QuoteMeta has escaped its point.
var shownPercentage = regexp.MustCompile(`([\d\\.]+) %`)

// matchesShownLine reports whether line is the line that a page shows, in which "…" stands for any text. A percentage
// may differ by one point, because the confidence of OCR depends slightly on the processor.
func matchesShownLine(shown, line string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(shown), "…", ".*")
	got := regexp.MustCompile("^" + shownPercentage.ReplaceAllLiteralString(pattern, `([\d.]+) %`) + "$").FindStringSubmatch(line)
	if got == nil {
		return false
	}
	for i, want := range shownPercentage.FindAllStringSubmatch(shown, -1) {
		a, errShown := strconv.ParseFloat(want[1], 64)
		b, errGot := strconv.ParseFloat(got[i+1], 64)
		if errShown != nil || errGot != nil || math.Abs(a-b) > 1 {
			return false
		}
	}
	return true
}

// runManualScript starts a node, runs script in a directory that resembles a
// checkout, and returns the script's output.
func runManualScript(t *testing.T, script string) string {
	t.Helper()
	bin, err := launch.Binary()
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
	p.keepsPaymentSetting = true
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
