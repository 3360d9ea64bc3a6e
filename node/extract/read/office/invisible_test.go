package office_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// summarise returns the words of a file, each with its number if it has one, and what was left out.
func summarise(t *testing.T, files map[string]string) string {
	t.Helper()
	z := pack(t, files)
	document, err := office.Office(z, office.Recognise(z))
	if err != nil {
		t.Fatal(err)
	}
	var parts []string
	_, words := page(t, document.Blocks)
	for _, w := range words {
		parts = append(parts, strings.TrimSuffix(w.Text+"="+w.Number, "="))
	}
	if document.HiddenWords > 0 {
		parts = append(parts, fmt.Sprint("hidden:", document.HiddenWords))
	}
	for _, cell := range document.Uncalculated {
		parts = append(parts, "uncalculated:"+cell)
	}
	return strings.Join(parts, " ")
}

func TestWord_InvisibleRuns(t *testing.T) {
	t.Parallel()
	const white, navy, shape = `<color val="FFFFFF"/>`, `<shd val="clear" fill="000080"/>`, "<r><drawing><anchor/></drawing></r>"
	run := func(properties, text string) string { return "<r><rPr>" + properties + "</rPr><t>" + text + "</t></r>" }
	cell := func(table, own, runs string) string {
		return "<tbl><tblPr>" + table + "</tblPr><tr><tc><tcPr>" + own + "</tcPr><p>" + runs + "</p></tc></tr></tbl>"
	}
	for _, c := range [][2]string{
		{cell("", "", run(white, "9")+run("", "216.00")), "216.00 hidden:1"},
		{cell("", "", run("", "Due")+run(white, "__")+run("", "216.00")), "Due 216.00 hidden:1"},
		{cell("", "", run("", "21")+run(`<sz val="2"/>`, "9")+run("", "6\u200b.00")), "216.00 hidden:1"},
		{cell("", navy, run(`<color val="000080"/>`, "9")+run(white, "216.00")), "216.00 hidden:1"},
		{cell("", "", shape+run(white, "9")+run("", "216.00")), "216.00 hidden:1"},
		{cell("", "", shape+run(white, "216.00")), "216.00"},
		{cell("", "", "<pPr>"+navy+"</pPr>"+run(white, "216.00")), "216.00"},
		{cell("", "", run(white+`<highlight val="black"/>`, "216.00")), "216.00"},
		{cell(`<tblStyle val="Banded"/>`, "", run(white, "216.00")), "216.00"},
	} {
		same(t, []string{summarise(t, map[string]string{
			"word/document.xml": "<document><body>" + c[0] + "</body></document>",
			"word/styles.xml":   `<styles><style styleId="Banded"><tblStylePr><tcPr>` + navy + "</tcPr></tblStylePr></style></styles>",
		})}, c[1])
	}
}

func TestExcel_NumbersFormulasAndInvisibleCells(t *testing.T) {
	t.Parallel()
	const styles = `<styleSheet><fonts><font/><font><color theme="0"/></font></fonts>
		<fills><fill/><fill><patternFill patternType="solid"><fgColor rgb="FF000080"/></patternFill></fill></fills>
		<cellXfs><xf numFmtId="4"/><xf fontId="1"/><xf fontId="1" fillId="1"/><xf numFmtId="46"/><xf numFmtId="57"/>
		<xf numFmtId="9"/></cellXfs></styleSheet>`
	const recalculate = `<calcPr fullCalcOnLoad="1"/>`
	for _, c := range []struct{ book, cells, sheet, want string }{
		{"", `<c><v>-1584.004</v></c><c s="5"><v>0.19</v></c>`, "", "-1584.00=-1584.00 19%=19"},
		{"", `<c s="1"><v>9</v></c><c s="2"><v>216</v></c>`, "", "216=216 hidden:1"},
		{"", `<c s="1"><v>9</v></c>`, "<conditionalFormatting/>", "9=9"},
		{"", `<c t="inlineStr"><is><r><rPr><color indexed="9"/></rPr><t>9</t></r><r><t>216</t></r></is></c>`, "", "216 hidden:1"},
		{`<workbookPr date1904="1"/>`, `<c s="3"><v>10.5</v></c><c s="4"><v>44653</v></c>`, "", "252:00:00 2026-04-03"},
		{"", `<c><f>1</f><v/></c><c t="str"><f>1</f></c><c t="str"><f>""</f><v/></c>`, "", "uncalculated:A1 uncalculated:B1"},
		{recalculate, `<c><f>1</f><v>0</v></c>`, "", "uncalculated:A1"},
		{recalculate, `<c><f>0</f><v>0</v></c><c><f>1</f><v>1</v></c>`, "", "0.00=0.00 1.00=1.00"},
	} {
		same(t, []string{summarise(t, map[string]string{
			"xl/workbook.xml":            "<workbook>" + c.book + `<sheets><sheet name="A" id="rId1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels": links(loose, "worksheet", "sheet.xml"), "xl/styles.xml": styles,
			"xl/sheet.xml": "<worksheet><sheetData><row>" + c.cells + "</row></sheetData>" + c.sheet + "</worksheet>",
		})}, c.want)
	}
}

func TestOpenDocument_NumbersFormulasAndInvisibleCells(t *testing.T) {
	t.Parallel()
	const head = `<document-content><automatic-styles>
		<style family="table-cell" name="white"><text-properties color="#ffffff"/></style>
		<style family="table-cell" name="dark" parent-style-name="white"><table-cell-properties background-color="#000080"/></style>
		</automatic-styles><body><spreadsheet><table><table-row><table-cell value-type="float" `
	for cell, want := range map[string]string{
		`value="1584"><p>1 584,00 €</p>`:        "1584.00=1584.00 €",
		`value="1584"><p>1.584</p>`:             "1584=1584",
		`value="1.584"><p>1,584</p>`:            "1.584=1.584",
		`value="2026042"><p>2026.042</p>`:       "2026.042",
		`value="-3"><p>3.00</p>`:                "-3.00=-3.00",
		`value="-3"><p>(3.00)</p>`:              "(3.00)=-3.00",
		`value="12.5">`:                         "12.5=12.5",
		`value="0" formula="of:=1">`:            "uncalculated:A1",
		`value="9" style-name="white"><p>9</p>`: "hidden:1",
		`value="9" style-name="dark"><p>9</p>`:  "9=9",
	} {
		same(t, []string{summarise(t, map[string]string{
			"mimetype":    "application/vnd.oasis.opendocument.spreadsheet",
			"content.xml": head + cell + "</table-cell></table-row></table></spreadsheet></body></document-content>",
		})}, want)
	}
}

func TestOpenDocument_SheetHeaderHasNoPlaceholders(t *testing.T) {
	t.Parallel()
	same(t, []string{summarise(t, map[string]string{
		"mimetype": "application/vnd.oasis.opendocument.spreadsheet",
		"styles.xml": `<document-styles><master-styles><master-page><header><p>Alder <date>00/00/0000</date>
			<page-count>99</page-count></p></header></master-page></master-styles></document-styles>`,
		"content.xml": `<document-content><body><spreadsheet><table><table-row><table-cell><p>Nut</p>
			</table-cell></table-row></table></spreadsheet></body></document-content>`,
	})}, "Alder Nut")
}
