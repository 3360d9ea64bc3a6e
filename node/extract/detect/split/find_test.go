package split_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// sheetOf sets lines on an A4 page of 200 dpi.
func sheetOf(lines ...string) doc.Page {
	p := doc.Page{Number: 1, Width: 1654, Height: 2339, DPI: 200, Source: doc.FromText}
	for n, line := range lines {
		x, y := 150, 150+45*n
		for _, w := range strings.Fields(line) {
			p.Words = append(p.Words, doc.Word{Text: w, Line: n, Confidence: 1, Box: doc.Box{x, y, x + 16*len(w), y + 26}})
			x += 16 * (len(w) + 1)
		}
	}
	return p
}

func invoicePage(vendor, number string, page, of int) doc.Page {
	first, last, _ := strings.Cut(vendor, " ")
	lines := []string{vendor, first + "street 4, " + last + "ville", fmt.Sprintf("Page %d of %d", page, of)}
	if page == 1 {
		own := 7 * len(vendor) * int(vendor[0]) // no two firms have the same numbers
		lines = append(lines, fmt.Sprintf("Phone 030%05d VAT DE1112%05d IBAN XX55%08d", own, own+17, own*31),
			"Invoice", "Invoice number "+number, "Date 03.02.2025", "Bill to Customer Ltd")
	}
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("%d %s%d made by %s %d.00", i, last, i, first, 10+i))
	}
	return sheetOf(append(lines, "Total 400.00")...)
}

func TestFindWithoutSheets(t *testing.T) {
	batch := []doc.Page{
		invoicePage("Alpha Paper", "A-100200", 1, 2), invoicePage("Alpha Paper", "A-100200", 2, 2), {Number: 3, Width: 1654, Height: 2339, Blank: true},
		invoicePage("Beta Tools", "77-88123", 1, 1), invoicePage("Gamma Foods", "G551144", 1, 3), invoicePage("Gamma Foods", "G551144", 2, 3), invoicePage("Gamma Foods", "G551144", 3, 3),
	}
	plan := split.Find(pageroles.Of(batch), split.Site{})
	var got []string
	for _, d := range plan.Documents {
		got = append(got, fmt.Sprint(d.Pages))
		if d.Confidence < split.SplitAt {
			t.Errorf("document %v was parted at %.3f", d.Pages, d.Confidence)
		}
	}
	if want := "[1 2 3] [4] [5 6 7]"; strings.Join(got, " ") != want {
		t.Errorf("documents %v, want %s; proposed %v", got, want, plan.Proposed)
	}
}

// TestFindKeepsDocumentsWhole: what goes on by its page number, or refers to a
// number of the page before, is never parted without a person.
func TestFindKeepsDocumentsWhole(t *testing.T) {
	letter := sheetOf("Alpha Paper", "Dear customer", "Date 03.02.2025", "please find the terms below, as agreed for A-100200 last week")
	var prose []string
	for range 30 {
		prose = append(prose, "the parties agree that all information shall be kept confidential at all times")
	}
	for name, file := range map[string][]doc.Page{
		"numbered pages":      {invoicePage("Alpha Paper", "A-100200", 1, 2), invoicePage("Other Name", "B-7", 2, 2)},
		"a letter about it":   {invoicePage("Alpha Paper", "A-100200", 1, 1), letter},
		"a contract":          {sheetOf(prose...), sheetOf(prose...), sheetOf(prose...)},
		"an unfinished count": {invoicePage("Alpha Paper", "A-100200", 1, 5), invoicePage("Beta Tools", "77-88123", 1, 1)},
	} {
		if plan := split.Find(pageroles.Of(file), split.Site{}); len(plan.Documents) != 1 || !plan.Whole() {
			t.Errorf("%s: split into %v", name, plan.Documents)
		}
	}
}

func TestCarriedAmountNeedsAQuestion(t *testing.T) {
	for label, isWhole := range map[string]bool{"Carried forward": true, "Deposit": false} {
		page := sheetOf("Beta Tools", "Betastreet 4, Toolsville", "Phone 03077123", "Delivery note", "Date 05.02.2025", label+" 2900.00", "Total 3100.00", "Page 1 of 1")
		if plan := split.Find(pageroles.Of([]doc.Page{invoicePage("Alpha Paper", "A-100200", 1, 1), page}), split.Site{}); plan.Whole() != isWhole {
			t.Errorf("%s: %+v", label, plan)
		}
	}
}

func TestFindBetweenSheets(t *testing.T) {
	sheet, alpha, beta := pages("#t")[0], invoicePage("Alpha Paper", "A-100200", 1, 1), invoicePage("Beta Tools", "77-88123", 1, 1)
	gamma := func(page, of int) doc.Page { return invoicePage("Gamma Foods", "G551144", page, of) }
	cites := sheetOf("Gamma Foods", "Invoice number G551144", "Page 2 of 2", "Total 400.00")
	for name, c := range map[string]struct {
		pages []doc.Page
		want  string // the documents, the sheets and the proposed boundaries
	}{
		"a forgotten sheet":               {[]doc.Page{alpha, beta, sheet, gamma(1, 1)}, "[[1] [2] [4]] [3] []"},
		"a sheet inside a document":       {[]doc.Page{gamma(1, 2), sheet, cites}, "[[1 3]] [2] []"},
		"a page number, but no reference": {[]doc.Page{gamma(1, 2), sheet, gamma(2, 2)}, "[[1 2 3]] [] [3]"},
		"a page is missing too":           {[]doc.Page{gamma(1, 3), sheet, gamma(3, 3)}, "[[1 2 3]] [] [3]"},
		"a figure that is no page number": {[]doc.Page{sheetOf("Alpha Paper", "Page 1"), sheet, sheetOf("Beta Tools", "155/00")}, "[[1] [3]] [2] []"},
		"after a complete document":       {[]doc.Page{alpha, sheet, gamma(2, 2)}, "[[1] [3]] [2] []"},
	} {
		plan := split.Find(pageroles.Of(c.pages), split.Site{})
		var documents [][]int
		for _, d := range plan.Documents {
			documents = append(documents, d.Pages)
		}
		var proposed []int
		for _, b := range plan.Proposed {
			proposed = append(proposed, b.Page)
		}
		if got := fmt.Sprint(documents, plan.Sheets, proposed); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
