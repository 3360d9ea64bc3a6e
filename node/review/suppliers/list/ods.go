package list

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"io/fs"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// odsStyles holds the styles of an OpenDocument spreadsheet, and those of the columns of its current sheet. A style is
// named by its family, a slash and its own name.
type odsStyles struct {
	strikes strikeStyles
	hidden  map[string]bool
	columns columnStyles
	current string // the style that is being read
}

// readElement processes the start tag e.
func (s *odsStyles) readElement(e xml.StartElement) {
	switch e.Name.Local {
	case "style":
		family := attribute(e, "family") + "/"
		s.current = family + attribute(e, "name")
		s.strikes[s.current] = strikeStyle{parent: family + attribute(e, "parent-style-name")}
	case "text-properties":
		if line := cmp.Or(attribute(e, "text-line-through-style"), attribute(e, "text-line-through-type")); line != "" {
			s.strikes.set(s.current, line != "none")
		}
	case "table-properties":
		_, name, _ := strings.Cut(s.current, "/")
		s.hidden[name] = attribute(e, "display") == "false"
	case "table":
		s.columns = nil
	case "table-column":
		s.columns.add(attribute(e, "default-cell-style-name"), max(1, intAttribute(e, "number-columns-repeated")))
	default:
		if strings.HasSuffix(e.Name.Local, "-style") { // the properties of a number style belong to no named style
			s.current = ""
		}
	}
}

// isStruck reports whether a paragraph or a span strikes out its text.
func (s *odsStyles) isStruck(n *markup.Node, inherited bool) bool {
	switch n.Name {
	case "p":
		return s.strikes.isStruck("paragraph/"+n.Attr("style-name"), inherited)
	case "span":
		return s.strikes.isStruck("text/"+n.Attr("style-name"), inherited)
	}
	return inherited
}

// streamODSPart calls streamRows for a part of an OpenDocument spreadsheet.
func streamODSPart(z *zip.Reader, part string, onStart func(xml.StartElement), onRow func(*markup.Node) error) error {
	content, err := z.Open(part)
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // the archive is in memory
	if info, err := content.Stat(); err != nil || info.Size() < 0 || info.Size() > office.MaxUnpacked {
		return cmp.Or(err, office.ErrLarge)
	}
	_, err = streamRows(content, "table-row", onStart, onRow)
	return err
}

// parseODS returns a table for each visible, non-empty sheet of an OpenDocument spreadsheet.
func parseODS(z *zip.Reader) ([]table, error) {
	const part, stylesPart = "content.xml", "styles.xml"
	if isEncryptedODS(z) {
		return nil, doc.Errorf(doc.Invalid, "the workbook is password-protected: save it without a password and import that")
	}
	styles := &odsStyles{strikes: strikeStyles{}, hidden: map[string]bool{}}
	err := streamODSPart(z, stylesPart, styles.readElement, func(*markup.Node) error { return nil })
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, workbookError(stylesPart, err)
	}
	var sheets sheetSet
	sheet, line := -1, 0
	err = streamODSPart(z, part, func(e xml.StartElement) {
		if styles.readElement(e); e.Name.Local != "table" {
			return
		}
		if sheet, line = -1, 0; !styles.hidden[attribute(e, "style-name")] {
			sheet = sheets.addSheet(cmp.Or(attribute(e, "name"), "1"))
		}
	}, func(n *markup.Node) error {
		r, first := convertODSRow(n, styles), line+1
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

// convertODSRow converts a table-row element, without setting its line. It leaves out covered cells.
func convertODSRow(n *markup.Node, styles *odsStyles) row {
	r, column := row{hidden: n.Attr("visibility") == "collapse" || n.Attr("visibility") == "filter"}, 0
	for cell := range n.At("table-cell|covered-table-cell") {
		end := column + min(max(cell.Int("number-columns-repeated"), 1), maxColumns)
		texts := map[bool]*cellText{} // by whether the style of the column strikes out
		for ; cell.Name == "table-cell" && column < min(end, maxColumns); column++ {
			style := cmp.Or(cell.Attr("style-name"), n.Attr("default-cell-style-name"), styles.columns.at(column))
			isStruck := styles.strikes.isStruck("table-cell/"+style, false)
			if texts[isStruck] == nil {
				texts[isStruck] = odsCellText(cell, isStruck, styles)
			}
			if len(texts[isStruck].all) == 0 {
				break
			}
			if cell.Attr("formula") != "" && isODSError(texts[isStruck].all) {
				r.failed = append(r.failed, column)
				continue
			}
			r.setText(column, texts[isStruck])
			r.setRowsBelow(column, cell.Int("number-rows-spanned")-1)
		}
		column = end
	}
	return r
}

// isODSError reports whether the text of a cell with a formula is an error.
func isODSError(text []byte) bool {
	text = bytes.TrimSpace(text)
	return bytes.HasPrefix(text, []byte("#")) || bytes.HasPrefix(text, []byte("Err:"))
}

// odsCellText returns the value of a cell with what is struck out. isStruck reports whether the cell's style strikes out.
func odsCellText(cell *markup.Node, isStruck bool, styles *odsStyles) *cellText {
	text := innerText(cell.All("p"), isStruck, styles.isStruck)
	if stored := odsCellValue(cell, text.String()); stored != text.String() {
		return text.withText(stored)
	}
	return text
}

// odsCellValue returns the stored value of a cell that displays the text shown.
func odsCellValue(cell *markup.Node, shown string) string {
	switch {
	case cell.Attr("formula") != "" && isODSError([]byte(shown)):
		return shown
	case cell.Attr("value") != "" && strings.HasPrefix(shown, "0") && value.DigitsOnly(shown):
		return formatNumberText(cell.Attr("value"), strings.Repeat("0", len(shown)))
	case cell.Attr("value") != "":
		return formatNumberText(cell.Attr("value"), "")
	}
	return cmp.Or(cell.Attr("date-value"), cell.Attr("boolean-value"), shown)
}
