package office

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// odsRowReader passes the rows of an OpenDocument spreadsheet to a RowVisitor.
type odsRowReader struct {
	odfReader
	visit       RowVisitor
	namedStyles *markup.Node

	table                *markup.Node // the current sheet
	columns              []odfColumns
	sheet, number, cells int
}

// ReadODSRows calls visit for the rows of an OpenDocument spreadsheet, without holding them in memory.
func ReadODSRows(z *zip.Reader, visit RowVisitor) (err error) {
	p := newDataPackage(z)
	r := &odsRowReader{visit: visit, sheet: -1}
	r.pkg, r.isSpreadsheet, r.lists = p, true, map[string]*listCounter{}
	if r.namedStyles, err = p.parsePart("styles.xml"); err == nil {
		err = p.decodePart("content.xml", func(d *xml.Decoder) error {
			_, err := markup.StreamWithin(d, p.limits, "table-row", r.readRow)
			return err
		})
	}
	if err != nil {
		return explainODFError(p, err)
	}
	return nil
}

// readRow converts the table-row element n, and visits each of its repetitions.
func (r *odsRowReader) readRow(n *markup.Node, ancestors []*markup.Node) error {
	at := slices.IndexFunc(ancestors, func(a *markup.Node) bool { return a.Name == "table" })
	if at < 0 || slices.ContainsFunc(ancestors, func(a *markup.Node) bool { return a.Name == "table-cell" }) {
		return nil
	}
	if r.styles == nil {
		r.styles, r.ground = newODFStyles(r.namedStyles, &markup.Node{Kids: ancestors[:1]}), colour.Unknown
	}
	if table := ancestors[at]; table != r.table {
		r.table, r.columns, r.sheet, r.number = table, listODFColumns(table), r.sheet+1, 0
	}
	if r.isHiddenTable(r.table) {
		return nil
	}
	l := Line{Number: r.number + 1, Hidden: isCollapsed(n), Values: r.convertValues(n)}
	for r.number += repeatCount(n, "number-rows-repeated"); l.Number <= r.number && len(l.Values) > 0; l.Number++ {
		if r.cells += len(l.Values); r.cells > maxDataCells {
			return errCells
		}
		if err := r.visit(r.sheet, r.table.Attr("name"), l); err != nil {
			return err
		}
	}
	return nil
}

// convertValues returns the cells of the table-row element n.
func (r *odsRowReader) convertValues(n *markup.Node) (values []Value) {
	next := 0
	for cell := range n.At("table-cell|covered-table-cell") {
		column := next
		next += repeatCount(cell, "number-columns-repeated")
		var v Value
		for from, style := column, ""; cell.Name == "table-cell" && column < min(next, maxDataColumns); column++ {
			if own := cmp.Or(cell.Attr("style-name"), n.Attr("default-cell-style-name"), findODFColumn(r.columns, column).style); column == from || own != style {
				v, style = r.convertValue(cell, own), own
			}
			if v.Column = column; v.isEmpty() {
				break
			}
			values = append(values, v)
		}
	}
	return values
}

// convertValue returns the stored value of a cell with the named style.
func (r *odsRowReader) convertValue(cell *markup.Node, style string) Value {
	r.HiddenWords, r.repeated, r.notes = 0, 0, nil
	var blocks []Block
	for p := range cell.At("p") {
		paragraph := r.appendParagraph(nil, p, odfContext{inCell: true, format: r.styles.resolve("table-cell", style, 0).format})
		blocks = append(blocks, paragraph[max(len(paragraph)-1, 0):]...) // without the text boxes
	}
	v := newValue(blocks, r.HiddenWords > 0)
	v.RowsBelow = repeatCount(cell, "number-rows-spanned") - 1
	shown := strings.TrimSpace(v.Text)
	x, err := strconv.ParseFloat(cell.Attr("value"), 64)
	switch stored := cmp.Or(cell.Attr("date-value"), cell.Attr("boolean-value")); {
	case cell.HasAttr("formula") && (strings.HasPrefix(shown, "#") || strings.HasPrefix(shown, "Err:")):
		v.Failed = true
	case err == nil:
		if v = v.withText(cell.Attr("value")); strings.HasPrefix(shown, "0") && strings.Trim(shown, "0123456789") == "" {
			v.Format = strings.Repeat("0", len(shown))
		} else if cell.Attr("value-type") == "percentage" {
			v.Format = "0%"
		} else if isDisplayedAsCode(shown, x) {
			return v.withText(shown)
		}
		v.IsNumber, v.Number, v.Failed = true, x, false
	case stored != "":
		v = v.withText(stored)
	}
	return v
}

// codeText matches digits that dashes, slashes or brackets divide, or that follow letters and such a mark.
var codeText = regexp.MustCompile(`^[\pL\d(][\pL\d ]*(?:[-/)] ?\d[\d ]*)+$`)

// isDisplayedAsCode reports whether text has the digits of the whole number x in the form of a code, such as 123-45-6789.
func isDisplayedAsCode(text string, x float64) bool {
	return codeText.MatchString(text) && strings.TrimLeft(nonDigits.ReplaceAllString(text, ""), "0") == FormatDecimal(x)
}
