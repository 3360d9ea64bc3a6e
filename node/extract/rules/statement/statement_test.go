package statement

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

const longHeader = "Date          Description       Credit\n"

// longStatement returns a statement that adds up, with 50 transactions on each of 41 pages.
func longStatement() *Statement {
	pages := slices.Repeat([]string{longHeader + strings.Repeat("2026-05-03    Sale                1.00\n", 50)}, 41)
	pages[0] = "Opening balance     0.00\n" + pages[0]
	pages[40] += "Closing balance     2,050.00"
	return Read(fixturetest.Pages(pages...).Pages, false)
}

// trustingPage is a Verifier that has no doubts.
type trustingPage struct{}

func (trustingPage) Hints() value.Hints      { return value.Hints{} }
func (trustingPage) VerifyMarked(*doc.Field) {}

func TestLongStatementIsCutWithAWarning(t *testing.T) {
	schema, ok := SchemaOf(fixturetest.Type(t, "bank_statement"))
	if !ok {
		t.Fatal("the built-in type is no statement")
	}
	fs, warnings := longStatement().Apply(schema, nil, trustingPage{})
	table := fixturetest.Field(fs, "transactions")
	if len(table.Rows) != maxRows || slices.Contains(table.Checks, page.Proven) ||
		len(warnings) != 1 || !strings.Contains(warnings[0].Text, "1500 of 2050") {
		t.Errorf("%d rows, checks %q, warnings %q", len(table.Rows), table.Checks, warnings)
	}
}

func TestSpansAllPages(t *testing.T) {
	if !longStatement().SpansAllPages() {
		t.Error("a statement that adds up does not span its pages")
	}
	whole := "Opening balance     0.00\n" + longHeader + "2026-05-03    Sale                1.00\nClosing balance     1.00"
	if Read(fixturetest.Pages(whole, "Invoice 4711").Pages, false).SpansAllPages() {
		t.Error("a statement spans the invoice that follows it")
	}
}
