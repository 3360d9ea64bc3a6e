package statement_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

// describe returns what is read from a statement, in the form of the files in testdata.
func describe(t *testing.T, text string) string {
	t.Helper()
	reading, statementType := fixturetest.Pages(strings.Split(text, `\f`)...), fixturetest.Type(t, "bank_statement")
	schema, _ := statement.SchemaOf(statementType)
	finder := fields.NewFinder(reading, statementType)
	s := statement.Read(reading.Pages, finder.Hints().MonthFirst)
	if !s.IsBankStatement() {
		return "no bank statement"
	}
	fs, warnings := s.Apply(schema, nil, finder)
	values := func(fs []doc.Field, names ...string) string {
		for i, name := range names {
			names[i] = fixturetest.Field(fs, name).Value
		}
		return strings.Join(strings.Fields(strings.Join(names, " ")), " ")
	}
	lines := []string{values(fs, "period_start", "period_end", "opening_balance", "closing_balance")}
	table := fixturetest.Field(fs, "transactions")
	for _, row := range table.Rows {
		lines = append(lines, values(row, "date", "amount", "description"))
	}
	for _, w := range warnings {
		lines = append(lines, "warning "+string(w.Code))
	}
	if len(warnings) == 0 && len(table.FailedChecks) > 0 {
		lines = append(lines, "failed "+strings.Join(table.FailedChecks, " "))
	}
	return strings.Join(lines, "\n")
}

// Each case in testdata has a comment, the printed statement, a line "---" and the expected result. A line "===" separates
// the cases.
func TestLayouts(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test data: %v", err)
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for c := range strings.SplitSeq(string(data), "\n===\n") {
			name, rest, _ := strings.Cut(c, "\n")
			text, want, _ := strings.Cut(rest, "\n---\n")
			if got := describe(t, text); got != strings.TrimSpace(want) {
				t.Errorf("%s\ngot:\n%s\nwant:\n%s", name, got, want)
			}
		}
	}
}
