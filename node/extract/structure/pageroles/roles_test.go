package pageroles_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

func TestRoles(t *testing.T) {
	t.Parallel()
	blank := func(p *doc.Page) { p.Blank = true }
	coded := func(p *doc.Page) { p.Symbols = []doc.Symbol{{Format: "code_39", Text: "PATCHT"}} }
	prose := strings.Repeat("The goods remain our property until they are paid for.\n", 10)
	for name, c := range map[string]struct {
		text   string
		change func(*doc.Page)
		want   doc.PageRole
	}{
		"empty":                  {"", blank, doc.PageBlank},
		"specks":                 {". o", blank, doc.PageBlank},
		"photo":                  {"", nil, doc.PageContent},
		"unreadable":             {"", func(p *doc.Page) { blank(p); p.AddWarnings(doc.NewWarning(doc.WarnScanTooDark)) }, doc.PageContent},
		"annotation":             {"", func(p *doc.Page) { blank(p); p.Overlays = []string{"VOID"} }, doc.PageContent},
		"receipt stamp":          {"RECEIVED\n14 March 2026\nAccounts Payable", nil, doc.PageBack},
		"German receipt stamp":   {"Eingegangen am 14.03.2026", nil, doc.PageBack},
		"stamp with a remark":    {"RECEIVED\n14.03.2026\ndamaged", nil, doc.PageContent},
		"stamp with an amount":   {"Received 416.50", nil, doc.PageContent},
		"stamp and cancellation": {"RECEIVED", func(p *doc.Page) { p.Overlays = []string{"CANCELLED"} }, doc.PageContent},
		"paid stamp":             {"PAID", nil, doc.PageContent},
		"signature page":         {"Signed: Jo Bloggs", nil, doc.PageContent},
		"sheet":                  {"", coded, doc.PageSeparator},
		"sheet with a kind":      {"Invoice", coded, doc.PageSeparator},
		"instructions":           {strings.Repeat("Print this patch sheet at full size, and keep its bars clean.\n", 9), coded, doc.PageSeparator},
		"contract with a code":   {"Patch T\n" + prose, coded, doc.PageContent},
		"receipt with a code":    {"City Parking\n14.03.2026\nTotal 3.50", coded, doc.PageContent},
	} {
		pages := fixturetest.Pages(c.text).Pages
		if c.change != nil {
			c.change(&pages[0])
		}
		if got := pageroles.Of(pages).Role(0); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestHeadFirstKeepsNumbersAndStamps(t *testing.T) {
	t.Parallel()
	pages := fixturetest.Pages("", "RECEIVED", "Total 416.50", "Separator sheet", "Terms").Pages
	pages[0].Blank, pages[1].Overlays, pages[3].Symbols = true, []string{"RECEIVED"}, []doc.Symbol{{Text: "PATCHT"}}
	account := pageroles.Of(pages)
	var numbers []int
	for _, p := range account.HeadFirst() {
		numbers = append(numbers, p.Number)
	}
	if !slices.Equal(numbers, []int{3, 5, 2}) || len(account.HeadFirst()[0].Overlays) != 1 || len(pages[2].Overlays) != 0 {
		t.Errorf("readers get the pages %v, and the stamps %q on the first", numbers, account.HeadFirst()[0].Overlays)
	}
	if first := pageroles.FirstContentPage(doc.Result{Pages: len(pages), PageAccount: account.Entries()}); first != 3 {
		t.Errorf("the first page with content is %d", first)
	}
}
