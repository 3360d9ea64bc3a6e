package office_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// describeWorkbook returns the words and pictures of each page, followed by the watermarks and omitted parts.
func describeWorkbook(document office.Document, err error) string {
	if err != nil {
		return err.Error()
	}
	pages, err := office.Pages(document.Blocks)
	if err != nil {
		return err.Error()
	}
	var parts []string
	for _, p := range pages {
		if blocks := p.Structure(72); len(blocks) > 0 && blocks[0].Continued {
			parts = append(parts, "(continued)")
		}
		for _, w := range p.Words {
			parts = append(parts, w.Text)
		}
		for _, picture := range p.Pictures {
			parts = append(parts, fmt.Sprint("picture", picture.Pixels))
		}
		parts = append(parts, "|")
	}
	return strings.Join(append(append(parts, document.Watermarks...), document.Omissions()...), " ")
}

// XlsxWriter wrote parts.xlsx, and LibreOffice saved it as parts.xls.
func TestExcel_PartsOfSavedWorkbooks(t *testing.T) {
	t.Parallel()
	const want = "Ash & Oak Above Dose 50 µg Count 10¹² Length 4 1/2 Between End | Overleaf Limit 10⁶ CFU | " +
		"picture(900,200) | a chart"
	z, err := zip.OpenReader("testdata/parts.xlsx")
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	old, err := os.ReadFile("testdata/parts.xls")
	if err != nil {
		t.Fatal(err)
	}
	same(t, []string{
		describeWorkbook(office.Office(&z.Reader, office.Xlsx)),
		describeWorkbook(office.XLS(bytes.NewReader(old), int64(len(old)))),
	}, want, want)
}

func TestExcel_PagesAndObjects(t *testing.T) {
	t.Parallel()
	const (
		drawing, controls = `<drawing id="d"/>`, `<legacyDrawing id="d"/>`
		pageBreak         = `<rowBreaks><brk id="2"/></rowBreaks>`
		footers           = `><oddFooter>Usual</oddFooter><firstFooter>First</firstFooter></headerFooter>`
		white             = `<solidFill><srgbClr val="FFFFFF"/></solidFill>`
	)
	shape := func(properties, font string) string {
		return "<wsDr><oneCellAnchor><from><row>1</row></from><grpSp><sp>" + properties + "<txBody><p><r><rPr>" + font +
			"</rPr><t>Note</t></r></p></txBody></sp></grpSp></oneCellAnchor></wsDr>"
	}
	control := func(kind string) string {
		return `<xml><shape><textbox><div>Paid</div></textbox><ClientData ObjectType="` + kind +
			`"><Anchor>0, 0, 0, 0, 1, 0, 1, 0</Anchor><Checked>1</Checked></ClientData></shape></xml>`
	}
	for name, c := range map[string]struct{ rows, sheet, part, want string }{
		"unused footer":       {"a", "<headerFooter" + footers, "", "a x Usual |"},
		"list over two pages": {"abc", pageBreak + "<headerFooter" + footers, "", "a x b x | (continued) c x Usual |"},
		"two forms": {
			"abac", pageBreak + `<headerFooter differentFirst="1"` + footers, "", "a x b x First | a x c x Usual |",
		},
		"missing header image": {"a", "<headerFooter><oddHeader>&amp;G</oddHeader></headerFooter>", "", "a x | an image"},
		"box beside a list":    {"abc", drawing, shape("", ""), "a x b x c x Note |"},
		"only a box":           {"", drawing, shape("", ""), "Note |"},
		"slanted box":          {"a", drawing, shape(`<spPr><xfrm rot="1800000"/></spPr>`, ""), "a x | Note"},
		"hidden box":           {"a", drawing, shape(`<nvSpPr><cNvPr hidden="1"/></nvSpPr>`, ""), "a x |"},
		"white on white":       {"a", drawing, shape("<spPr>"+white+"</spPr>", white), "a x |"},
		"unknown shape":        {"a", drawing, "<wsDr><twoCellAnchor><ink/></twoCellAnchor></wsDr>", "a x | a drawing"},
		"damaged drawing":      {"a", drawing, "<wsDr><", "a x | a drawing"},
		"embedded object":      {"a", "<oleObjects><oleObject/></oleObjects>", "", "a x | an embedded object"},
		"check box":            {"ab", controls, control("Checkbox"), "a x ☒ Paid b x |"},
		"drop-down list":       {"a", controls, control("Drop"), "a x | a form control"},
		"too many rows": {
			strings.Repeat("a", 6001), "", "",
			`the sheet "Prices" has more than 6000 rows: save the document as PDF, or split it`,
		},
	} {
		var rows strings.Builder
		for _, text := range c.rows {
			fmt.Fprintf(&rows, `<row><c t="str"><v>%c</v></c><c t="str"><v>x</v></c></row>`, text)
		}
		got := describeWorkbook(office.Office(pack(t, map[string]string{
			"xl/workbook.xml":            `<workbook><sheets><sheet name="Prices" id="rId1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels": links(loose, "worksheet", "sheet.xml"),
			"xl/_rels/sheet.xml.rels":    `<Relationships><Relationship Id="d" Target="part.xml"/></Relationships>`,
			"xl/sheet.xml":               "<worksheet><sheetData>" + rows.String() + "</sheetData>" + c.sheet + "</worksheet>",
			"xl/part.xml":                c.part,
		}), office.Xlsx))
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
