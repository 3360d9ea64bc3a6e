package export

import (
	"archive/zip"
	"bufio"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// Excel's limits.
const (
	maxRows   = 1 << 20 // per sheet
	maxChars  = 32767   // per cell
	maxDigits = 15      // significant digits of a number
)

// xlsxWriter streams an Excel workbook (ISO 29500). The first table goes directly into the output and the others
// into temporary files, because ZIP entries cannot be interleaved.
type xlsxWriter struct {
	out *zip.Writer
	// parts holds the worksheet writer of each table.
	parts []*tableSheets
	style workbookStyle
}

// workbookStyle holds the presentation settings that differ between machine-readable and readable Excel files.
type workbookStyle struct {
	// styles is the XML of the workbook's style sheet.
	styles     string
	note       string // shown on an unverified value
	autoFilter bool   // add filter and sort buttons
}

var machineStyle = workbookStyle{styles: styleSheet, note: "Unverified: compare this value with the document."}

// tableSheets writes the worksheets of one table, starting a new sheet whenever one is full.
type tableSheets struct {
	table
	zip        *zip.Writer
	tempFile   *os.File // nil for the first table
	buf        *bufio.Writer
	no         int // 1-based number of the table
	rows       int // rows in the current sheet
	rowLimit   int // per sheet; further rows go to the next sheet
	sheetCount int
	notes      cellNotes

	autoFilter bool
}

// The cell formats in styles.xml.
const (
	styleDate = iota + 1
	styleTimestamp
	styleMoney
	styleHead
	styleThousandths      // an amount with three decimals
	unverifiedStyleOffset // offset of the highlighted variants
)

const (
	nsSpreadsheet = `http://schemas.openxmlformats.org/spreadsheetml/2006/main`
	nsOfficeRels  = `http://schemas.openxmlformats.org/officeDocument/2006/relationships`
	nsPackage     = `http://schemas.openxmlformats.org/package/2006/`
	openXML       = `application/vnd.openxmlformats-`

	// Any XML part without an override is a worksheet, so sheets need not be listed.
	contentTypes = xml.Header + `<Types xmlns="` + nsPackage + `content-types"><Default Extension="rels" ContentType="` + openXML + `package.relationships+xml"/>` +
		`<Default Extension="xml" ContentType="` + openXML + `officedocument.spreadsheetml.worksheet+xml"/>` +
		`<Override PartName="/xl/workbook.xml" ContentType="` + openXML + `officedocument.spreadsheetml.sheet.main+xml"/>` +
		`<Override PartName="/xl/styles.xml" ContentType="` + openXML + `officedocument.spreadsheetml.styles+xml"/>` +
		`<Default Extension="vml" ContentType="` + openXML + `officedocument.vmlDrawing"/>`
	rootRelations = xml.Header + `<Relationships xmlns="` + nsPackage + `relationships"><Relationship Id="rId1" Type="` + nsOfficeRels + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`
	styleSheet    = xml.Header + `<styleSheet xmlns="` + nsSpreadsheet + `"><numFmts count="3"><numFmt numFmtId="164" formatCode="yyyy\-mm\-dd"/><numFmt numFmtId="165" formatCode="yyyy\-mm\-dd\ hh:mm:ss"/>` +
		`<numFmt numFmtId="166" formatCode="#,##0.000"/></numFmts>` +
		`<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>` +
		`<fill><patternFill patternType="solid"><fgColor rgb="FFFFE699"/></patternFill></fill></fills><borders count="1"><border/></borders>` +
		`<cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="12"><xf/><xf numFmtId="164" applyNumberFormat="1"/><xf numFmtId="165" applyNumberFormat="1"/>` +
		`<xf numFmtId="4" applyNumberFormat="1"/><xf fontId="1" applyFont="1"/><xf numFmtId="166" applyNumberFormat="1"/>` +
		`<xf fillId="2" applyFill="1"/><xf numFmtId="164" applyNumberFormat="1" fillId="2" applyFill="1"/><xf numFmtId="165" applyNumberFormat="1" fillId="2" applyFill="1"/>` +
		`<xf numFmtId="4" applyNumberFormat="1" fillId="2" applyFill="1"/><xf fontId="1" applyFont="1" fillId="2" applyFill="1"/>` +
		`<xf numFmtId="166" applyNumberFormat="1" fillId="2" applyFill="1"/></cellXfs></styleSheet>`
)

// newXLSXWriter starts a workbook on w and creates a temporary file for each table but the first.
func newXLSXWriter(w io.Writer, tables []table, presentation workbookStyle) (*xlsxWriter, error) {
	s := &xlsxWriter{out: zip.NewWriter(w), style: presentation}
	for _, f := range [][2]string{{"_rels/.rels", rootRelations}, {"xl/styles.xml", presentation.styles}} {
		if err := s.writeZipEntry(f[0], f[1]); err != nil {
			return nil, err
		}
	}
	for i, t := range tables {
		p := &tableSheets{table: t, no: i + 1, zip: s.out, rowLimit: maxRows, autoFilter: presentation.autoFilter}
		if i > 0 {
			var err error
			if p.tempFile, err = os.CreateTemp("", "recto-export-"); err == nil {
				err = os.Remove(p.tempFile.Name()) // unlink now so that the space is always freed
			}
			if err != nil {
				return nil, errors.Join(fmt.Errorf("write sheet %s: %w", t.name, err), s.closeTempFiles())
			}
			p.zip = zip.NewWriter(p.tempFile)
		}
		s.parts = append(s.parts, p)
	}
	return s, nil
}

// writeZipEntry adds a file with the given content to the workbook's ZIP archive.
func (s *xlsxWriter) writeZipEntry(name, content string) error {
	w, err := s.out.Create(name)
	if err == nil {
		_, err = io.WriteString(w, content)
	}
	return err
}

// writeRow appends r to the worksheet of the table with the given index.
func (s *xlsxWriter) writeRow(tableIndex int, r row) error { return s.parts[tableIndex].appendRow(r) }

// sheetFileName returns the base name of the XML file that stores the table's worksheet with the given number. The
// name is unique within the workbook, whatever the tables are called.
func (p *tableSheets) sheetFileName(sheet int) string { return fmt.Sprintf("sheet%d-%d", p.no, sheet) }

// beginSheet starts the table's next worksheet and writes its header row.
func (p *tableSheets) beginSheet() error {
	p.sheetCount++
	w, err := p.zip.Create("xl/worksheets/" + p.sheetFileName(p.sheetCount) + ".xml")
	if err != nil {
		return err
	}
	p.buf, p.rows = bufio.NewWriterSize(w, 1<<16), 1
	fmt.Fprintf(p.buf, `%s<worksheet xmlns="%s" xmlns:r="%s"><sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>`+
		`<cols><col min="1" max="%d" width="18" customWidth="1"/></cols><sheetData><row r="1">`, xml.Header, nsSpreadsheet, nsOfficeRels, len(p.columns))
	for i, c := range p.columns {
		p.writeTextCell(i, styleHead, c.name)
	}
	_, err = p.buf.WriteString(`</row>`)
	return err
}

// endSheet completes and flushes the current worksheet, if any.
func (p *tableSheets) endSheet() error {
	if p.buf == nil {
		return nil
	}
	end := `</sheetData>`
	if p.autoFilter {
		end += fmt.Sprintf(`<autoFilter ref="A1:%s%d"/>`, columnLetters(len(p.columns)-1), p.rows)
	}
	if len(p.notes.forSheet(p.sheetCount)) > 0 {
		end += notesDrawing
	}
	if _, err := p.buf.WriteString(end + `</worksheet>`); err != nil {
		return err
	}
	return p.buf.Flush()
}

// appendRow writes a row, starting a new sheet if necessary. Unverified values are highlighted and get a note.
func (p *tableSheets) appendRow(r row) error {
	if p.buf == nil || p.rows == p.rowLimit {
		if err := errors.Join(p.endSheet(), p.beginSheet()); err != nil {
			return err
		}
	}
	p.rows++
	fmt.Fprintf(p.buf, `<row r="%d">`, p.rows)
	for i, v := range r.values {
		if v == "" {
			continue
		}
		extra := 0
		if slices.Contains(r.unverified, i) {
			extra = unverifiedStyleOffset
			p.notes.add(p.sheetCount, p.rows, i)
		}
		p.writeCell(i, r.kindAt(i, p.columns), extra, v)
	}
	_, err := p.buf.WriteString(`</row>`)
	return err
}

// writeCell writes v to column col of the current row as a date, number or text, according to kind. styleOffset is
// added to the style index, to highlight an unverified value.
func (p *tableSheets) writeCell(col int, kind columnKind, styleOffset int, v string) {
	style := 0
	switch kind {
	case kindDate, kindTimestamp:
		layout := time.DateOnly
		style = styleDate
		if kind == kindTimestamp {
			layout, style = time.RFC3339, styleTimestamp
		}
		t, err := time.Parse(layout, v)
		if err != nil || t.Year() < 1901 { // Excel's calendar starts in 1900 and wrongly has a leap day then
			p.writeTextCell(col, styleOffset, v)
			return
		}
		v = strconv.FormatFloat(float64(t.UnixMilli())/86_400_000+25569, 'f', -1, 64)
	case kindInteger, kindNumber, kindMoney:
		if !doc.IsDecimal(v) || len(v) > maxDigits {
			p.writeTextCell(col, styleOffset, v)
			return
		}
		if _, fraction, _ := strings.Cut(v, "."); kind == kindMoney && len(fraction) > 2 {
			style = styleThousandths
		} else if kind == kindMoney {
			style = styleMoney
		}
	default:
		p.writeTextCell(col, styleOffset, v)
		return
	}
	fmt.Fprintf(p.buf, `<c r="%s%d" s="%d"><v>%s</v></c>`, columnLetters(col), p.rows, style+styleOffset, v)
}

// excelEscape matches Excel's _xHHHH_ character escapes, which must themselves be escaped in literal text.
var excelEscape = regexp.MustCompile(`_(x[0-9A-Fa-f]{4}_)`)

// writeTextCell writes v as an inline string, which Excel never evaluates as a formula. Long text is shortened.
func (p *tableSheets) writeTextCell(col, style int, v string) {
	v = shortenCell(v)
	fmt.Fprintf(p.buf, `<c r="%s%d" s="%d" t="inlineStr"><is><t xml:space="preserve">`, columnLetters(col), p.rows, style)
	_ = xml.EscapeText(p.buf, []byte(excelEscape.ReplaceAllString(v, "_x005F_$1"))) // a write error resurfaces on Flush
	_, _ = p.buf.WriteString(`</t></is></c>`)
}

// shortenedMark ends the text of a cell that lacks the rest of its value.
const shortenedMark = " […]"

// shortenCell returns v, or its beginning and shortenedMark if v exceeds maxChars. Excel counts UTF-16 code units.
func shortenCell(v string) string {
	if len(v) <= maxChars {
		return v
	}
	units, end, room := 0, 0, maxChars-utf8.RuneCountInString(shortenedMark)
	for i, r := range v {
		if units <= room {
			end = i
		}
		if units += utf16.RuneLen(r); units > maxChars {
			return v[:end] + shortenedMark
		}
	}
	return v
}

// columnLetters returns the name of the column with zero-based index i: A, B … Z, AA and so on.
func columnLetters(i int) string {
	if i < 26 {
		return string(rune('A' + i))
	}
	return columnLetters(i/26-1) + string(rune('A'+i%26))
}

func (s *xlsxWriter) close() error {
	err := s.finishWorkbook()
	return errors.Join(err, s.closeTempFiles())
}

// finishWorkbook completes all sheets, writes the workbook's index parts and closes the ZIP archive.
func (s *xlsxWriter) finishWorkbook() error {
	var list, filters, relations, types strings.Builder
	taken := []string{"history"} // reserved by Excel
	n := 0
	for _, p := range s.parts {
		if p.buf == nil { // an empty table still gets its header row
			if err := p.beginSheet(); err != nil {
				return err
			}
		}
		if err := p.endSheet(); err != nil {
			return err
		}
		for i := 1; i <= p.sheetCount; i++ {
			n++
			taken = append(taken, uniqueSheetName(cmp.Or(p.title, p.name), taken))
			fmt.Fprintf(&list, `<sheet name="%s" sheetId="%d" r:id="rId%d"/>`, escapeXML(taken[n]), n, n)
			if p.autoFilter {
				fmt.Fprintf(&filters, `<definedName name="_xlnm._FilterDatabase" localSheetId="%d" hidden="1">'%s'!$A$1:$%s$%d</definedName>`,
					n-1, escapeXML(strings.ReplaceAll(taken[n], "'", "''")), columnLetters(len(p.columns)-1), p.rowsInSheet(i))
			}
			fmt.Fprintf(&relations, `<Relationship Id="rId%d" Type="%s/worksheet" Target="worksheets/%s.xml"/>`, n, nsOfficeRels, p.sheetFileName(i))
			if len(p.notes.forSheet(i)) == 0 {
				continue
			}
			types.WriteString(notesContentType(p.sheetFileName(i)))
			if err := s.writeNotes(p.sheetFileName(i), p.notes.forSheet(i)); err != nil {
				return err
			}
		}
		if p.tempFile != nil {
			if err := p.copyTo(s.out); err != nil {
				return err
			}
		}
	}
	named := ""
	if filters.Len() > 0 {
		named = `<definedNames>` + filters.String() + `</definedNames>`
	}
	for _, f := range [][2]string{
		{"[Content_Types].xml", contentTypes + types.String() + `</Types>`},
		{"xl/workbook.xml", xml.Header + `<workbook xmlns="` + nsSpreadsheet + `" xmlns:r="` + nsOfficeRels + `"><sheets>` + list.String() + `</sheets>` + named + `</workbook>`},
		{"xl/_rels/workbook.xml.rels", xml.Header + `<Relationships xmlns="` + nsPackage + `relationships">` + relations.String() +
			fmt.Sprintf(`<Relationship Id="rId%d" Type="%s/styles" Target="styles.xml"/></Relationships>`, n+1, nsOfficeRels)},
	} {
		if err := s.writeZipEntry(f[0], f[1]); err != nil {
			return err
		}
	}
	return s.out.Close()
}

// rowsInSheet returns the number of rows in one of the table's sheets. All sheets but the last are full.
func (p *tableSheets) rowsInSheet(sheet int) int {
	if sheet < p.sheetCount {
		return p.rowLimit
	}
	return p.rows
}

func escapeXML(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // writing to a strings.Builder cannot fail
	return b.String()
}

// Excel's limits on sheet names: the maximum length and the forbidden characters.
const (
	maxSheetName      = 31
	invalidSheetChars = `[]:*?/\`
)

// uniqueSheetName turns want into a valid Excel worksheet name. It replaces forbidden characters and shortens long
// names. If the name is already in taken, ignoring case, it appends a number.
func uniqueSheetName(want string, taken []string) string {
	want = strings.Trim(strings.Map(func(r rune) rune {
		if r < ' ' || r > 0xFFFF || strings.ContainsRune(invalidSheetChars, r) {
			return ' '
		}
		return r
	}, want), " '")
	for n := 1; ; n++ {
		end := ""
		if n > 1 {
			end = fmt.Sprintf(" %d", n)
		}
		name := want
		if r := []rune(want); len(r) > maxSheetName-len(end) {
			name = string(r[:maxSheetName-len(end)])
		}
		if name += end; name != "" && !slices.ContainsFunc(taken, func(t string) bool { return strings.EqualFold(t, name) }) {
			return name
		}
	}
}

// copyTo copies the sheets from the temporary file into the workbook without recompressing them.
func (p *tableSheets) copyTo(out *zip.Writer) error {
	if err := p.zip.Close(); err != nil {
		return err
	}
	size, err := p.tempFile.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	r, err := zip.NewReader(p.tempFile, size)
	if err != nil {
		return err
	}
	for _, f := range r.File {
		if err := out.Copy(f); err != nil {
			return err
		}
	}
	return nil
}

func (s *xlsxWriter) closeTempFiles() error {
	var errs []error
	for _, p := range s.parts {
		if p.tempFile != nil {
			errs = append(errs, p.tempFile.Close())
		}
	}
	return errors.Join(errs...)
}
