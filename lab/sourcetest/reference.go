package sourcetest

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
)

// partMarker begins the comment above each part of a generated page.
const partMarker = "<!-- Generated; do not edit. To update: "

// CheckReferencePart fails if the part of a generated page of docs/reference that belongs to the calling test's package
// differs from text. With RECTO_REFERENCE=write, CheckReferencePart rewrites or appends the part instead. A page has
// parts so that several packages can document their unexported tables on it.
func CheckReferencePart(t *testing.T, page, text string) {
	t.Helper()
	root := Root(t)
	folder, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	command := "RECTO_REFERENCE=write go test ." + strings.TrimPrefix(folder, root) + " -run TestReference"
	marker := partMarker + command + " -->\n\n"

	path := filepath.Join(root, "docs", "reference", page)
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	// go test runs packages in parallel, and each of them rewrites the whole file.
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX); err != nil {
		t.Fatal(err)
	}
	stored, err := io.ReadAll(file)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, found := strings.Cut(string(stored), marker)
	if !found && before != "" {
		before += "\n"
	}
	want := before + marker + strings.TrimSpace(text) + "\n"
	if next := strings.Index(rest, "\n"+partMarker); next >= 0 {
		want += rest[next:]
	}
	switch {
	case want == string(stored):
	case os.Getenv("RECTO_REFERENCE") != "write":
		t.Errorf("docs/reference/%s is out of date. Run: %s", page, command)
	default:
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// MarkdownTable formats rows as a Markdown table, without a final line break. rows[0] is the header.
func MarkdownTable(rows [][]string) string {
	var lines []string
	for i, cells := range rows {
		line := "|"
		for _, cell := range cells {
			line += " " + strings.ReplaceAll(cell, "|", `\|`) + " |"
		}
		if lines = append(lines, line); i == 0 {
			lines = append(lines, strings.Repeat("|---", len(cells))+"|")
		}
	}
	return strings.Join(lines, "\n")
}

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
