package list

import (
	"cmp"
	"encoding/xml"
	"io"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// maxSheetRows bounds the row numbers and repeat counts in a sheet, so that their sums cannot overflow.
const maxSheetRows = 1 << 24

// elementWatcher passes on the tokens of a decoder and calls onStart for each start tag.
type elementWatcher struct {
	decoder *xml.Decoder
	onStart func(xml.StartElement)
}

// Token implements xml.TokenReader.
func (w elementWatcher) Token() (xml.Token, error) {
	t, err := w.decoder.Token()
	if start, ok := t.(xml.StartElement); ok {
		w.onStart(start)
	}
	return t, err
}

// streamRows parses a workbook in UTF-8 XML. It calls onStart for each start tag and onRow for each complete
// element named rowName, and returns the tree without those elements.
func streamRows(r io.Reader, rowName string, onStart func(xml.StartElement), onRow func(*markup.Node) error) (*markup.Node, error) {
	d := xml.NewDecoder(r)
	d.Strict = false // exports that are built from templates leave the & in names unescaped
	d.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	limits := markup.Limits{Elements: office.MaxUnpacked, Depth: 100, Text: office.MaxUnpacked}
	return markup.Stream(xml.NewTokenDecoder(elementWatcher{d, onStart}), limits, rowName, onRow)
}

// attribute returns the value of the attribute with the given local name, or "".
func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// innerText returns the text of nodes and their descendants. isStruck reports whether an element strikes out its text,
// given whether its parent does; inherited applies to the parent of nodes.
func innerText(nodes []*markup.Node, inherited bool, isStruck func(n *markup.Node, inherited bool) bool) *cellText {
	text := &cellText{}
	var write func(*markup.Node, bool)
	write = func(n *markup.Node, struck bool) {
		if n.Name == "p" || n.Name == "s" || n.Name == "tab" || n.Name == "line-break" {
			text.write(" ", false)
		}
		struck = isStruck(n, struck)
		text.write(n.Text, struck)
		for _, k := range n.Kids {
			write(k, struck)
			text.write(k.Tail, struck)
		}
	}
	for _, n := range nodes {
		write(n, inherited)
	}
	return text
}

// intAttribute returns the value of an attribute as a number from 0 to maxColumns.
func intAttribute(e xml.StartElement, name string) int {
	n, _ := strconv.Atoi(attribute(e, name)) // 0 if it is missing
	return min(max(n, 0), maxColumns)
}

// excelXMLStyles holds the styles of an Excel 2003 XML workbook, and those of the columns of its current sheet.
type excelXMLStyles struct {
	formats map[string]string // number formats by style ID
	strikes strikeStyles
	columns columnStyles
	current string // ID of the style that is being read
}

// readElement processes the start tag e.
func (s *excelXMLStyles) readElement(e xml.StartElement) {
	switch e.Name.Local {
	case "Worksheet":
		s.columns, s.current = nil, ""
	case "Column":
		s.columns.add("", intAttribute(e, "Index")-1-len(s.columns))
		s.columns.add(attribute(e, "StyleID"), 1+intAttribute(e, "Span"))
	case "Style":
		s.current = attribute(e, "ID")
		s.strikes[s.current] = strikeStyle{parent: attribute(e, "Parent")}
	case "Font":
		if line := attribute(e, "StrikeThrough"); line != "" && s.current != "" {
			s.strikes.set(s.current, line != "0")
		}
	case "NumberFormat":
		if format := attribute(e, "Format"); len(format) <= maxNumberFormat {
			s.formats[s.current] = format
		}
	}
}

// parseExcelXML returns a table for each visible, non-empty sheet of an Excel 2003 XML workbook. name is used in
// errors.
func parseExcelXML(name, text string) ([]table, error) {
	var sheets sheetSet
	sheet, line, styles := -1, 0, &excelXMLStyles{formats: map[string]string{}, strikes: strikeStyles{}}
	root, err := streamRows(strings.NewReader(text), "Row", func(e xml.StartElement) {
		if styles.readElement(e); e.Name.Local == "Worksheet" {
			sheet, line = sheets.addSheet(cmp.Or(attribute(e, "Name"), "1")), 0
		}
	}, func(n *markup.Node) error {
		if sheet < 0 {
			return nil
		}
		line = max(line+1, min(n.Int("Index"), maxSheetRows))
		return sheets.addRow(sheet, convertExcelXMLRow(n, line, styles))
	})
	if err != nil {
		return nil, workbookError(name, err)
	}
	for i, n := range root.All("Workbook/Worksheet") {
		if strings.HasSuffix(n.Str("WorksheetOptions/Visible"), "Hidden") {
			sheets.tables[i].rows = nil
		}
	}
	return sheets.filledTables(), nil
}

// convertExcelXMLRow converts a Row element.
func convertExcelXMLRow(n *markup.Node, line int, styles *excelXMLStyles) row {
	r, column := row{line: line, hidden: n.Attr("Hidden") == "1"}, 0
	for cell := range n.At("Cell") {
		column = max(column, min(cell.Int("Index"), maxColumns+1)-1)
		data := cell.First("Data")
		isStruck := styles.strikes.isStruck(cmp.Or(cell.Attr("StyleID"), n.Attr("StyleID"), styles.columns.at(column)), false)
		isStruck = isStruck && data.First("S") == nil // the style of a cell with several fonts is that of its first character
		text := innerText(cell.All("Data"), isStruck, func(n *markup.Node, inherited bool) bool { return inherited || n.Name == "S" })
		switch data.Attr("Type") {
		case "Error":
			r.failed = append(r.failed, column)
		case "Number":
			r.setText(column, text.withText(formatNumberText(text.String(), styles.formats[cell.Attr("StyleID")])))
		default:
			r.setText(column, text)
		}
		r.setRowsBelow(column, cell.Int("MergeDown"))
		column += 1 + min(max(cell.Int("MergeAcross"), 0), maxColumns)
	}
	return r
}
