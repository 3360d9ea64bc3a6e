package reader_test

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// The functions below return the content streams of A4 pages.

func textAt(x, y, size int, text string) string {
	return fmt.Sprintf("BT /R %d Tf %d %d Td (%s) Tj ET\n", size, x, y, text)
}

func formatCents(cents int) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

// stackInvoice returns the numbered pages of an invoice. All invoices are from one supplier.
func stackInvoice(title string, n, count int) (pages []string) {
	net := 0
	for k := range count {
		page := textAt(50, 790, 15, "Pellwick Fixings Ltd") + textAt(50, 775, 9, "14 Cinder Road, Dudley DY2 8RT")
		if k == 0 {
			page += textAt(50, 745, 17, title) + textAt(50, 720, 10, "Bill to:") + textAt(50, 706, 10, "Harrowmede Joinery Ltd") + textAt(50, 692, 10, "8 Tanpit Lane")
		}
		page += textAt(340, 720, 10, "Invoice number:") + textAt(460, 720, 10, fmt.Sprint("INV-", 41200+n)) +
			textAt(340, 705, 10, "Invoice date:") + textAt(460, 705, 10, fmt.Sprint(13+n, " November 2026"))
		row := func(y int, cells ...string) {
			for i, x := range []int{50, 335, 410, 500} {
				page += textAt(x, y, 10, cells[i])
			}
		}
		row(620, "Description", "Quantity", "Unit price", "Amount")
		for i, name := range []string{"Brass hinge", "Coach bolt", "Door closer"} {
			quantity, price := 2+i+k, 1250+110*n+35*i
			net += quantity * price
			row(598-22*i, name, fmt.Sprint(quantity), formatCents(price), formatCents(quantity*price))
		}
		if k == count-1 {
			for i, label := range []string{"Subtotal", "VAT 20%", "Total GBP"} {
				page += textAt(340, 510-17*i, 10, label) + textAt(500, 510-17*i, 10, formatCents([]int{net, net / 5, net + net/5}[i]))
			}
		}
		pages = append(pages, page+textAt(480, 70, 9, fmt.Sprintf("Page %d of %d", k+1, count))+
			textAt(50, 50, 9, "VAT No. GB471826335    IBAN GB33 PELW 4021 8831 7756 42"))
	}
	return pages
}

// stackReceipt returns a till receipt. All receipts are from one shop.
func stackReceipt(price, minute int) string {
	page := ""
	for i, line := range []string{"WRENFOLD STORES", "22 Mill Street", "RECEIPT", fmt.Sprint("Date: 14/11/2026 12:", minute), "Cashier: Imogen"} {
		page += textAt(60, 800-14*i, 10, line)
	}
	total := price + 360
	for i, label := range []string{"BIN LINERS", "HAND SOAP", "TOTAL GBP", "CASH", "CHANGE", "Net amount", "VAT 20%"} {
		page += textAt(40, 715-14*i, 10, label) + textAt(180, 715-14*i, 10, formatCents([]int{price, 360, total, 2000, 2000 - total, total - total/6, total / 6}[i]))
	}
	return page + textAt(70, 600, 10, "Thank you")
}

// stackSheet returns a sheet with the patch code T and so many lines of instructions.
func stackSheet(lines int) string {
	page := "100 790 400 6 re 100 770 400 14.4 re 100 758 400 6 re 100 738 400 14.4 re f\n"
	for i := range lines {
		page += textAt(80, 400-14*i, 9, fmt.Sprintf("Step %d: lay this sheet between two documents, and keep its bars clean and free of folds.", i+1))
	}
	return page
}

// stackPDF returns a PDF of pages. If scanner is not nil, the pages are images that it has rendered.
func stackPDF(t *testing.T, scanner *reader.Reader, pages []string) []byte {
	t.Helper()
	stream := func(dict, data string) string {
		return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", dict, len(data), data)
	}
	objects, kids := []string{"<</Type/Catalog/Pages 2 0 R>>", ""}, ""
	for _, content := range pages {
		resources := "/Font<</R<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>/B<</Type/Font/Subtype/Type1/BaseFont/Helvetica-Bold>>>>"
		if scanner != nil {
			scan, err := scanner.PageImage(t.Context(), input(onePagePDF{content: content}.bytes(t)), 1, 0, 1240)
			if err != nil {
				t.Fatal(err)
			}
			size, err := jpeg.DecodeConfig(bytes.NewReader(scan))
			if err != nil {
				t.Fatal(err)
			}
			objects = append(objects, stream(fmt.Sprintf("/Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode",
				size.Width, size.Height), string(scan)))
			content, resources = "595 0 0 842 0 0 cm /I Do", fmt.Sprintf("/XObject<</I %d 0 R>>", len(objects))
		}
		objects = append(objects, stream("", content),
			fmt.Sprintf("<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents %d 0 R/Resources<<%s>>>>", len(objects)+1, resources))
		kids += fmt.Sprintf("%d 0 R ", len(objects))
	}
	objects[1] = fmt.Sprintf("<</Type/Pages/Count %d/Kids[%s]>>", len(pages), kids)
	out, xref := []byte("%PDF-1.7\n"), fmt.Sprintf("xref\n0 %d\n0000000000 65535 f \n", len(objects)+1)
	for i, object := range objects {
		xref += fmt.Sprintf("%010d 00000 n \n", len(out))
		out = fmt.Appendf(out, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(out, "%strailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", xref, len(objects)+1, len(out))
}

// describeDocument returns the initials of the roles of the pages, and the holds that concern pages or payment.
func describeDocument(res *doc.Result) string {
	out := ""
	for page := 1; page <= res.Pages; page++ {
		out += map[doc.PageRole]string{doc.PageContent: "C", doc.PageBlank: "_", doc.PageSeparator: "S", doc.PageBack: "b"}[res.EntryOfPage(page).Role]
	}
	if res.Split != nil && res.HasHold(doc.HoldPossibleSplit) {
		out += fmt.Sprint("?", res.Split.Proposed[0].Page)
	}
	if res.HasHold(doc.HoldNotPayable, doc.HoldAdvancePayment) || res.Type == doc.TypeNotice {
		out += "!"
	}
	return out
}

func TestStacksFromAFeeder(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	one := func(title string) string { return stackInvoice(title, 1, 1)[0] }
	a, b, c, long := one("INVOICE"), stackInvoice("INVOICE", 2, 1)[0], stackInvoice("INVOICE", 3, 1)[0], stackInvoice("INVOICE", 4, 2)
	sheet, draft := stackSheet(0), stampText("DRAFT", "0.8 0.8 0.8", 70, 37, 150, 130)+a
	unnamed := strings.Replace(long[1], "INV-41204", "", 1)
	const photo = "0.3 g 150 300 m 450 320 l 280 600 l f"
	for name, c := range map[string]struct {
		pages      []string
		want       string // see describeDocument
		needsImage bool
	}{
		"three pages":                    {pages: stackInvoice("INVOICE", 5, 3), want: "CCC"},
		"blank backs":                    {pages: []string{long[0], "", long[1], ""}, want: "C_C_"},
		"no separators":                  {pages: []string{a, b}, want: "C C"},
		"all separators":                 {pages: []string{long[0], long[1], sheet, b}, want: "CC C"},
		"duplex":                         {pages: []string{sheet, "", a, ""}, want: "_C_"},
		"duplex copy":                    {pages: []string{sheet, "", one("COPY INVOICE"), ""}, want: "_C_!"},
		"duplex deposit":                 {pages: []string{sheet, "", one("DEPOSIT INVOICE"), ""}, want: "_C_!"},
		"duplex pro forma":               {pages: []string{sheet, "", one("PRO FORMA INVOICE"), ""}, want: "_C_!"},
		"duplex draft":                   {pages: []string{sheet, "", draft, ""}, want: "_C_!"},
		"face down":                      {pages: []string{"", one("DEPOSIT INVOICE")}, want: "_C!"},
		"separator with instructions":    {pages: []string{b, stackSheet(7), one("DEPOSIT INVOICE")}, want: "C C!", needsImage: true},
		"stamped back":                   {pages: []string{a, textAt(200, 500, 16, "RECEIVED") + textAt(200, 480, 12, "14.11.2026")}, want: "Cb", needsImage: true},
		"photo":                          {pages: []string{a, photo}, want: "CC"},
		"two receipts":                   {pages: []string{stackReceipt(480, 24), stackReceipt(720, 24)}, want: "CC?2"},
		"two equal purchases":            {pages: []string{stackReceipt(480, 10), stackReceipt(480, 47)}, want: "CC?2"},
		"missed separator, receipts":     {pages: []string{a, sheet, stackReceipt(480, 24), stackReceipt(720, 31)}, want: "C CC?2"},
		"missed separator, invoices":     {pages: []string{a, sheet, b, c}, want: "C C C"},
		"one separator on top":           {pages: []string{sheet, a, b, c}, want: "C C C"},
		"separator inside":               {pages: []string{long[0], sheet, long[1]}, want: "CC"},
		"separator inside, no reference": {pages: []string{b, sheet, long[0], sheet, unnamed}, want: "C CSC?3"},
	} {
		for _, form := range []string{"text", "scan"} {
			if c.needsImage && form == "text" {
				continue
			}
			t.Run(form+"/"+name, func(t *testing.T) {
				var scanner *reader.Reader
				if form == "scan" {
					scanner = openReader(t)
				}
				path := filepath.Join(t.TempDir(), "stack.pdf")
				if err := os.WriteFile(path, stackPDF(t, scanner, c.pages), 0o600); err != nil {
					t.Fatal(err)
				}
				var got []string
				for _, res := range openReader(t).File(t.Context(), input(nil), path, reader.FileOptions{}) {
					if res.Error != nil {
						t.Fatal(res.Error)
					}
					got = append(got, describeDocument(res.Result))
				}
				if !slices.Equal(got, strings.Fields(c.want)) {
					t.Errorf("got %q, want %q", got, c.want)
				}
			})
		}
	}
}

func TestBatchAccountsForItsPages(t *testing.T) {
	t.Parallel()
	in := input(stackPDF(t, nil, slices.Concat([]string{stackSheet(0), ""}, stackInvoice("INVOICE", 1, 1), stackInvoice("INVOICE", 2, 1))))
	out, err := openReader(t).Read(t.Context(), in)
	if err != nil || len(out.Parts) != 2 || describeDocument(&out.Result) != "S_CC" {
		t.Fatalf("%d parts, pages %s, error %v", len(out.Parts), describeDocument(&out.Result), err)
	}
	// Release 0.14.0 split this file only at its separator.
	in.EarlierSplit = &doc.Split{Documents: []doc.SplitDocument{{Pages: []int{2, 3, 4}, Confidence: 1}}, Sheets: []int{1}}
	out, err = openReader(t).Read(t.Context(), in)
	if err != nil || len(out.Parts) != 1 || len(out.Result.Split.Proposed) != 1 || out.Result.Split.Proposed[0].Page != 4 {
		t.Errorf("reprocessed: %d parts, split %+v, error %v", len(out.Parts), out.Result.Split, err)
	}
}
