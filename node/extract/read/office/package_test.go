package office_test

import (
	"fmt"
	"html"
	"runtime"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

const (
	loose  = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
	strict = "http://purl.oclc.org/ooxml/officeDocument/relationships/"
)

// links writes the relations of a part: kind and target in turns.
func links(space string, pairs ...string) string {
	out := `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	for i := 0; i < len(pairs); i += 2 {
		out += fmt.Sprintf(`<Relationship Id="rId%d" Type="%s%s" Target="%s"/>`, i/2+1, space, pairs[i], pairs[i+1])
	}
	return out + `</Relationships>`
}

func letter(text string) string {
	return word + `<w:p><w:r><w:t>` + text + `</w:t></w:r></w:p></w:body></w:document>`
}

func head(text string) string {
	return `<w:hdr xmlns:w="w"><w:p><w:r><w:t>` + text + `</w:t></w:r></w:p></w:hdr>`
}

// Each program calls the parts as it likes. These are the names that they are known to use.
func TestWord_PartsOfAnyName(t *testing.T) {
	t.Parallel()
	for name, files := range map[string]map[string]string{
		"Word in the browser": {
			"_rels/.rels": links(loose, "officeDocument", "/word/document2.xml"), "word/document2.xml": letter("Invoice"),
			"word/_rels/document2.xml.rels": links(loose, "styles", "/word/styles2.xml", "header", "/word/header11.xml"), "word/header11.xml": head("Nordlicht"),
		},
		"SharePoint": {
			"_rels/.rels": links(loose, "officeDocument", "word/document22.xml"), "word/document22.xml": letter("Invoice"),
			"word/_rels/document22.xml.rels": links(loose, "header", "header2.xml"), "word/header2.xml": head("Nordlicht"), "word/header9.xml": head("left over"),
		},
		"Word, strict": {
			"_rels/.rels": links(strict, "officeDocument", "word/document.xml"), "word/document.xml": letter("Invoice"),
			"word/_rels/document.xml.rels": links(strict, "header", "header1.xml"), "word/header1.xml": head("Nordlicht"),
		},
		"LibreOffice": {
			"_rels/.rels":       links(loose, "metadata/core-properties", "docProps/core.xml", "officeDocument", "word/document.xml"),
			"word/document.xml": letter("Invoice"), "word/_rels/document.xml.rels": links(loose, "header", "header1.xml"), "word/header1.xml": head("Nordlicht"),
		},
		"a program that writes backslashes": {
			`_rels\.rels`: links(loose, "officeDocument", `word\document.xml`), `word\document.xml`: letter("Invoice"),
			`word\_rels\document.xml.rels`: links(loose, "header", "header1.xml"), `word\header1.xml`: head("Nordlicht"),
		},
		"one without relations": {"word/document.xml": letter("Invoice"), "word/header1.xml": head("Nordlicht")},
		"one with names of its own": {
			"_rels/.rels": links(loose, "officeDocument", "content/my%20letter.xml"), "content/my letter.xml": letter("Invoice"),
			"content/_rels/my letter.xml.rels": links(loose, "header", "../top.xml"), "top.xml": head("Nordlicht"),
		},
	} {
		files["[Content_Types].xml"] = "<Types/>"
		if kind := office.Recognise(pack(t, files)); kind != office.Docx {
			t.Errorf("%s: recognised as %q", name, kind)
			continue
		}
		lines, _ := read(t, files)
		t.Log(name)
		same(t, lines, "Nordlicht", "Invoice")
	}
}

func TestWord_ReadsWhatIsShown(t *testing.T) {
	t.Parallel()
	lines, _ := read(t, map[string]string{
		"[Content_Types].xml": "<Types/>",
		"word/document.xml": word + `<w:moveFrom w:id="1"><w:p><w:r><w:t>Total 9,00</w:t></w:r></w:p></w:moveFrom>
			<w:p><w:moveFrom w:id="2"><w:r><w:t>Due 1 May </w:t></w:r></w:moveFrom><w:r><w:t>Invoice</w:t></w:r><w:r><w:rPr><w:vanish/></w:rPr><w:t> draft</w:t></w:r>` +
			`<w:r><w:rPr><w:vanish w:val="0"/></w:rPr><w:t xml:space="preserve"> 47</w:t></w:r></w:p>
			<w:moveTo w:id="1"><w:p><w:r><w:t>Total 9,00</w:t></w:r></w:p></w:moveTo><w:p><w:moveTo w:id="2"><w:r><w:t>Due 1 May</w:t></w:r></w:moveTo></w:p></w:body></w:document>`,
	})
	same(t, lines, "Invoice 47", "Total 9,00", "Due 1 May")
}

func TestExcel_PartsOfAnyNameAndTextsAsShown(t *testing.T) {
	t.Parallel()
	lines, _ := read(t, map[string]string{
		"[Content_Types].xml": "<Types/>", "_rels/.rels": links(loose, "officeDocument", "/xl/workbook2.xml"),
		"xl/workbook2.xml":            `<workbook xmlns:r="r"><sheets><sheet name="Invoice" r:id="rId1"/></sheets></workbook>`,
		"xl/_rels/workbook2.xml.rels": links(loose, "worksheet", "worksheets/sheet.xml", "sharedStrings", "/xl/sharedStrings2.xml", "styles", "styles3.xml"),
		"xl/sharedStrings2.xml":       `<sst><si><t>Bei Spiel GmbH_x000D_</t></si><si><t>file_x005F_x000D_</t></si></sst>`,
		"xl/styles3.xml":              `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="43"/><xf numFmtId="1"/><xf numFmtId="38"/></cellXfs></styleSheet>`,
		"xl/worksheets/sheet.xml": `<worksheet><cols><col min="4" max="4" width="9" hidden="true"/></cols><sheetData>
			<row r="1"><c r="A1" t="s"><v>0</v></c></row><row r="2"><c r="A2" t="s"><v>1</v></c></row><row r="3" hidden="true"><c r="A3"><v>7</v></c></row>
			<row r="4"><c r="A4" s="1"><v>33.3333</v></c><c r="B4" s="2"><v>2.6</v></c><c r="C4" s="3"><v>-12.4</v></c><c r="D4"><v>99</v></c></row>
			<row r="5"><c r="A5" t="d"><v>2026-11-23T00:00:00</v></c></row></sheetData></worksheet>`,
	})
	same(t, lines, "Bei Spiel GmbH", "file_x000D_", "33.33 3 -12", "2026-11-23")
}

func TestCellsThatSpanTooMuchTakeLittleMemory(t *testing.T) {
	row := slices.Repeat(office.Row{{Span: 16_000}}, 1000)
	row = append(row, office.Cell{Blocks: []office.Block{{Text: "Total"}}})
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	lines, _ := page(t, []office.Block{{Rows: []office.Row{row}}})
	runtime.ReadMemStats(&after)
	same(t, lines, "Total")
	if used := after.TotalAlloc - before.TotalAlloc; used > 32<<20 {
		t.Errorf("a row of %d cells took %d MB", len(row), used>>20)
	}
}

func TestExcel_NumberFormats(t *testing.T) {
	t.Parallel()
	const accounting = `_("$"* #,##0.00_);_("$"* \(#,##0.00\);_("$"* "-"??_);_(@_)`
	for _, c := range [][3]string{
		{`"£"#,##0.00`, "1422.625", "£1422.63"}, {"0.00", "1.005", "1.01"}, {"0.0%", "0.14449999999999999", "14.5%"},
		{`"INV-"00000`, "1042", "INV-01042"}, {"000000", "1042", "001042"}, {`0000\-000`, "2026042", "2026-042"},
		{accounting, "-12.5", "-$12.50"}, {accounting, "0", "$0.00"}, {"0.00;[Red]0.00", "-3", "-3.00"}, {`0.00;0.00" CR"`, "-3", "3.00 CR"},
		{`[>=100000]##\,##\,##0.00;#,##0.00`, "123456", "123456.00"}, {`General" kg"`, "2.5", "2.5 kg"}, {`#,##0,"k"`, "12500", "13k"},
		{"General", "123456789012", "123456789012"}, {"General", "0.30000000000000004", "0.3"}, {"# ?/?", "1.5", "1 1/2"},
		{"m/d/yy", "46115", "2026-04-03"}, {`"Due "d mmmm`, "46115", "Due 2026-04-03"}, {"mmm yyyy", "46115", "Apr 2026"}, {"[h]:mm", "1.5", "36:00"},
		{`"£"# ##0.00`, "1584", "£1584.00"}, {`"£"# ##0.00`, "264", "£264.00"}, {`#\'##0.00`, "1234567.5", "1234567.50"},
		{`#" "###" "##0.00\ [$€-40C]`, "-84", "-84.00 €"}, {"#\u00a0##0", "1584", "1584"}, {`#\.##0`, "1584", "1584"},
		{`Fr. #'##0.00`, "1584", "Fr. 1584.00"}, {"#,##0.00 USD", "1584", "1584.00 USD"}, {`0.00\ \k\r.`, "5", "5.00 kr."},
		{`00\-00\-00`, "40507", "04-05-07"}, {`00\.000`, "26042", "26.042"}, {`0"."00`, "1584", "15.84"},
		{"0.0#", "2", "2.0"}, {"0.##", "2", "2"}, {"$.00", "12.5", "$12.50"}, {`0.0,,"m"`, "1250000", "1.3m"},
	} {
		lines, _ := read(t, excelParts("<row><c><v>"+c[1]+"</v></c></row>", "", html.EscapeString(c[0])))
		if len(lines) != 1 || lines[0] != c[2] {
			t.Errorf("%s as %s: got %q, want %q", c[1], c[0], lines, c[2])
		}
	}
}

func TestWord_DeletedRowsAndFormFields(t *testing.T) {
	t.Parallel()
	const row = `<tr>%s<tc><p><r><t>%s</t></r></p></tc></tr>`
	lines, _ := read(t, wordParts("<tbl>"+fmt.Sprintf(row+row, "<trPr><del/></trPr>", "600.00", "", "480.00")+`</tbl>
		<p><r><fldChar><ffData><ddList><result val="1"/><listEntry val="one"/><listEntry val="two"/></ddList></ffData></fldChar></r>
		<r><fldChar><ffData><checkBox><default val="0"/><checked/></checkBox></ffData></fldChar></r></p>`, "", ""))
	same(t, lines, "480.00", "two ☒")
}

func TestLongWordDoesNotReachIntoTheNextCell(t *testing.T) {
	t.Parallel()
	cell := func(text string) office.Cell { return office.Cell{Blocks: []office.Block{{Text: text}}} }
	_, words := page(t, []office.Block{{Widths: []float64{1, 20}, Rows: []office.Row{{cell("4711000815"), cell("150")}}}})
	if words[0].X+words[0].Width >= words[1].X {
		t.Errorf("the words overlap: %+v", words)
	}
}
