package office_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"math"
	"runtime"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// maxFuzzAllocation bounds the bytes allocated for an input of a few kilobytes, which may expand up to the limits.
const maxFuzzAllocation = 512 << 20

func allocatedBy(fn func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	fn()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// checkPages lays out blocks, and checks that they either exceed a limit or yield words with finite positions.
func checkPages(t *testing.T, blocks []office.Block) {
	t.Helper()
	pages, err := office.Pages(blocks)
	if err != nil && !errors.Is(err, office.ErrLarge) || err == nil && len(pages) == 0 {
		t.Fatalf("%d pages, error %v", len(pages), err)
	}
	for _, p := range pages {
		for _, w := range p.Words {
			if sum := w.X + w.Y + w.Width + w.Size; math.IsNaN(sum) || math.IsInf(sum, 0) || w.X < 0 || w.Y < 0 || w.Text == "" {
				t.Fatalf("invalid word %+v", w)
			}
		}
		for _, b := range p.Structure(72) {
			for _, row := range b.Rows {
				if len(row) == 0 || len(row) != len(b.Rows[0]) {
					t.Fatalf("the rows of a block differ in length: %+v", b)
				}
			}
		}
	}
}

// packStored is like pack but does not compress, which would take most of the fuzzing time.
func packStored(t *testing.T, parts map[string]string) *zip.Reader {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for name, body := range parts {
		part, err := w.CreateHeader(&zip.FileHeader{Name: name})
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(part, body)
	}
	w.Close()
	z, err := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	if err != nil {
		t.Fatal(err)
	}
	return z
}

// checkOffice packs parts into a valid ZIP archive, and checks that reading it yields valid pages or a known error.
func checkOffice(t *testing.T, parts map[string]string) {
	t.Helper()
	z := packStored(t, parts)
	used := allocatedBy(func() {
		kind := office.Recognise(z)
		if !kind.Readable() {
			return
		}
		document, err := office.Office(z, kind)
		if err == nil {
			checkPages(t, document.Blocks)
		} else if !errors.Is(err, office.ErrDamaged) && !errors.Is(err, office.ErrLarge) && !errors.Is(err, office.ErrLocked) {
			t.Fatalf("unclassified error: %v", err)
		}
	})
	if used > maxFuzzAllocation {
		t.Fatalf("allocated %d MB", used>>20)
	}
}

func wordParts(body, header, relations string) map[string]string {
	return map[string]string{
		"word/document.xml":            "<document><body>" + body + "</body></document>",
		"word/header1.xml":             "<hdr>" + header + "</hdr>",
		"word/_rels/document.xml.rels": "<Relationships>" + relations + "</Relationships>",
	}
}

func FuzzWord(f *testing.F) {
	const (
		paragraph = `<p><r><t>Total 9,00</t></r></p>`
		header    = `<Relationship Id="1" Type="x/header" Target="header1.xml"/>`
	)
	f.Add(`<sdt><p><r><rPr><vanish val="0"/></rPr><br/><txbxContent>`+paragraph+`</txbxContent></r></p></sdt>`, paragraph, header)
	for _, n := range []string{"24", "NaN", "Inf", "-1", "1e-320", "1e308"} {
		f.Add(`<p><pPr><jc val="right"/><tabs><tab val="right" pos="`+n+`"/></tabs></pPr><r><sz val="`+n+`"/><t>a</t><tab/><t>b</t></r></p>`, "", "")
		f.Add(`<tbl><tblGrid><gridCol w="`+n+`"/></tblGrid><tr><tc><tcPr><gridSpan val="2"/></tcPr></tc><tc>`+paragraph+`</tc></tr></tbl>`, "", "")
	}
	f.Fuzz(func(t *testing.T, body, header, relations string) { checkOffice(t, wordParts(body, header, relations)) })
}

func excelParts(sheet, shared, format string) map[string]string {
	return map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet name="a" id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Target="s.xml"/></Relationships>`,
		"xl/s.xml":                   "<worksheet>" + sheet + "</worksheet>",
		"xl/sharedStrings.xml":       "<sst>" + shared + "</sst>",
		"xl/styles.xml":              `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="` + format + `"/></numFmts><cellXfs><xf numFmtId="164"/><xf numFmtId="14"/></cellXfs></styleSheet>`,
	}
}

func FuzzExcel(f *testing.F) {
	const (
		row    = `<row r="1"><c r="A1"><v>0.19</v></c><c r="C1" s="1"><v>45365</v></c><c t="s"><v>0</v></c><c t="inlineStr"><is><t>VAT</t></is></c></row>`
		shared = `<si><r><t>To_x000D_</t></r><r><t>tal</t></r></si>`
	)
	for _, format := range []string{`#,##0.00\ [$€-407];[Red]0`, "dd/mm/yyyy hh:mm", "0%"} {
		f.Add(row+`<row hidden="1"><c t="b"><v>1</v></c></row>`, shared, format)
	}
	for _, width := range []string{"30", "NaN", "-Inf", "-8"} {
		f.Add(`<cols><col min="1" max="2" width="`+width+`"/></cols>`+row, shared, "")
	}
	f.Fuzz(func(t *testing.T, sheet, shared, format string) { checkOffice(t, excelParts(sheet, shared, format)) })
}

func openDocumentParts(body, master string) map[string]string {
	return map[string]string{
		"mimetype":    "application/vnd.oasis.opendocument.text",
		"content.xml": "<document-content><body>" + body + "</body></document-content>",
		"styles.xml":  "<document-styles><master-styles><master-page>" + master + "</master-page></master-styles></document-styles>",
	}
}

func FuzzOpenDocument(f *testing.F) {
	f.Add(`<p>Invoice<s c="2"/>no.<tab/>4711<line-break/><frame><text-box><h>Box</h></text-box></frame></p>`, `<header><p>Nordlicht</p></header>`)
	f.Add(`<table><table-row number-rows-repeated="3"><table-cell number-columns-repeated="2" number-columns-spanned="2"/>`+
		`<table-cell value-type="currency"><p>476,00 €</p></table-cell></table-row></table>`, `<footer><p>IBAN</p></footer>`)
	f.Add(nestedRepeatedCells(2), "")
	f.Fuzz(func(t *testing.T, body, master string) { checkOffice(t, openDocumentParts(body, master)) })
}

// nestedRepeatedCells returns nested OpenDocument tables that expand to 60 to the power of depth cells.
func nestedRepeatedCells(depth int) string {
	return strings.Repeat(`<table><table-row><table-cell number-columns-repeated="60">`, depth) + "<p>x</p>" +
		strings.Repeat(`</table-cell></table-row></table>`, depth)
}

func FuzzHTML(f *testing.F) {
	f.Add(`<html><head><title>x</title></head><body><div style="display: none">Preview</div><p>Your invoice<br>4711</p>`)
	f.Add(`<table><tr><td><table><tr><td colspan=2>Total</td><td align=right><b>476</b>.00&nbsp;EUR</td></tr></table></td></tr></table>`)
	f.Add("<p><font size=2><i>Net\t400,00\r\n<p>Total</font><svg><style>x</style></svg><template><td>")
	f.Fuzz(func(t *testing.T, s string) {
		used := allocatedBy(func() {
			if body, err := office.HTML(s); err == nil {
				checkPages(t, body.Blocks)
			}
			checkPages(t, office.Plain(s))
		})
		if used > maxFuzzAllocation {
			t.Fatalf("allocated %d MB", used>>20)
		}
	})
}
