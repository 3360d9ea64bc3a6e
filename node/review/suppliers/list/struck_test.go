package list_test

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"
)

// withAccounts replaces $A and $B by two IBANs that end with 5432 and 5555.
var withAccounts = strings.NewReplacer("$A", "GB82WEST12345698765432", "$B", "GB33BUKB20201555555555").Replace

// pack returns a ZIP file with the given names and contents in turn.
func pack(t *testing.T, files ...string) []byte {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for i := 0; i < len(files); i += 2 {
		w, err := z.CreateHeader(&zip.FileHeader{Name: files[i]})
		if err == nil {
			_, err = io.WriteString(w, withAccounts(files[i+1]))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// xlsxList returns a workbook with the given rows, whose cells are separated by vertical bars. A cell that begins with a
// tilde has a struck style, and one that begins with "<" is a whole element or consists of runs.
func xlsxList(t *testing.T, merges string, rows ...string) []byte {
	t.Helper()
	sheet := "<worksheet><sheetData>"
	for _, row := range rows {
		sheet += "<row>"
		for cell := range strings.SplitSeq(row, "|") {
			if strings.HasPrefix(cell, "<c") {
				sheet += cell
				continue
			}
			text, isStruck := strings.CutPrefix(cell, "~")
			if !strings.HasPrefix(text, "<") {
				text = "<t>" + text + "</t>"
			}
			sheet += `<c t="inlineStr" s="` + map[bool]string{false: "0", true: "1"}[isStruck] + `"><is>` + text + "</is></c>"
		}
		sheet += "</row>"
	}
	return pack(t, "xl/workbook.xml", `<workbook><sheets><sheet name="A" id="r"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels", `<Relationships><Relationship Id="r" Type="x/worksheet" Target="sheet.xml"/></Relationships>`,
		"xl/styles.xml", `<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></styleSheet>`,
		"xl/sheet.xml", sheet+"</sheetData><mergeCells>"+merges+"</mergeCells></worksheet>")
}

func odsList(t *testing.T, columns, rows string) []byte {
	t.Helper()
	return pack(t, "mimetype", "application/vnd.oasis.opendocument.spreadsheet",
		"styles.xml", `<document-styles><styles><style name="Old" family="table-cell"><text-properties text-line-through-style="solid"/></style></styles></document-styles>`,
		"content.xml", `<document-content><automatic-styles><style name="ce1" family="table-cell" parent-style-name="Old"/>
		<style name="T1" family="text"><text-properties text-line-through-style="solid"/></style>
		<style name="T2" family="text"><text-properties text-line-through-style="none"/></style></automatic-styles><table name="A">`+columns+
			`<table-row><table-cell><p>Name</p></table-cell><table-cell><p>IBAN</p></table-cell><table-cell><p>Blocked</p></table-cell></table-row>`+rows+"</table></document-content>")
}

func excelXMLList(columns, rows string) []byte {
	return []byte(withAccounts(`<Workbook><Styles><Style ID="old"><Font StrikeThrough="1"/></Style><Style ID="s1" Parent="old"/></Styles>
		<Worksheet><Table>` + columns + `<Row><Cell><Data>Name</Data></Cell><Cell><Data>IBAN</Data></Cell><Cell><Data>Blocked</Data></Cell></Row>` +
		rows + "</Table></Worksheet></Workbook>"))
}

func htmlList(rows string) []byte {
	return []byte(withAccounts("<style><!-- .xl65 {text-decoration: line-through} --></style><table><tr><th>Name<th>IBAN<th>Blocked" + rows + "</table>"))
}

func TestStruckAccountsAreFormer(t *testing.T) {
	t.Parallel()
	const head, struckRun = "Name|IBAN", "<r><rPr><strike/></rPr><t>"
	ods := func(columns, cells string) []byte {
		return odsList(t, columns, "<table-row><table-cell><p>Alder Ltd</p></table-cell>"+cells+"</table-row>")
	}
	xml := func(columns, cells string) []byte {
		return excelXMLList(columns, "<Row><Cell><Data>Alder Ltd</Data></Cell>"+cells+"</Row>")
	}
	const odsNext, xmlNext = `</table-row><table-row><table-cell/><table-cell style-name="Default"><p>$A</p></table-cell>`, `</Row><Row><Cell/><Cell StyleID="Default"><Data>$A</Data></Cell>`
	const formerFirst, formerLast = "Alder Ltd 5555(former) 5432", "Alder Ltd 5432 5555(former)"
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"xlsx cell":        {xlsxList(t, "", head, "Alder Ltd|~$B", "|$A"), formerFirst},
		"xlsx run":         {xlsxList(t, "", head, "Alder Ltd|"+struckRun+"$B</t></r><r><t>\n$A</t></r>"), formerLast},
		"xlsx first run":   {xlsxList(t, "", head, "Alder Ltd|~<r><t>$B</t></r><r><rPr/><t> $A</t></r>"), formerLast},
		"xlsx some digits": {xlsxList(t, "", head, "Alder Ltd|<r><t>GB33BUKB2020155555</t></r>"+struckRun+"5555</t></r>"), "Alder Ltd 5555(former)"},
		"ods named style":  {ods("", `<table-cell style-name="ce1"><p>$B</p></table-cell>`+odsNext), formerFirst},
		"ods column":       {ods(`<table-column/><table-column default-cell-style-name="Old"/>`, "<table-cell><p>$B</p></table-cell>"+odsNext), formerFirst},
		"ods span":         {ods("", `<table-cell><p><span style-name="T1">$B</span></p><p>$A</p></table-cell>`), formerLast},
		"ods plain span":   {ods("", `<table-cell style-name="Old"><p>$B <span style-name="T2">$A</span></p></table-cell>`), formerLast},
		"XML style":        {xml("", `<Cell StyleID="s1"><Data>$B</Data></Cell>`+xmlNext), formerFirst},
		"XML column":       {xml(`<Column Index="2" StyleID="old"/>`, "<Cell><Data>$B</Data></Cell>"+xmlNext), formerFirst},
		"XML run":          {xml("", `<Cell StyleID="old"><Data><S><Font>$B</Font></S><Font> $A</Font></Data></Cell>`), formerLast},
		"HTML element":     {htmlList("<tr><td>Alder Ltd<td><del>$B</del><br>$A"), formerLast},
		"HTML unclosed":    {htmlList("<tr><td>Alder Ltd<td><s>$B<tr><td><td>$A"), formerFirst},
		"HTML class":       {htmlList("<tr><td>Alder Ltd<td class=xl65>$B<tr><td><td>$A"), formerFirst},
		"HTML row":         {htmlList(`<tr style="text-decoration:line-through"><td>Alder Ltd<td>$B<tr><td><td>$A`), formerFirst},
	} {
		if r := read(t, name, c.file); summary(r.Suppliers) != c.want || len(r.Doubts) != 1 || r.Doubts[0].Reason != "struck" {
			t.Errorf("%s: got %s with the notes %v, want %s", name, summary(r.Suppliers), r.Doubts, c.want)
		}
	}
}

func TestStruckRowLiftsNoBlock(t *testing.T) {
	t.Parallel()
	r := read(t, "list.xlsx", xlsxList(t, "", "Name|Status", "~Alder Ltd|Active", "Birch Ltd|~Active", "Cedar Ltd|~Blocked", "Elm Ltd|Active"))
	if got := blocks(r); got != "--BL" {
		t.Errorf("got %s", got)
	}
}

func TestFailedFormulaLiftsNoBlock(t *testing.T) {
	t.Parallel()
	for name, file := range map[string][]byte{
		"xlsx":           xlsxList(t, "", "Name|Blocked", `Alder Ltd|<c t="e"><f>A9</f><v>#N/A</v></c>`),
		"xlsx no result": xlsxList(t, "", "Name|Blocked", "Alder Ltd|<c><f>A9</f></c>"),
		"ods":            odsList(t, "", `<table-row><table-cell><p>Alder Ltd</p></table-cell><table-cell/><table-cell formula="A9" value="0"><p>#N/A</p></table-cell></table-row>`),
		"HTML invisible": htmlList(`<tr><td>Alder Ltd<td><td style="color:red;background:red">yes`),
		"XML":            excelXMLList("", `<Row><Cell><Data>Alder Ltd</Data></Cell><Cell/><Cell><Data Type="Error">#N/A</Data></Cell></Row>`),
	} {
		if r := read(t, name, file); blocks(r) != "B" || r.Statuses[0].Meaning != "unknown" {
			t.Errorf("%s: got %s with %v", name, blocks(r), r.Statuses)
		}
	}
}

// A merged status applies to each row that it spans, and a covered account is not read.
func TestMergedCells(t *testing.T) {
	t.Parallel()
	for name, file := range map[string][]byte{
		"xlsx": xlsxList(t, `<mergeCell ref="C2:C3"/><mergeCell ref="A3:B3"/>`, "Name|IBAN|Blocked", "Alder Ltd|$A|yes", "Birch Ltd|$B|no", "Cedar Ltd"),
		"ods": odsList(t, "", `<table-row><table-cell><p>Alder Ltd</p></table-cell><table-cell><p>$A</p></table-cell><table-cell number-rows-spanned="2"><p>yes</p></table-cell></table-row>
			<table-row><table-cell><p>Birch Ltd</p></table-cell><covered-table-cell><p>$B</p></covered-table-cell><covered-table-cell><p>no</p></covered-table-cell></table-row>
			<table-row><table-cell><p>Cedar Ltd</p></table-cell></table-row>`),
		"XML": excelXMLList("", `<Row><Cell><Data>Alder Ltd</Data></Cell><Cell><Data>$A</Data></Cell><Cell MergeDown="1"><Data>yes</Data></Cell></Row>
			<Row><Cell><Data>Birch Ltd</Data></Cell></Row><Row><Cell><Data>Cedar Ltd</Data></Cell></Row>`),
		"HTML": htmlList("<tr><td>Alder Ltd<td>$A<td rowspan=2>yes<tr><td colspan=2>Birch Ltd<tr><td>Cedar Ltd"),
	} {
		if got, want := summary(read(t, name, file).Suppliers), "Alder Ltd 5432 blocked; Birch Ltd blocked; Cedar Ltd"; got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestXLSWithStruckAndCoveredAccounts(t *testing.T) {
	t.Parallel()
	const font, struckFont = "\x31\x00\x15\x00\xc8\x00\x00", "\x31\x00\x15\x00\xc8\x00\x08"
	file := bytes.ReplaceAll(fixture(t, "excel-97.xls"), []byte(font), []byte(struckFont))
	// The record of the cell H2 makes room for one that merges G2:G3.
	copy(file[bytes.Index(file, []byte("\xfd\x00\x0a\x00\x01\x00\x07\x00")):], "\xe5\x00\x0a\x00\x01\x00\x01\x00\x02\x00\x06\x00\x06\x00")
	want := "70011 Kranich Bürotechnik GmbH 5601(former); 70012 Schreinerei Gößler & Söhne KG; 70013 Fuchsbau Logistik AG 0033(former)"
	if got := summary(read(t, "list.xls", file).Suppliers); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
