package office

import (
	"archive/zip"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// xlsxReader reads the sheets of an .xlsx workbook. Excelize only formats their values, because it would unpack the
// parts without the limits of officePackage.
type xlsxReader struct {
	p        *officePackage
	shared   []string          // shared strings table
	runs     map[int][]textRun // of the shared strings that have several fonts
	styles   []cellStyle
	palette  palette
	setsUnit map[int]bool // the conditional formats that display a currency or other text with a number
	// recalculates reports that the workbook asks for its formulas to be calculated when it is opened.
	recalculates bool
}

// OpenWorkbook opens an .xlsx workbook with much higher size limits than those for documents. maxText limits the
// bytes of the strings that its sheets share.
func OpenWorkbook(z *zip.Reader, maxText int) (*Workbook, error) {
	p := newDataPackage(z)
	p.maxSharedText = maxText
	return openXLSX(p)
}

func openXLSX(p *officePackage) (*Workbook, error) {
	book, links, err := p.readMainPart("xl/workbook.xml")
	if err != nil {
		return nil, err
	}
	if book.First("workbook/sheets") == nil {
		return nil, fmt.Errorf("%w: it has no sheets", ErrDamaged)
	}
	x := &xlsxReader{p: p, runs: map[int][]textRun{}, setsUnit: map[int]bool{}}
	x.recalculates = isTrue(book.First("workbook/calcPr").Attr("fullCalcOnLoad"))
	b := &Workbook{uses1904: isTrue(book.First("workbook/workbookPr").Attr("date1904")), readSheet: x.readSheet, p: p}
	target := map[string]string{}
	for _, l := range links {
		target[l.id] = l.target
	}
	for s := range book.At("workbook/sheets/sheet") {
		if state := s.Attr("state"); state == "hidden" || state == "veryHidden" {
			b.hiddenSheets = append(b.hiddenSheets, s.Attr("name"))
		} else {
			b.Sheets = append(b.Sheets, Sheet{Name: s.Attr("name"), part: target[s.Attr("id")]})
		}
	}
	return b, x.loadStringsAndStyles(links)
}

// loadStringsAndStyles loads the shared strings, number formats and fonts that sheets refer to.
func (x *xlsxReader) loadStringsAndStyles(links []relation) error {
	styles, err := x.p.parsePart(relatedPart(links, "styles", "xl/styles.xml"))
	if err != nil {
		return err
	}
	theme, _ := x.p.parsePart(relatedPart(links, "theme", "xl/theme/theme1.xml")) // if it is damaged, its colours are unknown
	x.palette = newPalette(theme, styles)
	const leastStringBytes = 8 // bounds the memory for empty strings
	sharedBytes := 0
	if _, err := x.p.streamPart(relatedPart(links, "sharedStrings", "xl/sharedStrings.xml"), "si", func(n *markup.Node) error {
		if len(x.shared) == maxSharedStrings {
			return errSharedStrings
		}
		v := x.stringValue(n)
		if sharedBytes += max(len(v.Text), leastStringBytes); sharedBytes > x.p.maxSharedText {
			return NewSizeError(uint64(x.p.maxSharedText))
		}
		if v.runs != nil {
			x.runs[len(x.shared)] = v.runs
		}
		x.shared = append(x.shared, v.Text)
		return nil
	}); err != nil {
		return err
	}
	codes, fonts, fills := maps.Clone(builtinFormats), map[int]textFormat{}, map[int]colour.Colour{}
	for f := range styles.At("styleSheet/numFmts/numFmt") {
		if code := f.RawAttr("formatCode"); utf8.RuneCountInString(code) <= maxFormatLength {
			codes[f.Int("numFmtId")] = code
		}
	}
	for i, format := range styles.All("styleSheet/dxfs/dxf") {
		x.setsUnit[i] = unitInFormat.MatchString(format.First("numFmt").Attr("formatCode"))
	}
	for font := range styles.At("styleSheet/fonts/font") {
		fonts[len(fonts)] = x.palette.font(font)
	}
	for fill := range styles.At("styleSheet/fills/fill") {
		fills[len(fills)] = x.palette.fill(fill)
	}
	for xf := range styles.At("styleSheet/cellXfs/xf") {
		font := fonts[xf.Int("fontId")]
		font.ground = fills[xf.Int("fillId")]
		x.styles = append(x.styles, cellStyle{codes[xf.Int("numFmtId")], font})
	}
	return nil
}

var unitInFormat = regexp.MustCompile(`\[\$[^-]|(?:^|[^[])\p{Sc}|%|" *\pL[^"]*"`)

// readSheet calls visit for each row of the sheet s, stopping at the first error.
func (x *xlsxReader) readSheet(s Sheet, visit func(Line) error) (sheetLayout, error) {
	number := 0
	rest, err := x.p.streamPart(s.part, "row", func(row *markup.Node) error {
		number = cmp.Or(max(row.Int("r"), 0), number+1)
		line, next := Line{Number: number, Hidden: isTrue(row.Attr("hidden"))}, 0
		for c := range row.At("c") {
			v := x.cellValue(c).applyStyle(x.styles, c.Int("s"))
			v.Column, v.result = columnIndex(c.Attr("r"), next), x.classifyResult(c)
			v.isPicture = v.Failed && c.HasAttr("vm")
			line.Values, next = append(line.Values, v), v.Column+1
		}
		return visit(line)
	})
	layout := sheetLayout{merged: map[cellPosition]cellPosition{}}
	layout.recoloured = hasDescendant(rest, "conditionalFormatting", "tablePart", "picture")
	for c := range rest.At("worksheet/cols/col") {
		width, ok := parseLength(c.Attr("width"))
		if !ok {
			width = defaultColumnWidth
		}
		layout.columns = append(layout.columns, columnRange{c.Int("min") - 1, c.Int("max") - 1, width, isTrue(c.Attr("hidden"))})
	}
	for m := range rest.At("worksheet/mergeCells/mergeCell") {
		first, last, _ := strings.Cut(m.Attr("ref"), ":")
		layout.merged[parsePosition(first)] = parsePosition(last)
	}
	layout.readPageSetup(rest.First("*"))
	layout.readDrawing = func(c *sheetConverter) (sheetDrawing, error) {
		return x.readDrawing(&c.Document, s.part, rest.First("*"))
	}
	return layout, err
}

// parsePosition returns the position of a cell reference such as "C7".
func parsePosition(ref string) cellPosition {
	row, _ := strconv.Atoi(strings.TrimLeftFunc(ref, unicode.IsLetter)) // 0 matches no row
	return cellPosition{row, columnIndex(ref, 0)}
}

// lastColumn is the number of the last column that Excel has.
const lastColumn = 1 << 14

// columnIndex returns the zero-based column of a cell reference such as "C7", or next if ref names no column.
func columnIndex(ref string, next int) int {
	n := 0
	for _, c := range ref {
		if c < 'A' || c > 'Z' || n > lastColumn {
			break
		}
		n = n*26 + int(c-'A') + 1
	}
	if n == 0 {
		return next
	}
	return n - 1
}

// classifyResult returns what the cell element c stores as the result of its formula.
func (x *xlsxReader) classifyResult(c *markup.Node) formulaResult {
	if c.First("f") == nil {
		return noFormula
	}
	switch v := c.Str("v"); {
	case c.First("is") != nil:
		return resultStored
	case c.First("v") == nil, v == "" && c.Attr("t") != "str":
		return resultMissing
	case x.recalculates && (v == "" || v == "0"):
		return resultDefault
	}
	return resultStored
}

// cellValue returns the value of the cell element c, resolving shared strings.
func (x *xlsxReader) cellValue(c *markup.Node) Value {
	v := c.Str("v")
	switch kind := c.Attr("t"); kind {
	case "s":
		if i, err := strconv.Atoi(v); err == nil && i >= 0 && i < len(x.shared) {
			return Value{Text: x.shared[i], runs: x.runs[i]}
		}
		return Value{}
	case "inlineStr":
		return x.stringValue(c.First("is"))
	case "str", "e":
		return Value{Text: unescapeExcel(v), Failed: kind == "e"}
	case "d":
		return Value{Text: strings.TrimSuffix(v, "T00:00:00")}
	case "b":
		return Value{Text: map[string]string{"1": "TRUE", "0": "FALSE"}[v]}
	}
	number, err := strconv.ParseFloat(v, 64)
	return Value{Text: v, IsNumber: err == nil, Number: number}
}

// stringValue returns a shared or inline string, without phonetic annotations.
func (x *xlsxReader) stringValue(n *markup.Node) (v Value) {
	var text strings.Builder
	for t := range n.At("t") {
		text.WriteString(unescapeExcel(t.Text))
	}
	for r := range n.At("r") {
		from := text.Len()
		for t := range r.At("t") {
			text.WriteString(unescapeExcel(t.Text))
		}
		if font := r.First("rPr"); font != nil && text.Len() > from {
			v.runs = append(v.runs, textRun{from, text.Len(), x.palette.font(font)})
		}
	}
	v.Text = text.String()
	return v
}

var excelEscapes = regexp.MustCompile(`(?:_x[0-9A-Fa-f]{4}_)+`)

// unescapeExcel decodes Excel's _xHHHH_ escapes and normalises line endings. For example, _x000D_ is a carriage
// return and _x005F_ is a literal underscore.
func unescapeExcel(s string) string {
	if !strings.Contains(s, "_x") {
		return s
	}
	s = excelEscapes.ReplaceAllStringFunc(s, func(all string) string {
		var units []uint16
		for i := 0; i < len(all); i += len("_x0000_") {
			n, _ := strconv.ParseUint(all[i+2:i+6], 16, 16) // the pattern guarantees four hex digits
			units = append(units, uint16(n))
		}
		return string(utf16.Decode(units))
	})
	return strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")
}
