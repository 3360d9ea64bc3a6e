package office

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// excelXMLReader collects the rows of an Excel 2003 XML workbook.
type excelXMLReader struct {
	styles  map[string]*markup.Node // by ID
	table   *markup.Node            // of the current sheet
	columns []string                // the IDs of their styles
	number  int
	lines   map[*markup.Node][]Line // by worksheet
}

// ReadExcelXMLRows calls visit for the rows of a decoded Excel 2003 XML workbook.
func ReadExcelXMLRows(text string, visit RowVisitor) error {
	d := xml.NewDecoder(strings.NewReader(text))
	d.Strict = false // exports that are built from templates leave the & in names unescaped
	d.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	r := excelXMLReader{lines: map[*markup.Node][]Line{}}
	root, err := markup.StreamWithin(d, markup.Limits{Elements: MaxUnpacked, Depth: maxXMLDepth, Text: MaxUnpacked}, "Row", r.readRow)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	for i, sheet := range root.All("Workbook/Worksheet") {
		if strings.HasSuffix(sheet.Str("WorksheetOptions/Visible"), "Hidden") { // it follows the rows
			continue
		}
		for _, l := range r.lines[sheet] {
			if err := visit(i, sheet.Attr("Name"), l); err != nil {
				return err
			}
		}
	}
	return nil
}

// readRow converts the Row element n.
func (r *excelXMLReader) readRow(n *markup.Node, ancestors []*markup.Node) error {
	const workbook, worksheet, table = 0, 1, 2
	if len(ancestors) <= table {
		return nil
	}
	if r.styles == nil {
		r.styles = map[string]*markup.Node{}
		for style := range ancestors[workbook].At("Styles/Style") {
			r.styles[style.Attr("ID")] = style
		}
	}
	if r.table != ancestors[table] {
		r.startTable(ancestors[table])
	}
	r.number = max(r.number+1, min(n.Int("Index"), maxDataRows))
	l, column := Line{Number: r.number, Hidden: n.Attr("Hidden") == "1"}, 0
	for cell := range n.At("Cell") {
		if column = max(column, cell.Int("Index")-1); column >= maxDataColumns {
			break
		}
		if v := r.convertValue(cell, cmp.Or(cell.Attr("StyleID"), n.Attr("StyleID"), r.columns[column])); !v.isEmpty() {
			v.Column, v.RowsBelow = column, min(cell.Int("MergeDown"), maxDataRows)
			l.Values = append(l.Values, v)
		}
		column += 1 + min(max(cell.Int("MergeAcross"), 0), maxDataColumns)
	}
	if len(l.Values) > 0 {
		l.Values = slices.Clip(l.Values)
		r.lines[ancestors[worksheet]] = append(r.lines[ancestors[worksheet]], l)
	}
	return nil
}

// startTable reads the columns of the Table element n.
func (r *excelXMLReader) startTable(n *markup.Node) {
	r.table, r.number, r.columns = n, 0, make([]string, maxDataColumns)
	next := 0
	for c := range n.At("Column") {
		next = max(next, c.Int("Index")-1)
		for span := max(c.Int("Span"), 0); span >= 0 && next < maxDataColumns; span, next = span-1, next+1 {
			r.columns[next] = c.Attr("StyleID")
		}
	}
}

// property returns an attribute of an element in the style with the given ID, or in its nearest parent that has it.
func (r *excelXMLReader) property(id, element, attribute string) string {
	for depth := 0; depth <= maxStyleDepth && r.styles[id] != nil; depth, id = depth+1, r.styles[id].Attr("Parent") {
		if value := r.styles[id].First(element).Attr(attribute); value != "" {
			return value
		}
	}
	return ""
}

// namedFormats maps the names that Excel 2003 XML writes in place of the codes of some number formats to those codes.
var namedFormats = map[string]string{
	"General Number": "", "Fixed": "0.00", "Standard": "0.00", "Currency": "0.00", "Euro Currency": "0.00", "Scientific": "0.00E+00",
	"Percent": "0.00%", "Yes/No": "", "True/False": "", "On/Off": "",
}

// convertValue converts a Cell element whose style has the given ID.
func (r *excelXMLReader) convertValue(cell *markup.Node, style string) Value {
	data := cell.First("Data")
	if data == nil {
		return Value{}
	}
	var text styledText
	// The style of a cell with several fonts is that of its first character.
	writeExcelXMLText(&text, data, isTrue(r.property(style, "Font", "StrikeThrough")) && data.First("S") == nil)
	v := newValue([]Block{text.paragraph(Block{})}, false)
	v.Failed = data.Attr("Type") == "Error"
	if x, err := strconv.ParseFloat(strings.TrimSpace(v.Text), 64); err == nil && data.Attr("Type") == "Number" {
		v.IsNumber, v.Number, v.Format = true, x, r.property(style, "NumberFormat", "Format")
		if code, isNamed := namedFormats[v.Format]; isNamed || len(v.Format) > maxFormatLength {
			v.Format = code
		}
	}
	return v
}

// writeExcelXMLText writes the text of n and its descendants.
func writeExcelXMLText(text *styledText, n *markup.Node, isStruck bool) {
	isStruck = isStruck || n.Name == "S"
	style := setStyle(0, doc.StyleStruck, isStruck)
	text.write(n.Text, style)
	for _, k := range n.Kids {
		writeExcelXMLText(text, k, isStruck)
		text.write(k.Tail, style)
	}
}
