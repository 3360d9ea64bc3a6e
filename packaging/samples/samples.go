// Package samples provides the sample documents that the web interface offers to a new admin.
package samples

import (
	"bytes"
	"crypto/rand"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"time"
)

//go:embed receipt-cafe.pdf
var receipt []byte

//go:embed lease/lease.pdf
var lease []byte

// Lease returns an invented lease.
func Lease() File { return File{"lease.pdf", lease} }

// File is one sample document.
type File struct {
	Name    string
	Content []byte
}

// Files returns a scanned receipt and two invoices that were issued shortly before now. One invoice has an unlabelled
// number, so that it waits for review. Every call returns different bytes, because an erased file cannot be submitted
// again.
func Files(now time.Time) []File {
	unique := []byte("\n% " + rand.Text() + "\n")
	return []File{
		{"Sample invoice to review.pdf", slices.Concat(catering.pdf(now.AddDate(0, 0, -5)), unique)},
		{"Sample invoice.pdf", slices.Concat(stationery.pdf(now.AddDate(0, 0, -2)), unique)},
		{"Sample receipt.pdf", slices.Concat(receipt, unique)},
	}
}

// Invoice returns invoice n of one invented supplier. Each n has another number and other amounts.
func Invoice(n int, issued time.Time) File {
	in := stationery
	in.number, in.items = fmt.Sprintf("INV-%d", 30001+n), slices.Clone(in.items)
	in.items[0].quantity += n
	return File{in.number + ".pdf", in.pdf(issued)}
}

// invoice is a one-page invoice of an invented supplier.
type invoice struct {
	seller, street, town string
	email, iban          string
	numberLabel, number  string
	taxPercent           int
	items                []item
}

// item is a line item. Its price is in cents.
type item struct {
	description     string
	quantity, price int
}

// The IBANs are the examples of the IBAN registry.
var (
	stationery = invoice{
		seller: "Sample Office Supplies Ltd", street: "14 Harbour Road", town: "Dublin 2, Ireland", iban: "IE29 AIBK 9311 5212 3456 78",
		email: "accounts@sample-office-supplies.example", numberLabel: "Invoice number", number: "INV-20418", taxPercent: 23,
		items: []item{{"Copy paper A4, box of 2500 sheets", 6, 2450}, {"Toner cartridge, black", 2, 8900}, {"Lever arch file", 25, 300}},
	}
	catering = invoice{
		seller: "Sample Catering Ltd", street: "8 Market Street", town: "Galway, Ireland", iban: "GB29 NWBK 6016 1331 9268 19",
		email: "accounts@sample-catering.example", number: "C-7731", taxPercent: 23,
		items: []item{{"Lunch buffet, per guest", 30, 1850}, {"Coffee and tea, per guest", 30, 350}, {"Delivery and set-up", 1, 4000}},
	}
)

// pdf returns the invoice as a PDF with a text layer.
func (in invoice) pdf(issued time.Time) []byte {
	const dateLayout = "2 January 2006"
	var p page
	p.text(bold, 18, 60, 775, in.seller)
	p.text(regular, 10, 60, 757, in.street)
	p.text(regular, 10, 60, 743, in.town)
	p.text(regular, 10, 60, 729, in.email)
	p.text(bold, 10, 60, 680, "Bill to")
	for i, line := range []string{"Example Trading Ltd", "1 Quay Street", "Cork, Ireland"} {
		p.text(regular, 10, 60, 664-14*i, line)
	}
	details := [][2]string{{"Invoice date", issued.Format(dateLayout)}, {"Due date", issued.AddDate(0, 0, 30).Format(dateLayout)}}
	if in.numberLabel != "" {
		details = slices.Insert(details, 0, [2]string{in.numberLabel, in.number})
	} else {
		p.text(bold, 14, 480, 775, in.number)
	}
	for i, d := range details {
		p.text(regular, 10, 340, 680-16*i, d[0])
		p.text(regular, 10, 440, 680-16*i, d[1])
	}
	p.text(bold, 16, 60, 580, "Invoice")
	for i, x := range []int{60, 320, 400, 497} {
		p.text(bold, 10, x, 545, []string{"Description", "Quantity", "Unit price", "Amount"}[i])
	}
	p.rule(537)
	y, net := 520, 0
	for _, it := range in.items {
		p.text(regular, 10, 60, y, it.description)
		p.figure(regular, 361, y, fmt.Sprint(it.quantity))
		p.figure(regular, 446, y, formatCents(it.price))
		p.figure(regular, 535, y, formatCents(it.quantity*it.price))
		y, net = y-20, net+it.quantity*it.price
	}
	p.rule(y + 8)
	tax := net * in.taxPercent / 100
	for i, label := range []string{"Net total", fmt.Sprintf("VAT %d%%", in.taxPercent), "Total due EUR"} {
		font := []string{regular, regular, bold}[i]
		p.text(font, 10, 340, y-12-20*i, label)
		p.figure(font, 535, y-12-20*i, formatCents([]int{net, tax, net + tax}[i]))
	}
	p.text(regular, 10, 60, 146, "Account holder: "+in.seller)
	p.text(regular, 10, 60, 130, "IBAN "+in.iban)
	p.rule(90)
	p.text(regular, 9, 60, 74, in.seller+", "+in.street+", "+in.town)
	p.text(regular, 9, 60, 60, "This is a sample document. The companies are invented.")
	return p.pdf()
}

// formatCents formats an amount in cents with two decimals.
func formatCents(cents int) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

// The resource names of the fonts.
const (
	regular = "F1"
	bold    = "F2"
)

// page is the content stream of an A4 page. Coordinates are in points from the bottom left corner.
type page struct{ strings.Builder }

// text draws ASCII text that contains no parentheses.
func (p *page) text(font string, size, x, y int, text string) {
	fmt.Fprintf(p, "BT /%s %d Tf %d %d Td (%s) Tj ET\n", font, size, x, y, text)
}

// figure draws a number in 10 points so that it ends at right. In Helvetica, a point is half as wide as a digit.
func (p *page) figure(font string, right, y int, number string) {
	width := 278 * (2*len(number) - strings.Count(number, ".")) / 100
	p.text(font, 10, right-width, y, number)
}

// rule draws a horizontal line between the margins.
func (p *page) rule(y int) { fmt.Fprintf(p, "0.7 G 0.5 w 60 %d m 535 %d l S\n", y, y) }

// pdf returns a PDF file with this page.
func (p *page) pdf() []byte {
	objects := []string{
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F1 5 0 R/F2 6 0 R>>>>>>",
		fmt.Sprintf("<</Length %d>>\nstream\n%sendstream", p.Len(), p.String()),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica-Bold>>",
	}
	var file, xref bytes.Buffer
	file.WriteString("%PDF-1.4\n")
	for i, object := range objects {
		fmt.Fprintf(&xref, "%010d 00000 n \n", file.Len())
		fmt.Fprintf(&file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(file.Bytes(), "xref\n0 %d\n0000000000 65535 f \n%strailer\n<</Size %[1]d/Root 1 0 R>>\nstartxref\n%[3]d\n%%%%EOF\n", len(objects)+1, xref.String(), file.Len())
}
