package accept

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// TestManual checks that the manual shows the policy and the reasons as they are. RECTO_REFERENCE=write updates it.
func TestManual(t *testing.T) {
	t.Parallel()
	const path = "../../../../docs/reference/acceptance.md"
	rules := "| rule | accepted | applies if |\n|---|---|---|\n"
	for _, r := range Policy() {
		rules += fmt.Sprintf("| `%s` | %s | %s |\n", r.Code, map[bool]string{true: "yes", false: "no"}[r.Accepts], r.Text)
	}
	evidence := "| reason | by | effect | meaning |\n|---|---|---|---|\n"
	for _, r := range Reasons() {
		evidence += fmt.Sprintf("| `%s` | %s | %s | %s |\n", r.Code, r.By, r.Effect, r.Text)
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	want := replaceTable(t, replaceTable(t, string(raw), rules), evidence)
	if os.Getenv("RECTO_REFERENCE") == "write" {
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if want != string(raw) {
		t.Errorf("%s is out of date; run this test with RECTO_REFERENCE=write", path)
	}
}

// replaceTable returns page with table in place of the table that has the same heading.
func replaceTable(t *testing.T, page, table string) string {
	t.Helper()
	heading, _, _ := strings.Cut(table, "\n")
	before, rest, found := strings.Cut(page, heading)
	if !found {
		t.Fatalf("the manual has no table %s", heading)
	}
	if _, after, more := strings.Cut(rest, "\n\n"); more {
		return before + table + "\n" + after
	}
	return before + table
}
