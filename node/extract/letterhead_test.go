package extract_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

const (
	chandler   = "Tarnwick Chandlery Ltd"
	chandlerTo = "Saltmarsh Inn Ltd"
)

var certificateLines = []string{
	"^Fenwick Metrology Services", "^Calibration Certificate", "Certificate no.: CC-7039", "Instrument: Probe thermometer", "Result: Pass",
}

// countedBill returns an invoice with the given page count.
func countedBill(count string) doc.Reading {
	return chandlerBill(500, "", "Bill to:", chandlerTo, "", "^Invoice", "Invoice No: 58211", count)
}

// findBoundaries returns the numbers of the pages at which a file is split, or at which a split is proposed.
func findBoundaries(source doc.Source, readings ...doc.Reading) (starts []int) {
	var pages []doc.Page
	for _, r := range readings {
		p := r.Pages[0]
		p.Number, p.Source, p.Words = len(pages)+1, source, slices.Clone(p.Words)
		for i := range p.Words {
			if source == doc.FromText { // unlike OCR, a text layer joins the cells of a row into one line
				p.Words[i].Line = p.Words[i].Box[1]
			}
		}
		pages = append(pages, p)
	}
	plan := split.Find(pageroles.Of(pages), split.Site{})
	for _, d := range plan.Documents[1:] {
		starts = append(starts, d.Pages[0])
	}
	for _, b := range plan.Proposed {
		starts = append(starts, b.Page)
	}
	return starts
}

func TestSplit_OtherOrganisationAfterTheLastPage(t *testing.T) {
	t.Parallel()
	for name, lines := range map[string][]string{
		"a certificate":                 certificateLines,
		"a certificate to the supplier": {"^Certificate of Analysis", "", "Halden Labor", "Hafenweg 3", "24103 Kiel", "", "Customer: " + chandler, "Result: Pass"},
		"an institution":                {"^University of Thornbury", "", "^Certificate of Attendance", "This is to certify that Jo Bloggs attended the course."},
		"a brand":                       {"^Novalux", "", "^Warranty Card", "Your lamp is covered for two years from the date of purchase."},
		"a letter": {"Ashgrove Borough Council", "1 Market Street", "Ashgrove AG1 2BB", "", "", chandlerTo, "9 Shore Road", "Whitby YO21 1DN", "",
			"Dear Sir or Madam,", "Your licence is due for renewal in March."},
		"a letter with a footer": {"", "", "", "", chandlerTo, "9 Shore Road", "Whitby YO21 1DN", "", "Dear Sir or Madam,", "We are moving in March.",
			"...", "Oxley Insurance Ltd, 4 King Street, York YO1 6BB, registered in England"},
		"a carrier's delivery note": {"^Kestrel Freight Ltd", "2 Depot Road, Hull HU1 2CD", "", "^Delivery Note", "Deliver to: " + chandlerTo, "Your reference: 58211"},
		"the buyer's order":         {"^" + chandlerTo, "9 Shore Road, Whitby YO21 1DN", "", "^Purchase Order", "Supplier: " + chandler, "Mooring rope | 1"},
		"a German notice":           {"^Stadtwerke Neustadt", "Am Markt 1, 23730 Neustadt", "", "^Zählerablesung", "Bitte teilen Sie uns Ihren Stand mit."},
		"another company's terms":   {"^Oxley Insurance Ltd", "4 King Street, York YO1 6BB", "^Terms and Conditions", "1. Cover begins on the date in the schedule."},
	} {
		for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
			if got := findBoundaries(source, countedBill("Page 1 of 1"), headedPage(lines...)); !slices.Equal(got, []int{2}) {
				t.Errorf("%s from %s: boundaries before the pages %v, want page 2", name, source, got)
			}
		}
	}
}

func TestSplit_EnclosuresStayAfterTheLastPage(t *testing.T) {
	t.Parallel()
	for name, lines := range map[string][]string{
		"terms":                  {"^Terms and Conditions", "1. Definitions", "2. Disputes go to the London Court of Arbitration Ltd."},
		"terms with letterhead":  {"^" + chandler, "4 Quay Street, Whitby YO21 1DN", "^Terms of Business", "The goods remain our property until they are paid for."},
		"terms without heading":  {"7. Retention of Title", "The goods remain our property until they are paid for.", "We deliver with Kestrel Freight Ltd or another carrier."},
		"German terms":           {"^Allgemeine Verkaufs- und Lieferbedingungen", "^Geltungsbereich", "Die Ware bleibt bis zur Zahlung unser Eigentum."},
		"a timesheet":            {"^Timesheet", "^Project Falcon", "Client: " + chandlerTo, "Monday | 8 h", "Tuesday | 7 h"},
		"a German timesheet":     {"^Stundenzettel", chandlerTo, "9 Shore Road", "Whitby YO21 1DN", "Montag | 8 h"},
		"a bank's payment slip":  {"^Northern Counties Bank plc", "Credit account: " + chandler, "Amount | 600.00"},
		"a remittance advice":    {"^Remittance Advice", chandlerTo, "9 Shore Road", "Whitby YO21 1DN", "Amount enclosed"},
		"a German payment slip":  {"^SEPA-Überweisung / Zahlschein", "Sparkasse Holstein", "Angaben zum Zahlungsempfänger", chandler},
		"the supplier's leaflet": {"^Tarnwick", "^Care Instructions", "Rinse the rope with fresh water."},
		"the supplier's notes":   {"^Important Information", "4 Quay Street", "Whitby YO21 1DN", "", "We are closed in August."},
		"payment instructions":   {"^How to pay", "^Online Services", "Pay at any bank or by phone."},
		"a page left blank":      {"This page is intentionally left blank"},
		"a blank page":           {""},
	} {
		for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
			if got := findBoundaries(source, countedBill("Page 1 of 1"), headedPage(lines...)); len(got) > 0 {
				t.Errorf("%s from %s: boundaries before the pages %v, want none", name, source, got)
			}
		}
	}
}

func TestSplit_OtherOrganisationAfterSeveralPages(t *testing.T) {
	t.Parallel()
	certificate := headedPage(certificateLines...)
	second := headedPage("Invoice No: 58211", "Thank you for your order.", "Page 2 of 2")
	terms := headedPage("^Terms and Conditions", "The goods remain our property until they are paid for.")
	for name, c := range map[string]struct {
		pages []doc.Reading
		want  []int
	}{
		"after two pages":    {[]doc.Reading{countedBill("Page 1 of 2"), second, certificate}, []int{3}},
		"after a bare count": {[]doc.Reading{countedBill("Registered in England | 1/1"), certificate}, []int{2}},
		"after a blank back": {[]doc.Reading{countedBill("Page 1 of 1"), headedPage(""), certificate}, []int{3}},
		"after the terms":    {[]doc.Reading{countedBill("Page 1 of 1"), terms, certificate}, []int{3}},
		"with two pages":     {[]doc.Reading{countedBill("Page 1 of 1"), certificate, certificate}, []int{2}},
		"within the count":   {[]doc.Reading{countedBill("Page 1 of 2"), certificate}, nil},
	} {
		if got := findBoundaries(doc.FromText, c.pages...); !slices.Equal(got, c.want) {
			t.Errorf("%s: boundaries before the pages %v, want %v", name, got, c.want)
		}
	}
}

func TestSplit_ReadsPageCounts(t *testing.T) {
	t.Parallel()
	for _, count := range []string{
		"2/2", "- 2 / 2 -", "2 of 2", "Page 2 of 2", "Seite 2/2", "Seite 2 von 2", "Page 2 sur 2", "Pagina 2 di 2", "Página 2 de 2", "Pagina 2 van 2",
		"Strana 2 ze 2", "Strona 2 z 2", "Side 2 af 2", "Sida 2 av 2", "Sivu 2/2", "Stranica 2 od 2", "Stran 2 od 2", "Pagina 2 din 2", "Puslapis 2 iš 2",
		"Lappuse 2/2", "Lehekülg 2/2", "2/2. oldal", "2. oldal / 2", "Sayfa 2/2", "Trang 2/2", "Σελίδα 2 από 2", "Страница 2 из 2", "Страница 2 от 2",
		"Сторінка 2 з 2", "עמוד 2 מתוך 2", "صفحة 2 من 2", "หน้าที่ 2 จาก 2", "2/2ページ", "2/2 페이지", "第2页，共2页", "第 2 頁 共 2 頁",
	} {
		if at := pagenumber.Read(fixturetest.Lines(count).Pages[0]); at.Number != 2 || at.Of != 2 {
			t.Errorf("%q is read as page %d of %d", count, at.Number, at.Of)
		}
	}
}
