package reader_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// amountFormats are codes for amounts as Excel, LibreOffice, Google Sheets and export libraries write them.
var amountFormats = []string{
	`General`, `0.00`, `#,##0.00`, `#,##0`, `"£"#,##0.00`, `"£"#,##0.00;[Red]\-"£"#,##0.00`, `#,##0.00_);\(#,##0.00\)`,
	`_-"£"* #,##0.00_-;\-"£"* #,##0.00_-;_-"£"* "-"??_-;_-@_-`, `_("$"* #,##0.00_);_("$"* \(#,##0.00\);_("$"* "-"??_);_(@_)`,
	`_-* #,##0.00\ "€"_-;\-* #,##0.00\ "€"_-;_-* "-"??\ "€"_-;_-@_-`, `[$£-809]#,##0.00;[RED]\-[$£-809]#,##0.00`,
	`#,##0.00\ [$€-407];[RED]\-#,##0.00\ [$€-407]`, `[$€-2]\ #,##0.00`, `[$CHF-807]\ #,##0.00;[$CHF-807]\-#,##0.00`,
	`#,##0.00\ [$GBP]`, `[$EUR ]#,##0.00_-`, `"$"#,##0.00_-`, `# ##0.00`, `"£"# ##0.00`, `#\ ###\ ##0.00\ "€"`,
	`#\'##0.00`, `#,##0.00\ _€`, `#,##0.00;#,##0.00\-`, `#,##0.00;[Red]#,##0.00`,
	`[>=10000000]##\,##\,##\,##0.00;[>=100000]##\,##\,##0.00;##,##0.00`,
}

var dateFormats = []string{
	`dd/mm/yyyy`, `m/d/yy;@`, `d\-mmm\-yy`, `yyyy\-mm\-dd`, `dd\.mm\.yyyy`, `[$-809]dd\ mmmm\ yyyy;@`,
	`[$-F800]dddd\,\ mmmm\ dd\,\ yyyy`, `[$-409]mmmm\ d\,\ yyyy;@`,
}

const (
	generatedSeller = "Marrowgate Fixings Ltd"
	generatedIBAN   = "GB82WEST12345698765432"
)

// generatedInvoice is an invoice whose parts a Word or Excel file holds in different places.
type generatedInvoice struct {
	rows           [][]any // texts, amounts (float64), quantities (int) and a dayOfOctober
	header, footer string
	textBox        []string
	isCancelled    bool
	truth          map[string]string
}

// dayOfOctober is a date in 2026.
type dayOfOctober int

// generateInvoices returns the one or two invoices of a file.
func generateInvoices(r *rand.Rand) (all []generatedInvoice) {
	hasHeader, hasFooter, count := r.IntN(2) == 0, r.IntN(2) == 0, 1+r.IntN(3)/2
	cents := func(x float64) string { return fmt.Sprintf("%.2f", x) }
	for range count {
		number, day, net := fmt.Sprint("MF-", 1000+r.IntN(9000)), dayOfOctober(13+r.IntN(15)), 0.0
		v := generatedInvoice{header: generatedSeller, footer: "IBAN: " + generatedIBAN, isCancelled: count == 1 && r.IntN(5) == 0}
		if !hasHeader {
			v.rows, v.header = [][]any{{v.header}}, ""
		}
		v.rows = append(v.rows, [][]any{
			{"3 Kiln Lane, Leeds LS1 4AP"}, {}, {"INVOICE"}, {"Invoice number:", number}, {"Invoice date:", day}, {},
			{"Description", "Quantity", "Unit price", "Amount"},
		}...)
		var amounts []string
		for i, name := range []string{"Oak door", "Fitting", "Returned hinges"}[:2+r.IntN(2)] {
			quantity, price := 1+r.IntN(9), float64(20+r.IntN(900))*[]float64{5, 5, -0.01}[i]
			amount := float64(quantity) * price
			v.rows = append(v.rows, []any{name, quantity, price, amount})
			net, amounts = net+amount, append(amounts, cents(amount))
		}
		v.rows = append(v.rows, [][]any{{}, {"", "", "Subtotal", net}, {"", "", "VAT 20%", net / 5}, {"", "", "Total", net * 1.2}}...)
		due := net * 1.2
		if r.IntN(3) == 0 {
			due -= 100
			v.textBox = []string{"Less deposit paid: 100.00", fmt.Sprintf("Balance due: %.2f", due)}
		}
		if !hasFooter {
			v.rows, v.footer = append(v.rows, []any{}, []any{v.footer}), ""
		}
		v.truth = map[string]string{
			"invoice_number": number, "invoice_date": fmt.Sprint("2026-10-", day), "seller_name": generatedSeller,
			"iban": generatedIBAN, "net_total": cents(net), "tax_total": cents(net / 5), "gross_total": cents(net * 1.2),
			"due_total": cents(due), "line_items": strings.Join(amounts, " "),
		}
		all = append(all, v)
	}
	return all
}

// writeExcelInvoices returns a workbook with each invoice on a sheet of its own, or after a page break.
func writeExcelInvoices(t *testing.T, invoices []generatedInvoice, amount, date string, onOneSheet bool) []byte {
	t.Helper()
	const endOfSeptember = 46295
	book, sheet, row := excelize.NewFile(), "Sheet1", 1
	amountStyle, amountErr := book.NewStyle(&excelize.Style{CustomNumFmt: &amount})
	dateStyle, dateErr := book.NewStyle(&excelize.Style{CustomNumFmt: &date})
	errs := []error{amountErr, dateErr}
	addTextBox := func(text string, size float64) {
		paragraph := []excelize.RichTextRun{{Text: text, Font: &excelize.Font{Size: size, Color: "000000"}}}
		errs = append(errs, book.AddShape(sheet, &excelize.Shape{
			Cell: fmt.Sprint("B", row+1), Type: "rect", Width: 300, Height: uint(3 * size), Paragraph: paragraph,
		}))
		row += 2
	}
	for n, v := range invoices {
		if n > 0 && onOneSheet {
			row += 3
			errs = append(errs, book.InsertPageBreak(sheet, fmt.Sprint("A", row)))
		} else if n > 0 {
			sheet, row = fmt.Sprint("Sheet", n+1), 1
			_, err := book.NewSheet(sheet)
			errs = append(errs, err)
		}
		margins := &excelize.HeaderFooterOptions{OddHeader: "&L&B" + v.header, OddFooter: "&L" + v.footer}
		errs = append(errs, book.SetColWidth(sheet, "A", "D", 16), book.SetColWidth(sheet, "B", "B", 29),
			book.SetHeaderFooter(sheet, margins), book.SetPageLayout(sheet, &excelize.PageLayoutOptions{AdjustTo: new(uint(80))}))
		for _, cells := range v.rows {
			for i, content := range cells {
				cell, style := fmt.Sprintf("%c%d", 'A'+i, row), 0
				switch typed := content.(type) {
				case float64:
					style = amountStyle
				case dayOfOctober:
					content, style = endOfSeptember+int(typed), dateStyle
				}
				errs = append(errs, book.SetCellValue(sheet, cell, content), book.SetCellStyle(sheet, cell, cell, style))
			}
			row++
		}
		for _, line := range v.textBox {
			addTextBox(line, 11)
		}
		if v.isCancelled {
			addTextBox("CANCELLED", 28)
		}
	}
	file, err := book.WriteToBuffer()
	if err = errors.Join(append(errs, err)...); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func wordParagraphs(lines ...string) (xml string) {
	for _, line := range lines {
		xml += "<w:p><w:r><w:t>" + line + "</w:t></w:r></w:p>"
	}
	return xml
}

// wordBody returns the paragraphs, tables and the text box of v.
func (v generatedInvoice) wordBody() (xml string) {
	const table = `<w:tbl><w:tblPr><w:tblW w:w="8800" w:type="dxa"/></w:tblPr>`
	for _, cells := range v.rows {
		var texts []string
		for _, content := range cells {
			switch content.(type) {
			case float64:
				content = strings.Replace(fmt.Sprintf("£%.2f", content), "£-", "-£", 1)
			case dayOfOctober:
				content = fmt.Sprint(content, " October 2026")
			}
			texts = append(texts, fmt.Sprint(content))
		}
		if len(cells) < 4 {
			xml += wordParagraphs(strings.Join(texts, " "))
			continue
		}
		xml += table + "<w:tr>"
		for _, text := range texts {
			xml += `<w:tc><w:tcPr><w:tcW w:w="2200" w:type="dxa"/></w:tcPr>` + wordParagraphs(text) + "</w:tc>"
		}
		xml += "</w:tr></w:tbl>"
	}
	if len(v.textBox) > 0 {
		xml += `<w:p><w:r><w:pict><v:rect style="width:250pt;height:60pt"><v:textbox><w:txbxContent>` +
			wordParagraphs(v.textBox...) + "</w:txbxContent></v:textbox></v:rect></w:pict></w:r></w:p>"
	}
	return strings.ReplaceAll(xml, "</w:tbl>"+table, "")
}

// writeWordInvoices returns a Word document with each invoice on a page of its own.
func writeWordInvoices(t *testing.T, invoices []generatedInvoice) []byte {
	t.Helper()
	const (
		schemas = "http://schemas.openxmlformats.org/"
		kinds   = schemas + "officeDocument/2006/relationships"
		names   = ` xmlns:w="` + schemas + `wordprocessingml/2006/main" xmlns:r="` + kinds +
			`" xmlns:v="urn:schemas-microsoft-com:vml">`
		links     = `<Relationships xmlns="` + schemas + `package/2006/relationships">%s</Relationships>`
		link      = `<Relationship Id="%[1]s" Type="` + kinds + `/%[1]s" Target="%[2]s.xml"/>`
		watermark = `<w:p><w:r><w:pict><v:shapetype id="_x0000_t136"/><v:shape type="#_x0000_t136" fillcolor="red" ` +
			`style="position:absolute;margin-top:450pt;width:300pt;height:50pt"><v:textpath on="t" string="CANCELLED"/>` +
			`</v:shape></w:pict></w:r></w:p>`
	)
	var bodies []string
	for _, v := range invoices {
		bodies = append(bodies, v.wordBody())
	}
	header := wordParagraphs(invoices[0].header)
	if invoices[0].isCancelled {
		header += watermark
	}
	var file bytes.Buffer
	z := zip.NewWriter(&file)
	for part := range slices.Chunk([]string{
		"[Content_Types].xml", `<Types xmlns="` + schemas + `package/2006/content-types"><Override PartName="/word/document.xml" ` +
			`ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>`,
		"_rels/.rels", fmt.Sprintf(links, fmt.Sprintf(link, "officeDocument", "word/document")),
		"word/_rels/document.xml.rels",
		fmt.Sprintf(links, fmt.Sprintf(link, "header", "header")+fmt.Sprintf(link, "footer", "footer")),
		"word/header.xml", "<w:hdr" + names + header + "</w:hdr>",
		"word/footer.xml", "<w:ftr" + names + wordParagraphs(invoices[0].footer) + "</w:ftr>",
		"word/document.xml", "<w:document" + names + "<w:body>" +
			strings.Join(bodies, `<w:p><w:r><w:br w:type="page"/></w:r></w:p>`) +
			`<w:p/><w:sectPr><w:headerReference w:type="default" r:id="header"/>` +
			`<w:footerReference w:type="default" r:id="footer"/></w:sectPr></w:body></w:document>`,
	}, 2) {
		w, err := z.Create(part[0])
		if err == nil {
			_, err = w.Write([]byte(part[1]))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}
