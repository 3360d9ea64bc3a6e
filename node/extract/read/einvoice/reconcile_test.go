package einvoice

import (
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// printed lays lines of words out on a page, one line every 20 pixels; two
// blanks or more make a gap.
func printed(lines ...string) []doc.Page {
	p := doc.Page{Number: 1, Width: 1000, Height: 1400}
	for i, line := range lines {
		x := 10
		for _, part := range strings.Split(line, " ") {
			if part != "" {
				p.Words = append(p.Words, doc.Word{Text: part, Box: doc.Box{x, 20 * i, x + 8*len(part), 20*i + 15}, Line: i})
			}
			x += 8*len(part) + 6
		}
	}
	return []doc.Page{p}
}

func TestReconcileFindsValues(t *testing.T) {
	fields, _, _, err := parseBytes(fixture(t, "cii.xml"))
	if err != nil {
		t.Fatal(err)
	}
	before := find(fields, "gross_total").Checks
	got := Reconcile(fields, printed(
		"Bäckerbedarf Süd GmbH        Rechnung R-2026-0815",
		"Münsterplatz 1, Hof 2        2. November 2026",
		"1  Brot                 40   92,50",
		"2  Kaffeemaschine „Größe L“   1   1.007,50",
		"Netto                       1.105,00",
		"Gesamtbetrag  CHF           1 304,46",
		"Konto DE89 3704 0044 0532 0130 00",
	))
	for name, line := range map[string]int{"invoice_number": 0, "seller_name": 0, "invoice_date": 1, "seller_street": 1, "net_total": 4, "gross_total": 5, "iban": 6} {
		f := find(got, name)
		if f.Page != 1 || f.Box == nil || f.Box[1] != 20*line || !slices.Contains(f.Checks, checkFound) {
			t.Errorf("%s: page %d, box %v, checks %v", name, f.Page, f.Box, f.Checks)
		}
	}
	for _, name := range []string{"buyer_city", "bic", "currency"} {
		if f := find(got, name); f.Page != 0 || f.Box != nil {
			t.Errorf("%s is not on the page but at %v", name, f.Box)
		}
	}
	second := find(got, "line_items").Rows[1]
	for _, name := range []string{"description", "quantity", "line_total"} {
		if c := cellOf(second, name); c.Box == nil || c.Box[1] != 60 {
			t.Errorf("line 2 %s at %v", name, c.Box)
		}
	}
	if !slices.Equal(before, find(fields, "gross_total").Checks) || find(fields, "gross_total").Page != 0 {
		t.Error("the caller's fields were changed")
	}
}

func TestPrintedNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"1.021,91": "1021.91", "1,021.91": "1021.91", "1'021.91": "1021.91", "1 021,91": "1021.91", "1021.91": "1021.91", "EUR 1.021,91-": "1021.91",
		"€12,50": "12.5", "20": "20.", "20,00": "20.", "1.000": "1000.", "0,0205": "0.0205", "0,00": "", "12.11.2026": "", "A4": "", "": "",
	} {
		if got := amountOf(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

// TestReconcileRealInvoices looks the values of all labelled invoices up in the text of their own pages.
func TestReconcileRealInvoices(t *testing.T) {
	dir := testenv.Data(t, "einvoice")
	testenv.Tool(t, "pdftotext")
	values, onPage := 0, 0
	labels := readLabels(t, dir)
	for _, l := range labels {
		src, err := os.ReadFile(filepath.Join(dir, l.XML))
		if err != nil {
			t.Fatal(err)
		}
		fields, _, _, err := parseBytes(src)
		if err != nil {
			t.Fatal(err)
		}
		pages := pdfWords(t, filepath.Join(dir, "docs", l.ID+".pdf"))
		for _, f := range Reconcile(fields, pages) {
			if f.Type != doc.Table {
				values++
				if f.Page > 0 {
					onPage++
				}
			}
		}
	}
	t.Logf("%d invoices: %d of %d values found on a page", len(labels), onPage, values)
	if onPage*2 < values {
		t.Errorf("too little is found")
	}
}

// pdfWords reads the words of a PDF with poppler, at 72 dpi.
func pdfWords(t *testing.T, file string) []doc.Page {
	t.Helper()
	out, err := exec.Command("pdftotext", "-bbox", file, "-").Output()
	if err != nil {
		t.Fatal(err)
	}
	var html struct {
		Pages []struct {
			Words []struct {
				X0   float64 `xml:"xMin,attr"`
				Y0   float64 `xml:"yMin,attr"`
				X1   float64 `xml:"xMax,attr"`
				Y1   float64 `xml:"yMax,attr"`
				Text string  `xml:",chardata"`
			} `xml:"word"`
		} `xml:"body>doc>page"`
	}
	dec := xml.NewDecoder(strings.NewReader(string(out)))
	dec.Strict, dec.Entity = false, xml.HTMLEntity
	if err := dec.Decode(&html); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	var pages []doc.Page
	for i, p := range html.Pages {
		page := doc.Page{Number: i + 1}
		for _, w := range p.Words {
			page.Words = append(page.Words, doc.Word{Text: w.Text, Box: doc.Box{int(w.X0), int(w.Y0), int(w.X1), int(w.Y1)}})
		}
		pages = append(pages, page)
	}
	return pages
}
