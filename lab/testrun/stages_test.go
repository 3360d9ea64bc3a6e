package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

const stagesMakefile = `
passes: ; @echo '2 passed, 0 failed, 1 skipped'
fails: ; @printf 'FAIL\tsample TestWrong\n4 passed, 3 failed, 0 skipped\n'; exit 1
lint: ; @exit 1
nested: ; @"$$SCRIPT" logs fails passes
`

func TestStagesEndWithOneSummary(t *testing.T) {
	testenv.Tool(t, "make")
	script, err := filepath.Abs("../../packaging/stages.sh")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writeFile(t, "Makefile", stagesMakefile)
	row := regexp.MustCompile(`(?m)^(ok|FAIL) +\d+ s +\d+ s CPU +(\S+)`)
	for _, c := range []struct {
		stages, rows, totals string
		succeeds             bool
	}{
		{"passes! passes", "ok passes, ok passes", "4 passed, 0 failed", true},
		{"lint! passes", "FAIL lint", "0 passed, 1 failed", false},
		{"lint,passes nested", "FAIL lint,passes, FAIL fails, ok passes", "8 passed, 4 failed", false},
	} {
		cmd := exec.Command(script, append([]string{"logs"}, strings.Fields(c.stages)...)...)
		cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "SCRIPT=" + script}
		out, err := cmd.CombinedOutput()
		_, summary, _ := strings.Cut(string(out), "=== summary")
		var rows []string
		for _, match := range row.FindAllStringSubmatch(summary, -1) {
			rows = append(rows, match[1]+" "+match[2])
		}
		if (err == nil) != c.succeeds || strings.Join(rows, ", ") != c.rows || !strings.HasSuffix(summary, "\n"+c.totals+"\n") {
			t.Errorf("%s: got %v, want the rows %q and the totals %q:\n%s", c.stages, err, c.rows, c.totals, out)
		}
	}
}
