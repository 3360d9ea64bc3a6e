package rendition_test

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
)

func writeText(t *testing.T, f rendition.Format, d rendition.Document) string {
	t.Helper()
	var out strings.Builder
	if _, err := rendition.Write(t.Context(), &out, f, nil, d); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestHeadingsParagraphsAndTables(t *testing.T) {
	words := slices.Concat(
		[]doc.Word{{Text: "Invoice", Box: doc.Box{0, 0, 200, 44}, Confidence: 1}},
		line(0, 100, "DATE:11/01/2019 first line"), line(0, 125, "second\x1b line"),
		line(0, 200, "Item | Debit | Credit"), line(0, 230, "Rent | 10.00"), line(0, 260, "Refund | | 5.00"),
	)
	d := documentOf(scannedPage(words), scannedPage(line(0, 0, "End")))
	for f, want := range map[rendition.Format]string{
		rendition.Text: "Invoice\n\nDATE:11/01/2019 first line\nsecond line\n\nItem\tDebit\tCredit\nRent\t10.00\t\nRefund\t\t5.00\n\fEnd\n",
		rendition.Markdown: "# Invoice\n\nDATE:11/01/2019 first line  \nsecond line\n\n" +
			"| Item | Debit | Credit |\n| --- | --- | --- |\n| Rent | 10.00 |  |\n| Refund |  | 5.00 |\n\n---\n\nEnd\n",
	} {
		if got := writeText(t, f, d); got != want {
			t.Errorf("%s:\n%q, want\n%q", f, got, want)
		}
	}
}

func TestTableOfTheResultSeparatesCloseValues(t *testing.T) {
	row := line(0, 130, "Screws | 150 21%")
	var cells []doc.Field
	for _, w := range row {
		cells = append(cells, doc.Field{Page: 1, Box: &w.Box})
	}
	d := documentOf(scannedPage(slices.Concat(line(0, 100, "Item | Qty Tax"), row)))
	d.Result = &doc.Result{Fields: []doc.Field{{Type: doc.Table, Rows: [][]doc.Field{cells}}}}
	if got, want := writeText(t, rendition.Markdown, d), "| Item | Qty | Tax |\n| --- | --- | --- |\n| Screws | 150 | 21% |\n"; got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestTaxesOfTheResultDoNotDivideTheTotals(t *testing.T) {
	net, tax := line(0, 100, "Subtotal | 390.00"), line(0, 130, "VAT 10% | 39.00")
	d := documentOf(scannedPage(slices.Concat(net, tax, line(0, 160, "Total | 429.00"))))
	want := writeText(t, rendition.Markdown, d)
	cells := []doc.Field{{Page: 1, Box: &tax[1].Box}, {Page: 1, Box: &net[1].Box}, {Page: 1, Box: &tax[2].Box}}
	for _, taxes := range []doc.Field{{Method: "sum"}, {Source: doc.FromXML}} {
		taxes.Name, taxes.Type, taxes.Rows = "taxes", doc.Table, [][]doc.Field{cells}
		d.Result = &doc.Result{Fields: []doc.Field{taxes}}
		if got := writeText(t, rendition.Markdown, d); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestPrintedTaxSummaryStaysATable(t *testing.T) {
	row := line(0, 130, "10% | 390.00 39.00")
	var cells []doc.Field
	for _, w := range row {
		cells = append(cells, doc.Field{Page: 1, Box: &w.Box})
	}
	d := documentOf(scannedPage(slices.Concat(line(0, 100, "Rate | Basis Tax"), row)))
	d.Result = &doc.Result{Fields: []doc.Field{{Name: "taxes", Type: doc.Table, Method: "sum", Rows: [][]doc.Field{cells}}}}
	if got := writeText(t, rendition.Markdown, d); !strings.Contains(got, "| 10% | 390.00 | 39.00 |") {
		t.Errorf("got\n%s", got)
	}
}

func TestTaxRateOfAnItemDoesNotDivideTheTotals(t *testing.T) {
	item, tax := line(0, 130, "Screws | 2 | 390.00"), line(0, 230, "VAT 10% | | 39.00")
	d := documentOf(scannedPage(slices.Concat(line(0, 100, "Item | Qty | Amount"), item,
		line(0, 200, "Subtotal | | 390.00"), tax, line(0, 260, "Total | | 429.00"))))
	cells := []doc.Field{{Page: 1, Box: &tax[1].Box, Method: "derived"}}
	for _, w := range item {
		cells = append(cells, doc.Field{Page: 1, Box: &w.Box})
	}
	d.Result = &doc.Result{Fields: []doc.Field{{Type: doc.Table, Rows: [][]doc.Field{cells}}}}
	if got := writeText(t, rendition.Markdown, d); strings.Contains(got, "| Subtotal") != strings.Contains(got, "| Total") {
		t.Errorf("got\n%s", got)
	}
}

func TestColumnsAreReadOneAfterAnother(t *testing.T) {
	for _, offset := range []int{0, 14} { // the lines of the columns need not be level
		words := line(0, 0, "an introduction that is long enough to run across the gutters of all three columns")
		want := strings.Fields("an introduction that is long enough to run across the gutters of all three columns")
		for column := range 3 {
			for i := range 5 {
				text := fmt.Sprintf("column%d line%d of the text", column, i)
				words, want = append(words, line(330*column, 50+28*i+offset*(column%2), text)...), append(want, strings.Fields(text)...)
			}
		}
		if got := writeText(t, rendition.Text, documentOf(scannedPage(words))); !slices.Equal(strings.Fields(got), want) {
			t.Errorf("offset %d:\n%s", offset, got)
		}
	}
}

func TestMarkdownShowsMarkupAsText(t *testing.T) {
	tag := regexp.MustCompile(`</?(p|br|table|thead|tbody|tr|th|td)>`)
	for _, text := range []string{
		"<script>alert(1)</script>", "![a](b) [c](d) [e]: f", "https://example.com www.example.com a@example.com", "*a* _b_ `c` ~~d~~ $e$", `a|b \| \`,
		"# a", "- a", "+ a", "1. a", "2) a", "> a", "---", "===", "-", ":-:", "```", "&amp; &#60;", "<!-- a -->", "- [x] a",
	} {
		paragraph := slices.Concat(line(0, 0, text), line(0, 25, text))
		table := slices.Concat(line(0, 0, "a | b | "+text), line(0, 25, "a | b | "+text))
		for want, words := range map[string][]doc.Word{text + " " + text: paragraph, "a b " + text + " a b " + text: table} {
			source := writeText(t, rendition.Markdown, documentOf(scannedPage(words)))
			var page bytes.Buffer
			if err := convertMarkdown([]byte(source), &page); err != nil {
				t.Fatal(err)
			}
			shown := tag.ReplaceAllString(page.String(), " ")
			if got := strings.Join(strings.Fields(html.UnescapeString(shown)), " "); got != want || strings.Contains(shown, "<") {
				t.Errorf("%q is shown as %q", source, &page)
			}
		}
	}
}

func TestMissingTextIsNoted(t *testing.T) {
	var unreadable doc.Page
	unreadable.AddWarnings(doc.NewWarning(doc.WarnPageUnreadable, "damaged"))
	info, err := rendition.Write(t.Context(), &bytes.Buffer{}, rendition.Text, nil, documentOf(scannedPage(total), unreadable))
	if err != nil || !strings.Contains(info.Note, "page 2") {
		t.Errorf("got %+v, %v", info, err)
	}
}

func TestTextHasStampsAnnotationsAndTicks(t *testing.T) {
	page := scannedPage(slices.Concat(line(0, 0, "Invoice 7"), line(30, 100, "Yes"), line(130, 100, "No")))
	page.Ticks = []doc.Tick{{Box: doc.Box{0, 100, 20, 120}, On: true}, {Box: doc.Box{100, 100, 120, 120}}}
	if got := writeText(t, rendition.Text, documentOf(page)); strings.Contains(got, "☒") {
		t.Errorf("a page without form fields has a check box: %q", got)
	}
	page.Form = []doc.Field{{Name: "answer"}}
	page.Overlays, page.Marks = []string{"Invoice 7", "CANCELLED", "CANCELLED", "PAID xq", "see\x1b <b>"}, []doc.Mark{{Unclear: []string{"xq"}}}
	got := strings.Join(strings.Fields(writeText(t, rendition.Markdown, documentOf(page))), " ")
	if want := `Invoice 7 ☒ Yes ☐ No CANCELLED PAID see \<b\>`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
