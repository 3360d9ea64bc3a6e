package office_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

func TestContentOverALimitIsRefused(t *testing.T) {
	xlsx := func(sheet string) map[string]string {
		return map[string]string{
			"xl/workbook.xml":            `<workbook><sheets><sheet name="a" id="r1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Type="x/worksheet" Target="s.xml"/></Relationships>`,
			"xl/s.xml":                   "<worksheet>" + sheet + "</worksheet>",
		}
	}
	ods := func(rows string) map[string]string {
		return map[string]string{
			"mimetype":    "application/vnd.oasis.opendocument.spreadsheet",
			"content.xml": "<document-content><body><table>" + rows + "</table></body></document-content>",
		}
	}
	const row, odsRow = `<row><c><v>1</v></c></row>`, `<table-row number-rows-repeated="%d"><table-cell number-columns-repeated="%d"/><table-cell><p>%s</p></table-cell></table-row>`
	for name, tc := range map[string]struct {
		files map[string]string
		words int
		cause string
	}{
		"xlsx at the row limit": {files: xlsx(strings.Repeat(row, 6000)), words: 6000},
		"xlsx rows":             {files: xlsx(strings.Repeat(row, 6001)), cause: "more than 6000 rows"},
		"xlsx column 60":        {files: xlsx(`<row><c r="BH1"><v>1</v></c><c r="BZ1"/></row>`), words: 1},
		"xlsx column 61":        {files: xlsx(`<row><c r="BI1"><v>1</v></c></row>`), cause: "beyond column 60"},
		"xlsx hidden column":    {files: xlsx(`<cols><col min="61" max="70" hidden="1"/></cols><row><c><v>1</v></c><c r="BI1"><v>1</v></c></row>`), words: 1},
		"ods repeated rows":     {files: ods(fmt.Sprintf(odsRow, 3, 1, "x") + fmt.Sprintf(odsRow, 1_000_000, 1000, "")), words: 3},
		"ods rows":              {files: ods(fmt.Sprintf(odsRow, 6001, 1, "x")), cause: "more than 6000 rows"},
		"ods columns":           {files: ods(fmt.Sprintf(odsRow, 1, 60, "x")), cause: "beyond column 60"},
		"docx nesting": {cause: "nested too deeply", files: map[string]string{
			"word/document.xml": "<document><body>" + strings.Repeat("<tbl><tr><tc>", 31) + "<p><t>x</t></p>" + strings.Repeat("</tc></tr></tbl>", 31) + "</body></document>",
		}},
	} {
		z := pack(t, tc.files)
		document, err := office.Office(z, office.Recognise(z))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		checkLayout(t, name, document.Blocks, tc.words, tc.cause)
	}
	table, err := office.HTML("<table>" + strings.Repeat("<tr><td>1", 6001) + "</table>")
	if err != nil {
		t.Fatal(err)
	}
	checkLayout(t, "html rows", table.Blocks, 0, "more than 6000 rows")
	checkLayout(t, "plain text", office.Plain(strings.Repeat(" ", 4<<20)+"Total 1.00"), 0, "more than 4 MB")
}

func checkLayout(t *testing.T, name string, blocks []office.Block, words int, cause string) {
	t.Helper()
	pages, err := office.Pages(blocks)
	got := 0
	for _, p := range pages {
		got += len(p.Words)
	}
	if got != words || cause == "" && err != nil || cause != "" && (!errors.Is(err, office.ErrLarge) || !strings.Contains(err.Error(), cause)) {
		t.Errorf("%s: %d words, error %v; want %d words, cause %q", name, got, err, words, cause)
	}
}
