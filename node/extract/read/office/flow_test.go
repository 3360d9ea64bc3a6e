package office_test

import (
	"archive/zip"
	"bytes"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

func pack(t *testing.T, files map[string]string) *zip.Reader {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for name, body := range files {
		f, err := w.Create(name)
		if err == nil {
			_, err = f.Write([]byte(body))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	r, err := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// read gives the words of a document's only page, a line each row.
func read(t *testing.T, files map[string]string) (lines []string, words []office.Word) {
	t.Helper()
	z := pack(t, files)
	document, err := office.Office(z, office.Recognise(z))
	if err != nil {
		t.Fatal(err)
	}
	return page(t, document.Blocks)
}

func page(t *testing.T, blocks []office.Block) (lines []string, words []office.Word) {
	t.Helper()
	pages, err := office.Pages(blocks)
	if err != nil || len(pages) != 1 {
		t.Fatalf("%d pages, %v", len(pages), err)
	}
	at := -1.0
	for _, w := range pages[0].Words {
		if w.Y != at {
			lines = append(lines, w.Text)
			at = w.Y
			continue
		}
		lines[len(lines)-1] += " " + w.Text
	}
	return lines, pages[0].Words
}

func same(t *testing.T, got []string, want ...string) {
	t.Helper()
	if strings.Join(got, "|") != strings.Join(want, "|") {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func find(t *testing.T, words []office.Word, text string) office.Word {
	t.Helper()
	for _, w := range words {
		if w.Text == text {
			return w
		}
	}
	t.Fatalf("no word %q", text)
	return office.Word{}
}

const word = `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:mc="x"><w:body>`

func TestWord(t *testing.T) {
	lines, words := read(t, map[string]string{
		"[Content_Types].xml": "<Types/>",
		"word/header1.xml":    `<w:hdr xmlns:w="w"><w:p><w:r><w:t>Nordlicht GmbH</w:t></w:r></w:p></w:hdr>`,
		"word/header2.xml":    `<w:hdr xmlns:w="w"><w:p><w:r><w:t>Nordlicht GmbH</w:t></w:r></w:p></w:hdr>`,
		"word/footer1.xml":    `<w:ftr xmlns:w="w"><w:p><w:r><w:t>IBAN DE89</w:t></w:r></w:p></w:ftr>`,
		"word/document.xml": word + `<w:p><w:pPr><w:tabs><w:tab w:val="right" w:pos="9000"/></w:tabs></w:pPr><w:r><w:t>Invoice</w:t></w:r><w:r><w:t xml:space="preserve"> no. 47</w:t></w:r><w:r><w:t>11</w:t><w:tab/><w:t>12 March 2024</w:t></w:r><w:del><w:r><w:delText>old</w:delText></w:r></w:del></w:p>
			<w:tbl><w:tblGrid><w:gridCol w:w="6000"/><w:gridCol w:w="3000"/></w:tblGrid>
			<w:tr><w:tc><w:p><w:r><w:t>Planing bench</w:t></w:r></w:p></w:tc><w:tc><w:p><w:pPr><w:jc w:val="right"/></w:pPr><w:r><w:t>310,00</w:t></w:r></w:p></w:tc></w:tr>
			<w:tr><w:tc><w:p><w:r><w:t>Total</w:t></w:r></w:p></w:tc><w:tc><w:p><w:pPr><w:jc w:val="right"/></w:pPr><w:r><w:t>1.310,00</w:t></w:r></w:p></w:tc></w:tr></w:tbl>
			<w:p><w:r><mc:AlternateContent><mc:Choice><w:txbxContent><w:p><w:r><w:t>In a box</w:t></w:r></w:p></w:txbxContent></mc:Choice><mc:Fallback><w:txbxContent><w:p><w:r><w:t>In a box</w:t></w:r></w:p></w:txbxContent></mc:Fallback></mc:AlternateContent></w:r></w:p></w:body></w:document>`,
	})
	same(t, lines, "Nordlicht GmbH", "Invoice no. 4711 12 March 2024", "Planing bench 310,00", "Total 1.310,00", "In a box", "IBAN DE89")
	small, large := find(t, words, "310,00"), find(t, words, "1.310,00")
	if d := small.X + small.Width - large.X - large.Width; d > 0.1 || d < -0.1 {
		t.Errorf("amounts do not stand below each other: %+v, %+v", small, large)
	}
	if y := find(t, words, "2024"); y.X+y.Width < 45+440 || y.X+y.Width > 45+451 {
		t.Errorf("the date does not end at its stop: %+v", y)
	}
}

func TestExcel(t *testing.T) {
	lines, _ := read(t, map[string]string{
		"[Content_Types].xml":        "<Types/>",
		"xl/workbook.xml":            `<workbook xmlns:r="r"><sheets><sheet name="Notes" r:id="rId2" state="hidden"/><sheet name="Invoice" r:id="rId1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="rId1" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Target="/xl/worksheets/sheet2.xml"/></Relationships>`,
		"xl/sharedStrings.xml":       `<sst><si><t>Invoice date</t></si><si><r><t>To</t></r><r><t>tal</t></r></si></sst>`,
		"xl/styles.xml":              `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="#,##0.00\ [$€-407];[Red]-#,##0.00\ [$€-407]"/><numFmt numFmtId="165" formatCode="dd/mm/yyyy"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/><xf numFmtId="9"/></cellXfs></styleSheet>`,
		"xl/worksheets/sheet2.xml":   `<worksheet><sheetData><row><c r="A1" t="inlineStr"><is><t>secret</t></is></c></row></sheetData></worksheet>`,
		"xl/worksheets/sheet1.xml": `<worksheet><cols><col min="1" max="1" width="30"/></cols><sheetData>
			<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="inlineStr"/><c r="C1" s="2"><v>45365</v></c></row>
			<row r="2"><c r="A2" t="inlineStr"><is><t>VAT</t></is></c><c r="B2" s="3"><v>0.19</v></c><c r="C2" s="1"><v>76.000000001</v></c></row>
			<row r="3"><c r="A3" t="s"><v>1</v></c><c r="C3" s="1"><f>SUM(C1:C2)</f><v>1476</v></c></row>
			<row r="4"><c r="A4" s="2"><v>2958465</v></c></row></sheetData></worksheet>`,
	})
	same(t, lines, "Invoice date 2024-03-14", "VAT 19% 76.00 €", "Total 1476.00 €", "9999-12-31")
}

func TestOpenDocument(t *testing.T) {
	ns := `xmlns:office="o" xmlns:text="t" xmlns:table="b" xmlns:style="s" xmlns:draw="d"`
	lines, _ := read(t, map[string]string{
		"mimetype":   "application/vnd.oasis.opendocument.text",
		"styles.xml": `<office:document-styles ` + ns + `><office:master-styles><style:master-page><style:header><text:p>Nordlicht GmbH</text:p></style:header></style:master-page></office:master-styles></office:document-styles>`,
		"content.xml": `<office:document-content ` + ns + `><office:body><office:text><text:p>Invoice<text:s text:c="2"/>no.<text:tab/>4711</text:p>
			<table:table><table:table-row><table:table-cell><text:p>Total</text:p></table:table-cell><table:table-cell table:number-columns-repeated="2"/><table:table-cell office:value-type="currency"><text:p>476,00 €</text:p></table:table-cell><table:table-cell table:number-columns-repeated="1000"/></table:table-row></table:table></office:text></office:body></office:document-content>`,
	})
	same(t, lines, "Nordlicht GmbH", "Invoice no. 4711", "Total 476,00 €")
}

func TestLetters(t *testing.T) {
	body, err := office.HTML(`<html><head><title>x</title></head><body><div style="display: none">Preview</div>
		<table><tr><td><table><tr><td><p>Your invoice<br>4711</p></td></tr><tr><td>Subtotal</td><td align="right">400.00&nbsp;EUR</td></tr>
		<tr><td>Total</td><td align=right><b>476</b>.00 EUR</td></tr></table></td></tr></table></body></html>`)
	if err != nil {
		t.Fatal(err)
	}
	lines, _ := page(t, body.Blocks)
	same(t, lines, "Your invoice", "4711", "Subtotal 400.00 EUR", "Total 476.00 EUR")
	lines, words := page(t, office.Plain("Net        400,00\r\nTotal\t   476,00"))
	same(t, lines, "Net 400,00", "Total 476,00")
	if a, b := find(t, words, "400,00"), find(t, words, "476,00"); a.X != b.X {
		t.Errorf("columns made of blanks are lost: %v, %v", a.X, b.X)
	}
}

func TestLongTextsHavePages(t *testing.T) {
	var blocks []office.Block
	for range 200 {
		blocks = append(blocks, office.Block{Text: "one line of many"})
	}
	pages, err := office.Pages(blocks)
	if err != nil || len(pages) < 3 || len(pages) > 5 {
		t.Fatalf("%d pages, %v", len(pages), err)
	}
	n := 0
	for _, p := range pages {
		for _, w := range p.Words {
			if w.Y < 40 || w.Y > 800 {
				t.Fatalf("a word stands off the text: %+v", w)
			}
			n++
		}
	}
	if n != 800 {
		t.Errorf("%d words of 800", n)
	}
	img, err := pages[0].Paint(100)
	if err != nil {
		t.Fatal(err)
	}
	w := pages[0].Words[0]
	dark := false
	for x := int(w.X * 100 / 72); x < int((w.X+w.Width)*100/72); x++ {
		dark = dark || img.GrayAt(x, int((w.Y-3)*100/72)).Y < 100
	}
	if !dark {
		t.Error("the picture does not show the first word where it stands")
	}
}

func TestHostileDocumentsAreRefused(t *testing.T) {
	for name, body := range map[string]string{
		"many elements": word + strings.Repeat("<w:p/>", 1_100_000) + "</w:body></w:document>",
		"deep":          word + strings.Repeat("<w:p>", 2000),
		"cut off":       word + "<w:p><w:r><w:t>Invo",
	} {
		z := pack(t, map[string]string{"[Content_Types].xml": "<Types/>", "word/document.xml": body})
		if _, err := office.Office(z, office.Recognise(z)); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}
