package replay

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// floor is the worst result that the replay of the real invoices may have. Raise it when the result improves.
var floor = Counts{Documents: 90, Right: 88, StraightThrough: 70, StraightThroughWrong: 0}

// outcomesFile has the outcome of each document when the floor was last raised, to explain a difference. It contains
// nothing that is printed on the documents. RECTO_OUTCOMES=write rewrites the file, unless the test fails.
const outcomesFile = "testdata/real_invoices.txt"

func TestRealInvoicesStayAboveTheFloor(t *testing.T) {
	testenv.Slow(t)
	report := replayWithCommand(t, "--only", "office=pirati", testenv.Data(t, "real_invoices"))
	var got Counts
	for _, group := range []Counts{report.First, report.Later} {
		got.Documents += group.Documents
		got.Right += group.Right
		got.StraightThrough += group.StraightThrough
		got.StraightThroughWrong += group.StraightThroughWrong
	}
	got.StraightThroughWrong += report.Other.StraightThroughWrong // such as a quote that finishes as an invoice
	t.Logf("result: %+v\n floor: %+v", got, floor)
	logChanges(t, report.Documents)
	if got.Documents != floor.Documents {
		t.Fatalf("RECTO_DATA has %d invoices, but the floor was measured on %d", got.Documents, floor.Documents)
	}
	if got.Right < floor.Right || got.StraightThrough < floor.StraightThrough || got.StraightThroughWrong > floor.StraightThroughWrong {
		t.Error("the replay of the real invoices is below the floor")
	}
	var lines strings.Builder
	for _, o := range report.Documents {
		if o.Problem != "" {
			t.Errorf("%s could not be replayed: %s", o.ID, o.Problem)
		}
		lines.WriteString(describeOutcome(o) + "\n")
	}
	if os.Getenv("RECTO_OUTCOMES") == "write" && !t.Failed() {
		if err := os.WriteFile(outcomesFile, []byte(lines.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// replayWithCommand runs "recto learning eval --replay" with the binary that RECTO_BIN names, or else with the source.
func replayWithCommand(t *testing.T, args ...string) (report Report) {
	t.Helper()
	program := []string{"go", "run", "../../../cmd/recto"}
	if binary := os.Getenv("RECTO_BIN"); binary != "" {
		program = []string{binary}
	}
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program[0], slices.Concat(program[1:], []string{"eval", "--replay", "--json"}, args)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &report)
	}
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, &stderr)
	}
	return report
}

// describeOutcome returns the line of a document in outcomesFile.
func describeOutcome(o Outcome) string {
	values, route := "right", "straight-through"
	if len(o.Wrong) > 0 {
		values = "wrong " + strings.Join(o.Wrong, " ")
	}
	if !o.StraightThrough {
		route = "waits"
	}
	return fmt.Sprintf("%s: %s, %s", o.ID, values, route)
}

// logChanges logs the documents whose outcome differs from outcomesFile, with the reasons why they wait.
func logChanges(t *testing.T, outcomes []Outcome) {
	t.Helper()
	raw, err := os.ReadFile(outcomesFile)
	if err != nil {
		t.Fatal(err)
	}
	before := map[string]string{}
	for line := range strings.SplitSeq(string(raw), "\n") {
		id, outcome, _ := strings.Cut(line, ": ")
		before[id] = outcome
	}
	for _, o := range outcomes {
		now := describeOutcome(o)
		if now == o.ID+": "+before[o.ID] {
			continue
		}
		var reasons []string
		for _, r := range o.Reasons {
			reasons = append(reasons, strings.TrimSpace(string(r.Code)+" "+r.Field))
		}
		t.Logf("%s %q; before: %s", now, reasons, before[o.ID])
	}
}
