package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// This file checks that long values and lists are delivered whole, or else with a warning.

// numberedLines returns the lines that format gives for the numbers from first to last.
func numberedLines(format string, first, last int) string {
	var b strings.Builder
	for n := first; n <= last; n++ {
		fmt.Fprintf(&b, format+"\n", n)
	}
	return b.String()
}

func TestTableContinuesWithoutItsHeader(t *testing.T) {
	t.Parallel()
	const (
		figures = `{"properties":{"rows":{"items":{"properties":{"article":{"type":"string"},"quantity":{"type":"number"}}}}}}`
		texts   = `{"properties":{"rows":{"items":{"properties":{"article":{"type":"string"},"quantity":{"type":"string"}}}}}}`
		row     = "A-%05d            12"
	)
	first := "Stock list\n\nArticle      Quantity\n" + numberedLines(row, 1, 45) + "\n\n\n\n\nPage 1"
	for name, c := range map[string]struct {
		schema string
		pages  []string
		want   int
	}{
		"three pages":     {figures, []string{first, "Stock list\n\n" + numberedLines(row, 46, 90), numberedLines(row, 91, 95)}, 95},
		"only text":       {texts, []string{first, numberedLines(row, 46, 50)}, 50},
		"repeated header": {figures, []string{first, "Article      Quantity\n" + numberedLines(row, 46, 50)}, 50},
		"another table":   {figures, []string{first, "Room             Keys\n" + numberedLines(row, 46, 50)}, 45},
		"after the total": {figures, []string{strings.Replace(first, "Page 1", "Total             540", 1), numberedLines(row, 46, 50)}, 45},
	} {
		if got := judgeAsSchema(t, c.schema, fixturetest.Pages(c.pages...)); len(got.Values) != 2*c.want {
			t.Errorf("%s: got %d values, want %d rows: %.300s", name, len(got.Values), c.want, got.Data)
		}
	}
}

func TestTextContinuesOnTheNextPage(t *testing.T) {
	t.Parallel()
	const start = "The roof leaks at the north gable, and the"
	for next, want := range map[string]string{
		"Survey 2\n\ngutter below it is blocked.\n\nSurveyor: Ada Quill": start + " gutter below it is blocked.",
		"Survey 2\n\nAppendix\n\nphotographs of the roof":                start,
	} {
		got := judgeAsSchema(t, `{"properties":{"findings":{"type":"string"}}}`, fixturetest.Pages("Survey 1\n\nFindings:\n"+start+"\n...\nPage 1", next))
		if string(got.Data) != `{"findings":"`+want+`"}` || got.Values["/findings"].Box[1] < 100 {
			t.Errorf("got %s at %v, want %q", got.Data, got.Values["/findings"].Box, want)
		}
	}
}

func TestTransactionKeepsALongDescription(t *testing.T) {
	t.Parallel()
	page := strings.Replace(joineryStatement, "15/03/2026", numberedLines("                Unit B%d", 1, 24)+"15/03/2026", 1)
	got := judgeAsSchema(t, `{"title":"BankStatement","properties":{"transactions":{"items":{"properties":{"description":{"type":"string"}}}}}}`, enlarged(page))
	if !strings.Contains(string(got.Data), "Unit B23 Unit B24") {
		t.Errorf("got %s", got.Data)
	}
}

func TestCellOfALongTableFillsNoSingleProperty(t *testing.T) {
	t.Parallel()
	page := "Register\n\nOwner          Year      State\n" + numberedLines("Ada Quill      19%d      Open", 10, 52) + "Keeper         1953      Closed"
	if got := judgeAsSchema(t, `{"properties":{"year":{"type":"number"},"state":{"type":"string"}}}`, fixturetest.Pages(page)); string(got.Data) != `{}` {
		t.Errorf("got %s", got.Data)
	}
	if rows := forms.FindTableRows(layout.Arrange(fixturetest.Pages(page))); len(rows) != 45 {
		t.Errorf("the table has %d rows, want a header and 44 entries", len(rows))
	}
}

func TestInvoiceWithTooManyAccountsIsHeld(t *testing.T) {
	t.Parallel()
	const maxAccounts = 50
	var accounts []string
	for n := range maxAccounts + 2 {
		number := 370400440532013000 + n
		check := 98 - (number%97*1_000_000+131400)%97 // DE00 is 131400
		accounts = append(accounts, fmt.Sprintf("IBAN: DE%02d%d", check, number))
	}
	pages := fixturetest.Pages(invoiceForSchema, strings.Join(accounts, "\n"))
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(pages), Question{Type: types.Invoice, Types: types.Shipped()})
	if r := out.Result; err != nil || len(r.OtherAccounts) != maxAccounts || !r.HasWarning(doc.WarnValuesTruncated) || !r.HasHold(doc.HoldIncomplete) {
		t.Errorf("%d accounts, warnings %q, %v", len(r.OtherAccounts), r.Warnings, err)
	}
}

func TestUnreadTickBoxesMakeAResultIncomplete(t *testing.T) {
	t.Parallel()
	page := fixturetest.Pages("Survey\n\nName: Ada Quill")
	page.Pages[0].AddWarnings(doc.NewWarning(doc.WarnTickBoxesOmitted, 400))
	for kind, isComplete := range map[string]bool{"string": true, "boolean": false} {
		if got := judgeAsSchema(t, `{"properties":{"name":{"type":"string"},"smoker":{"type":"`+kind+`"}}}`, page); got.Complete != isComplete {
			t.Errorf("with a %s: %+v", kind, got.Problems)
		}
	}
}
