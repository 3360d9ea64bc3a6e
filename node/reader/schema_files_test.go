package reader_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// files returns the table in each file format, by extension.
func (x irregularTable) files(t *testing.T) map[string][]byte {
	t.Helper()
	var csv, html, word, sheet strings.Builder
	width := len(x.rows[0])
	for i, row := range x.rows {
		span := width / len(row)
		fmt.Fprintf(&csv, "\"%s\"%s\n", strings.Join(row, `","`), strings.Repeat(",", span-1))
		html.WriteString("<tr>")
		word.WriteString("<w:tr>")
		fmt.Fprintf(&sheet, `<row r="%d">`, i+1)
		for c, text := range row {
			fmt.Fprintf(&html, `<td colspan="%d">%s</td>`, span, text)
			fmt.Fprintf(&word, `<w:tc><w:tcPr><w:gridSpan w:val="%d"/></w:tcPr>`, span)
			fmt.Fprintf(&word, `<w:p><w:r><w:t>%s</w:t></w:r></w:p></w:tc>`, text)
			if _, err := strconv.Atoi(text); err == nil {
				fmt.Fprintf(&sheet, `<c r="%c%d"><v>%s</v></c>`, 'A'+c, i+1, text)
			} else if text != "" {
				fmt.Fprintf(&sheet, `<c r="%c%d" t="inlineStr"><is><t>%s</t></is></c>`, 'A'+c, i+1, text)
			}
		}
		html.WriteString("</tr>")
		word.WriteString("</w:tr>")
		sheet.WriteString("</row>")
	}
	const (
		formats   = "http://schemas.openxmlformats.org/"
		relations = formats + "officeDocument/2006/relationships"
		sheets    = ` xmlns="` + formats + `spreadsheetml/2006/main" xmlns:r="` + relations + `"`
	)
	link := func(kind, target string) string {
		return `<Relationships xmlns="` + formats + `package/2006/relationships"><Relationship Id="r1" Type="` +
			relations + "/" + kind + `" Target="` + target + `"/></Relationships>`
	}
	return map[string][]byte{
		"csv":  []byte(csv.String()),
		"html": []byte("<!DOCTYPE html><html><body><h1>Stock list</h1><table>" + html.String() + "</table></body></html>"),
		"pdf":  x.ruledPDF(),
		"docx": zipOfficeParts(t, "_rels/.rels", link("officeDocument", "word/document.xml"),
			"word/document.xml", `<w:document xmlns:w="`+formats+`wordprocessingml/2006/main"><w:body><w:tbl>`+
				word.String()+`</w:tbl></w:body></w:document>`),
		"xlsx": zipOfficeParts(t, "_rels/.rels", link("officeDocument", "xl/workbook.xml"),
			"xl/workbook.xml", `<workbook`+sheets+`><sheets><sheet name="List" sheetId="1" r:id="r1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/sheet1.xml"),
			"xl/worksheets/sheet1.xml", `<worksheet`+sheets+`><sheetData>`+sheet.String()+`</sheetData></worksheet>`),
	}
}

// zipOfficeParts returns an Office file. Names and contents alternate in parts.
func zipOfficeParts(t *testing.T, parts ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for part := range slices.Chunk(append([]string{"[Content_Types].xml", "<Types/>"}, parts...), 2) {
		w, err := archive.Create(part[0])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(part[1])); err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// ruledPDF returns the table as a PDF with a frame around each cell.
func (x irregularTable) ruledPDF() []byte {
	const rowsPerPage, rowHeight = 48, 15
	objects, kids := []string{"<</Type/Catalog/Pages 2 0 R>>", ""}, []string{}
	for rows := range slices.Chunk(x.rows[1:], rowsPerPage) {
		if len(kids) == 0 || x.repeatsHeader {
			rows = slices.Concat(x.rows[:1], rows)
		}
		var content strings.Builder
		fmt.Fprintf(&content, "0.5 w BT /R 9 Tf 280 25 Td (Page %d) Tj ET\n", len(kids)+1)
		for i, row := range rows {
			edges, y := append([]int{50, 160, 320, 395, 470}[:len(row)], 545), 785-i*rowHeight
			for c, text := range row {
				fmt.Fprintf(&content, "%d %d %d %d re S\n", edges[c], y, edges[c+1]-edges[c], rowHeight)
				fmt.Fprintf(&content, "BT /R 9 Tf %d %d Td (%s) Tj ET\n", edges[c]+4, y+4, text)
			}
		}
		objects = append(objects, fmt.Sprintf("<</Length %d>>\nstream\n%s\nendstream", content.Len(), &content))
		objects = append(objects, fmt.Sprintf("<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents %d 0 R"+
			"/Resources<</Font<</R<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>", len(objects)))
		kids = append(kids, fmt.Sprintf("%d 0 R", len(objects)))
	}
	objects[1] = fmt.Sprintf("<</Type/Pages/Count %d/Kids[%s]>>", len(kids), strings.Join(kids, " "))
	var b, offsets bytes.Buffer
	b.WriteString("%PDF-1.7\n")
	for i, object := range objects {
		fmt.Fprintf(&offsets, "%010d 00000 n \n", b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n%strailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n",
		len(objects)+1, &offsets, len(objects)+1, b.Len())
	return b.Bytes()
}
