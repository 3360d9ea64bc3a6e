package sourcetest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// CheckReferenceTable fails if a table on a page of docs/reference differs from rows. The table is the first one after
// heading that has the header rows[0]. With RECTO_REFERENCE=write, CheckReferenceTable rewrites the table instead.
func CheckReferenceTable(t *testing.T, page, heading string, rows [][]string) {
	t.Helper()
	path := filepath.Join(Root(t), "docs", "reference", page)
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	line := func(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }
	pattern := `(?m)^` + regexp.QuoteMeta(heading) + `\n(?s:.*?)` + regexp.QuoteMeta(line(rows[0])) + `.*\n((?:\|.*\n)*)`
	at := regexp.MustCompile(pattern).FindSubmatchIndex(raw)
	if at == nil {
		t.Fatalf("docs/reference/%s has no table with the columns %q after %q", page, rows[0], heading)
	}
	var body strings.Builder
	for _, row := range rows[1:] {
		body.WriteString(line(row))
	}
	switch want := string(raw[:at[2]]) + body.String() + string(raw[at[3]:]); {
	case want == string(raw):
	case os.Getenv("RECTO_REFERENCE") != "write":
		t.Errorf("docs/reference/%s: the table after %q is generated, and out of date. Run this test with RECTO_REFERENCE=write.", page, heading)
	default:
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
