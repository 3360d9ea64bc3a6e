package list

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"io"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/markup"
	"github.com/recto-edge/recto/internal/extract/read/office"
	"github.com/recto-edge/recto/node/doc"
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

// innerText returns the normalised text of nodes and their descendants.
func innerText(nodes ...*markup.Node) string {
	var b strings.Builder
	var write func(*markup.Node)
	write = func(n *markup.Node) {
		if n.Name == "p" || n.Name == "s" || n.Name == "tab" || n.Name == "line-break" {
			b.WriteByte(' ')
		}
		b.WriteString(n.Text)
		for _, k := range n.Kids {
			write(k)
			b.WriteString(k.Tail)
		}
	}
	for _, n := range nodes {
		write(n)
	}
	return normaliseCell(b.String())
}

// parseExcelXML returns a table for each visible, non-empty sheet of an Excel 2003 XML workbook. name is used in
// errors.
func parseExcelXML(name, text string) ([]table, error) {
	var sheets sheetSet
	sheet, line, style, formats := -1, 0, "", map[string]string{}
	root, err := streamRows(strings.NewReader(text), "Row", func(e xml.StartElement) {
		switch e.Name.Local {
		case "Worksheet":
			sheet, line = sheets.addSheet(cmp.Or(attribute(e, "Name"), "1")), 0
		case "Style":
			style = attribute(e, "ID")
		case "NumberFormat":
			if format := attribute(e, "Format"); len(format) <= maxNumberFormat {
				formats[style] = format
			}
		}
	}, func(n *markup.Node) error {
		if sheet < 0 {
			return nil
		}
		line = max(line+1, min(n.Int("Index"), maxSheetRows))
		return sheets.addRow(sheet, convertExcelXMLRow(n, line, formats))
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

// convertExcelXMLRow converts a Row element. formats holds the number formats by style ID.
func convertExcelXMLRow(n *markup.Node, line int, formats map[string]string) row {
	r, column := row{line: line, hidden: n.Attr("Hidden") == "1"}, 0
	for cell := range n.At("Cell") {
		column = max(column, min(cell.Int("Index"), maxColumns+1)-1)
		switch data := cell.First("Data"); {
		case data == nil, data.Attr("Type") == "Error":
		case data.Attr("Type") == "Number":
			r.setCell(column, formatNumberText(innerText(data), formats[cell.Attr("StyleID")]))
		default:
			r.setCell(column, innerText(data))
		}
		column += 1 + min(max(cell.Int("MergeAcross"), 0), maxColumns)
	}
	return r
}

// parseODS returns a table for each visible, non-empty sheet of an OpenDocument spreadsheet.
func parseODS(z *zip.Reader) ([]table, error) {
	const part = "content.xml"
	if isEncryptedODS(z) {
		return nil, doc.Errorf(doc.Invalid, "the workbook is password-protected: save it without a password and import that")
	}
	content, err := z.Open(part)
	if err != nil {
		return nil, workbookError(part, err)
	}
	defer func() { _ = content.Close() }() // the archive is in memory
	if info, err := content.Stat(); err != nil || info.Size() < 0 || info.Size() > office.MaxUnpacked {
		return nil, workbookError(part, cmp.Or(err, office.ErrLarge))
	}
	var sheets sheetSet
	sheet, line, style, hiddenStyles := -1, 0, "", map[string]bool{}
	_, err = streamRows(content, "table-row", func(e xml.StartElement) {
		switch e.Name.Local {
		case "style":
			style = attribute(e, "name")
		case "table-properties":
			hiddenStyles[style] = attribute(e, "display") == "false"
		case "table":
			if sheet, line = -1, 0; !hiddenStyles[attribute(e, "style-name")] {
				sheet = sheets.addSheet(cmp.Or(attribute(e, "name"), "1"))
			}
		}
	}, func(n *markup.Node) error {
		r, first := convertODSRow(n), line+1
		line += min(max(n.Int("number-rows-repeated"), 1), maxSheetRows)
		for r.line = first; r.line <= line && sheet >= 0 && len(r.cells) > 0; r.line++ {
			if err := sheets.addRow(sheet, r); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, workbookError(part, err)
	}
	return sheets.filledTables(), nil
}

// isEncryptedODS reports whether the manifest of an OpenDocument file lists encrypted parts.
func isEncryptedODS(z *zip.Reader) bool {
	const maxManifestBytes = 1 << 20
	f, err := z.Open("META-INF/manifest.xml")
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // the archive is in memory
	manifest, err := io.ReadAll(io.LimitReader(f, maxManifestBytes))
	return err == nil && strings.Contains(string(manifest), "encryption-data")
}

// convertODSRow converts a table-row element, without setting its line.
func convertODSRow(n *markup.Node) row {
	r, column := row{hidden: n.Attr("visibility") == "collapse" || n.Attr("visibility") == "filter"}, 0
	for cell := range n.At("table-cell|covered-table-cell") {
		text, end := odsCellText(cell), column+min(max(cell.Int("number-columns-repeated"), 1), maxColumns)
		for ; text != "" && column < min(end, maxColumns); column++ {
			r.setCell(column, text)
		}
		column = end
	}
	return r
}

// odsCellText returns the stored value of a cell, however the sheet displays it, or "" for a formula error.
func odsCellText(cell *markup.Node) string {
	shown := innerText(cell.All("p")...)
	switch {
	case cell.Attr("formula") != "" && (strings.HasPrefix(shown, "#") || strings.HasPrefix(shown, "Err:")):
		return ""
	case cell.Attr("value") != "" && strings.HasPrefix(shown, "0") && value.DigitsOnly(shown):
		return formatNumberText(cell.Attr("value"), strings.Repeat("0", len(shown)))
	case cell.Attr("value") != "":
		return formatNumberText(cell.Attr("value"), "")
	}
	return cmp.Or(cell.Attr("date-value"), cell.Attr("boolean-value"), shown)
}
